package io.quorate.loadgen.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/**
 * An occasional request: for a node's status, its settings, or a key to compare. {@code
 * LoadRequests} encodes the requests of a load.
 *
 * @param head the request line and the fields that do not depend on the node, each with its line
 *     end
 */
@SuppressWarnings("ArrayRecordComponent")
public record Request(String head, byte[] body) {
  private static final byte[] EMPTY_BODY = {};

  /** A request without a body. */
  public Request(String head) {
    this(head, EMPTY_BODY);
  }

  /** A GET request for {@code target}. */
  public static Request get(String target) {
    return new Request("GET " + target + " HTTP/1.1\r\n", EMPTY_BODY);
  }

  /** A PATCH request with a JSON body. */
  public static Request patchJson(String target, String json) {
    byte[] body = json.getBytes(StandardCharsets.UTF_8);
    String head =
        "PATCH "
            + target
            + " HTTP/1.1\r\ncontent-type: application/json\r\ncontent-length: "
            + body.length
            + "\r\n";
    return new Request(head, body);
  }

  /**
   * The bytes of the request as they are sent to {@code node}.
   *
   * @param fields further header fields, each with its line end
   */
  ByteBuf encode(NodeUrl node, String fields) {
    byte[] start =
        (head + fields + "host: " + node.authority() + "\r\n\r\n")
            .getBytes(StandardCharsets.US_ASCII);
    return Unpooled.wrappedBuffer(start, body);
  }
}
