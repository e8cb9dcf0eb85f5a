package io.quorate.bench.peers;

import io.quorate.bench.peers.Protocol.Received;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code SET} and {@code WAIT} in one write; success is {@code +OK} and the number of replicas that
 * have the value, which must be enough.
 */
public final class ValkeySets implements Protocol {
  private static final int WAIT_LIMIT_MILLIS = 5_000;
  private static final byte[] OK = "+OK\r\n:".getBytes(StandardCharsets.US_ASCII);

  /** {@code MSET} and {@code WAIT}, to which the response is the same. */
  public static final LargeLoad.Dialect DIALECT =
      new LargeLoad.Dialect() {
        @Override
        public String batch(Map<String, String> values, int quorum) {
          Stream<String> pairs =
              values.entrySet().stream().flatMap(put -> Stream.of(put.getKey(), put.getValue()));
          return command(Stream.concat(Stream.of("MSET"), pairs).toArray(String[]::new))
              + waitFor(quorum);
        }

        @Override
        public @Nullable String read(String key) {
          return null;
        }
      };

  private final List<ByteBuffer> requests;
  private final int replicas;

  /**
   * @param replicas how many must have each write; at most 9
   */
  public ValkeySets(int replicas, int valueBytes) {
    this.replicas = replicas;
    String value = "x".repeat(valueBytes);
    requests = Requests.forKeys(key -> command("SET", key, value) + waitFor(replicas));
  }

  static String waitFor(int replicas) {
    return command("WAIT", Integer.toString(replicas), Integer.toString(WAIT_LIMIT_MILLIS));
  }

  static String command(String... arguments) {
    StringBuilder command = new StringBuilder("*" + arguments.length + "\r\n");
    for (String argument : arguments) {
      command.append('$').append(argument.length()).append("\r\n").append(argument).append("\r\n");
    }
    return command.toString();
  }

  @Override
  public List<ByteBuffer> requests() {
    return requests;
  }

  @Override
  public Received read(ByteBuffer received) {
    return read(received, replicas);
  }

  /** Checks the response to a write that this many replicas must have. */
  static Received read(ByteBuffer received, int replicas) {
    int end = received.position();
    for (int at = 0; at < Math.min(end, OK.length); at++) {
      if (received.get(at) != OK[at]) {
        return Received.UNEXPECTED;
      }
    }
    int totalBytes = OK.length + "5\r\n".length();
    if (end < totalBytes) {
      return Received.INCOMPLETE;
    }
    boolean enough = received.get(OK.length) - '0' >= replicas;
    return end == totalBytes && enough ? Received.SUCCESS : Received.UNEXPECTED;
  }
}
