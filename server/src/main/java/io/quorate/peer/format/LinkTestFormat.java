package io.quorate.peer.format;

import io.netty.buffer.ByteBuf;

/**
 * The request with which a leader has a follower test its link to another member. A node of an
 * earlier release responds with 404.
 *
 * <pre>
 *  request   u8 the member's index | i32 bytes to send
 *  response  u8 1 if the member has received them within a link timeout, else 0
 * </pre>
 */
public final class LinkTestFormat {
  public static final String PATH = "link-test";

  /** The most that a test sends. */
  public static final int MAX_BYTES = 1 << 30;

  /** A request to send this many bytes to the member with this index. */
  public record Request(int node, int bytes) {}

  private LinkTestFormat() {}

  public static ByteBuf writeRequest(ByteBuf out, Request request) {
    return out.writeByte(request.node()).writeInt(request.bytes());
  }

  public static Request readRequest(ByteBuf in) {
    Bytes.need(in, Byte.BYTES + Integer.BYTES);
    var request = new Request(in.readUnsignedByte(), in.readInt());
    Bytes.check(request.bytes() > 0 && request.bytes() <= MAX_BYTES, "bytes", request.bytes());
    Bytes.checkEnd(in);
    return request;
  }

  public static ByteBuf writeResponse(ByteBuf out, boolean passed) {
    return out.writeBoolean(passed);
  }

  public static boolean hasPassed(byte[] response) {
    return response.length == 1 && response[0] == 1;
  }
}
