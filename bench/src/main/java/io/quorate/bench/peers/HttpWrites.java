package io.quorate.bench.peers;

import static io.quorate.bench.peers.Requests.bytes;

import io.quorate.bench.peers.Protocol.Received;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Writes over HTTP; success is a 200 with a {@code Content-Length}. A server's responses are alike,
 * so the parser first tries the field offsets of the previous response.
 */
public final class HttpWrites implements Protocol {
  private static final byte[] OK = bytes("HTTP/1.1 200 ");
  private static final byte[] LENGTH = bytes("\r\ncontent-length: ");
  private static final byte[] HEAD_END = bytes("\r\n\r\n");
  private static final int TO_LOWER_CASE = 0x20;

  private final List<ByteBuffer> requests;
  private int lengthAt;
  private int headEndAt;

  private HttpWrites(List<ByteBuffer> requests) {
    this.requests = requests;
  }

  /**
   * Writes to a Quorate leader.
   *
   * @param quorum followers that must confirm each write
   */
  static HttpWrites puts(int port, int quorum, int valueBytes) {
    String value = "x".repeat(valueBytes);
    return new HttpWrites(
        Requests.forKeys(key -> request("PUT /v1/kv/" + key + "?w=" + quorum, port, value)));
  }

  /** Batches and reads for a Quorate leader. */
  public static LargeLoad.Dialect dialect(int port) {
    return new LargeLoad.Dialect() {
      @Override
      public String batch(Map<String, String> values, int quorum) {
        String items =
            values.entrySet().stream()
                .map(
                    put ->
                        "{\"op\":\"put\",\"key\":\""
                            + put.getKey()
                            + "\",\"value\":\""
                            + put.getValue()
                            + "\"}")
                .collect(Collectors.joining(",", "[", "]"));
        return request(
            "POST /v1/batch?w=" + quorum, port, "Content-Type: application/json\r\n", items);
      }

      @Override
      public String read(String key) {
        return request("GET /v1/kv/" + key, port, "");
      }
    };
  }

  /** A write of 64 bytes, in the format of etcd's HTTP gateway. */
  static String gatewayPut(String key) {
    return "{\"key\":\"" + base64(key) + "\",\"value\":\"" + base64("x".repeat(64)) + "\"}";
  }

  static String request(String methodAndPath, int port, String body) {
    return request(methodAndPath, port, "", body);
  }

  private static String request(String methodAndPath, int port, String headers, String body) {
    return methodAndPath
        + " HTTP/1.1\r\nHost: "
        + LocalCluster.HOST
        + ":"
        + port
        + "\r\n"
        + headers
        + "Content-Length: "
        + body.length()
        + "\r\n\r\n"
        + body;
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(bytes(text));
  }

  @Override
  public List<ByteBuffer> requests() {
    return requests;
  }

  @Override
  public Received read(ByteBuffer received) {
    int end = received.position();
    if (!isAt(received, 0, OK)) {
      return end < OK.length ? Received.INCOMPLETE : Received.UNEXPECTED;
    }
    if (!isAt(received, headEndAt, HEAD_END)) {
      headEndAt = find(received, HEAD_END);
      if (headEndAt == end) {
        return Received.INCOMPLETE;
      }
    }
    if (!isAt(received, lengthAt, LENGTH)) {
      lengthAt = find(received, LENGTH);
      if (lengthAt >= headEndAt) {
        return Received.UNEXPECTED;
      }
    }
    int totalBytes = headEndAt + HEAD_END.length + number(received, lengthAt + LENGTH.length);
    return totalBytes > end
        ? Received.INCOMPLETE
        : totalBytes == end ? Received.SUCCESS : Received.UNEXPECTED;
  }

  /** The first offset of the text; the end of the input if it is absent. */
  private static int find(ByteBuffer received, byte[] text) {
    int at = 0;
    while (at < received.position() && !isAt(received, at, text)) {
      at++;
    }
    return at;
  }

  /** Compares case-insensitively, as header names require. */
  private static boolean isAt(ByteBuffer received, int from, byte[] text) {
    if (from + text.length > received.position()) {
      return false;
    }
    for (int at = 0; at < text.length; at++) {
      byte got = received.get(from + at);
      if (got != text[at] && (got | TO_LOWER_CASE) != text[at]) {
        return false;
      }
    }
    return true;
  }

  private static int number(ByteBuffer received, int from) {
    int number = 0;
    for (int at = from; received.get(at) >= '0' && received.get(at) <= '9'; at++) {
      number = 10 * number + received.get(at) - '0';
    }
    return number;
  }
}
