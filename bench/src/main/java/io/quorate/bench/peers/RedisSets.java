package io.quorate.bench.peers;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * {@code SET} and {@code WAIT} in one write; success is {@code +OK} and the number of replicas that
 * have the value, which must be enough.
 */
public final class RedisSets implements Protocol {
  private static final int WAIT_LIMIT_MILLIS = 5_000;
  private static final byte[] OK = "+OK\r\n:".getBytes(StandardCharsets.US_ASCII);

  private final List<ByteBuffer> requests;
  private final int replicas;

  /**
   * @param replicas how many must have each write; at most 9
   */
  public RedisSets(int replicas, int valueBytes) {
    this.replicas = replicas;
    String value = "x".repeat(valueBytes);
    String wait = command("WAIT", Integer.toString(replicas), Integer.toString(WAIT_LIMIT_MILLIS));
    requests = Requests.forKeys(key -> command("SET", key, value) + wait);
  }

  private static String command(String... arguments) {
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
