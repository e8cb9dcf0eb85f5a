package io.quorate.http.forward;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.AsciiString;
import io.quorate.http.text.AsciiBuilder;

/**
 * A request to another node, with its head encoded. Netty's header map and encoder took about an
 * eighth of a forwarding follower's CPU time.
 *
 * @param isHead whether the response has no body
 */
@SuppressWarnings("ArrayRecordComponent") // handed over, never compared
record OutgoingRequest(boolean isHead, byte[] head, byte[] body) {

  private static final byte[] NO_BODY = {};

  /** A larger body is not copied behind its head. */
  private static final int MAX_COPIED_BYTES = 8 << 10;

  /** Encodes a head. Use it at once, because it writes to the thread's {@link AsciiBuilder}. */
  static final class Builder {
    private static final AsciiString VERSION = AsciiString.cached(" HTTP/1.1\r\n");

    private final HttpMethod method;
    private final AsciiBuilder text = AsciiBuilder.begin();

    /**
     * @param target path and query, in printable characters
     */
    Builder(HttpMethod method, String target, String host) {
      this.method = method;
      text.add(method.asciiName()).add(' ').addLatin1(target).add(VERSION);
      field(HttpHeaderNames.HOST, host);
    }

    /** Neither part may contain a line break. Those of a client's request have passed a decoder. */
    Builder field(CharSequence name, CharSequence value) {
      text.addLatin1(name).add(':').add(' ').addLatin1(value).add('\r').add('\n');
      return this;
    }

    OutgoingRequest build(byte[] body) {
      if (body.length > 0 || method.equals(HttpMethod.PUT) || method.equals(HttpMethod.POST)) {
        field(HttpHeaderNames.CONTENT_LENGTH, Integer.toString(body.length));
      }
      return new OutgoingRequest(
          method.equals(HttpMethod.HEAD), text.add('\r').add('\n').toBytes(), body);
    }

    OutgoingRequest build() {
      return build(NO_BODY);
    }
  }

  ByteBuf toBuffer(ByteBufAllocator allocator) {
    return body.length > MAX_COPIED_BYTES
        ? Unpooled.wrappedBuffer(head, body)
        : allocator.ioBuffer(head.length + body.length).writeBytes(head).writeBytes(body);
  }
}
