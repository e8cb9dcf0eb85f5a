package io.quorate.bench.peers;

import io.quorate.loadgen.engine.client.Connection;
import io.quorate.loadgen.engine.client.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Valkey's protocol at this port of loopback. Each write is followed by {@code WAIT}.
 *
 * @param replicas how many must have each write; at most 9
 */
public record ValkeyWire(int port, int replicas) implements Wire {
  private static final int WAIT_LIMIT_MILLIS = 5_000;

  @Override
  public byte[] read(String key) {
    return command("GET", key).getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  public byte[] write(String key, String value) {
    return withWait("SET", key, value);
  }

  @Override
  public byte[] batch(Map<String, String> values) {
    Stream<String> pairs =
        values.entrySet().stream().flatMap(put -> Stream.of(put.getKey(), put.getValue()));
    return withWait(Stream.concat(Stream.of("MSET"), pairs).toArray(String[]::new));
  }

  private byte[] withWait(String... write) {
    String wait = command("WAIT", Integer.toString(replicas), Integer.toString(WAIT_LIMIT_MILLIS));
    return (command(write) + wait).getBytes(StandardCharsets.US_ASCII);
  }

  private static String command(String... arguments) {
    StringBuilder command = new StringBuilder("*" + arguments.length + "\r\n");
    for (String argument : arguments) {
      command.append('$').append(argument.length()).append("\r\n").append(argument).append("\r\n");
    }
    return command.toString();
  }

  @Override
  public Connection connect(HttpClient client) {
    return new ValkeyConnection(client.loop(), port, replicas);
  }
}
