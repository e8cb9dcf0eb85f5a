package io.quorate.loadgen.engine.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.client.http.NodeUrl;
import java.nio.charset.StandardCharsets;

/**
 * A request for an {@link HttpConnection}. {@code QuorateProtocol} encodes those that are sent at
 * full speed.
 *
 * @param head the request line and the fields that do not depend on the node, each with its line
 *     end
 */
@SuppressWarnings("ArrayRecordComponent")
public record LoadRequest(String head, byte[] body) {
  private static final byte[] EMPTY_BODY = {};

  /** A GET request for {@code target}. */
  public static LoadRequest get(String target) {
    return new LoadRequest("GET " + target + " HTTP/1.1\r\n", EMPTY_BODY);
  }

  /**
   * The bytes of the request as they are sent to {@code node}.
   *
   * @param fields further header fields, each with its line end
   */
  ByteBuf encode(NodeUrl node, String fields) {
    int target = head.indexOf('/');
    byte[] start =
        (head.substring(0, target)
                + node.path()
                + head.substring(target)
                + fields
                + "host: "
                + node.authority()
                + "\r\n\r\n")
            .getBytes(StandardCharsets.US_ASCII);
    return Unpooled.wrappedBuffer(start, body);
  }
}
