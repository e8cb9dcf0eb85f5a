package io.quorate.loadgen.engine.client;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.quorate.client.Revision;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A minimal HTTP/1.1 response decoder, sufficient for a node's responses. Parses only the status
 * and the header fields below, and skips bodies that are not needed.
 *
 * <pre>
 *   HTTP/1.1 200 OK                 version, status
 *   content-length: 64              required, except with 204 and 304
 *   etag: "1.4711"                  a key's version
 *   connection: close               no further response follows
 * </pre>
 *
 * A node never sends a chunked body, nor one that ends with the connection. A peer that does is not
 * a node, and its connection is abandoned.
 *
 * <p>With gets on 32 connections, the event loop needs 29 % more CPU time (10 to 50) with Netty's
 * decoder, and 13 % more (1 to 27) with the Java client's. Without sockets and with bodies kept,
 * the client's takes half the time of this one. Measured on one node, two cores and Java 17.
 */
final class LoadResponseDecoder extends ByteToMessageDecoder {
  private static final int MAX_HEAD_BYTES = 64 << 10;
  private static final int MAX_BODY_BYTES = 4 << 20;
  private static final int NOT_A_NUMBER = -1;
  private static final int NO_CONTENT = 204;
  private static final int NOT_MODIFIED = 304;
  private static final int STATUS_LINE_BYTES = "HTTP/1.1 200".length();
  private static final int LOWER_CASE = 0x20;
  private static final byte[] CONTENT_LENGTH = ascii("content-length:");
  private static final byte[] ETAG = ascii("etag:");
  private static final byte[] CONNECTION = ascii("connection:");
  private static final byte[] CLOSE = ascii("close");
  private static final byte[] HTTP = ascii("http/1.");

  /** Receives the decoded responses. */
  interface Receiver {
    /** Whether to keep the body of the current response. */
    boolean wantsBody();

    /** A complete response has arrived. */
    void onResponse(int status, @Nullable Revision version, byte[] body, boolean isLast);

    /** The received bytes are not a valid response of a node. */
    void onMalformed(String reason);
  }

  private final Receiver receiver;
  private int status;
  private int contentLength;
  private @Nullable Revision version;
  private boolean isLast;

  /** The current body, if it is kept. */
  private byte[] body = Response.NO_BODY;

  /** Bytes of the current body that have not arrived yet. */
  private int remaining;

  private boolean headRead;
  private boolean failed;

  LoadResponseDecoder(Receiver receiver) {
    this.receiver = receiver;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (failed) {
      in.skipBytes(in.readableBytes());
      return;
    }
    if (!headRead) {
      String error = readHead(in);
      if (error != null) {
        failed = true;
        in.skipBytes(in.readableBytes());
        receiver.onMalformed(error);
        return;
      }
    }
    if (headRead && readBody(in)) {
      headRead = false;
      receiver.onResponse(status, version, body, isLast);
      body = Response.NO_BODY;
    }
  }

  /** Reads the head once it is complete. Returns what is wrong with it, or null. */
  private @Nullable String readHead(ByteBuf in) {
    int end = in.writerIndex();
    int lineEnd = in.indexOf(in.readerIndex(), end, (byte) '\n');
    if (lineEnd < 0) {
      return in.readableBytes() > MAX_HEAD_BYTES ? "the response status line is too long" : null;
    }
    int number = statusOf(in, in.readerIndex(), lineEnd);
    if (number == NOT_A_NUMBER) {
      return "not an HTTP response";
    }
    contentLength = NOT_A_NUMBER;
    version = null;
    isLast = false;
    for (int line = lineEnd + 1; ; line = lineEnd + 1) {
      lineEnd = in.indexOf(line, end, (byte) '\n');
      if (lineEnd < 0) {
        return in.readableBytes() > MAX_HEAD_BYTES ? "the response head is too long" : null;
      }
      if (lineEnd - line <= 1) {
        break;
      }
      readField(in, line, lineEnd);
    }
    in.readerIndex(lineEnd + 1);
    if (number >= 100 && number < 200) {
      return null;
    }
    return expectBody(number);
  }

  private @Nullable String expectBody(int number) {
    status = number;
    boolean bodiless = number == NO_CONTENT || number == NOT_MODIFIED;
    if (!bodiless && (contentLength < 0 || contentLength > MAX_BODY_BYTES)) {
      return "status " + number + " without the content-length that a node sends";
    }
    headRead = true;
    remaining = bodiless ? 0 : contentLength;
    body = receiver.wantsBody() && remaining > 0 ? new byte[remaining] : Response.NO_BODY;
    return null;
  }

  private static int statusOf(ByteBuf in, int start, int end) {
    if (end - start < STATUS_LINE_BYTES || !startsWith(in, start, end, HTTP)) {
      return NOT_A_NUMBER;
    }
    return number(in, start + HTTP.length + 2, start + STATUS_LINE_BYTES);
  }

  private void readField(ByteBuf in, int start, int end) {
    switch (in.getByte(start) | LOWER_CASE) {
      case 'c' -> {
        if (startsWith(in, start, end, CONTENT_LENGTH)) {
          contentLength = number(in, skipSpaces(in, start + CONTENT_LENGTH.length, end), end);
        } else if (startsWith(in, start, end, CONNECTION)) {
          isLast = startsWith(in, skipSpaces(in, start + CONNECTION.length, end), end, CLOSE);
        }
      }
      case 'e' -> {
        if (startsWith(in, start, end, ETAG)) {
          version = EntityTags.parse(in, skipSpaces(in, start + ETAG.length, end), end);
        }
      }
      default -> {}
    }
  }

  private static int skipSpaces(ByteBuf in, int start, int end) {
    int at = start;
    while (at < end && in.getByte(at) == ' ') {
      at++;
    }
    return at;
  }

  /** Whether the line starts with {@code lowerCase}, ignoring case. */
  private static boolean startsWith(ByteBuf in, int start, int end, byte[] lowerCase) {
    if (end - start < lowerCase.length) {
      return false;
    }
    for (int at = 0; at < lowerCase.length; at++) {
      byte got = in.getByte(start + at);
      if (got != lowerCase[at] && (got | LOWER_CASE) != lowerCase[at]) {
        return false;
      }
    }
    return true;
  }

  /** The number from {@code start} to a space or the end of the line, or NOT_A_NUMBER. */
  private static int number(ByteBuf in, int start, int end) {
    int value = 0;
    int at = start;
    for (; at < end; at++) {
      int digit = in.getByte(at) - '0';
      if (digit < 0 || digit > 9) {
        break;
      }
      if (value > MAX_BODY_BYTES) {
        return NOT_A_NUMBER;
      }
      value = 10 * value + digit;
    }
    boolean ended = at == end || in.getByte(at) == '\r' || in.getByte(at) == ' ';
    return at > start && ended ? value : NOT_A_NUMBER;
  }

  private boolean readBody(ByteBuf in) {
    int available = Math.min(remaining, in.readableBytes());
    if (body.length > 0) {
      in.readBytes(body, body.length - remaining, available);
    } else {
      in.skipBytes(available);
    }
    remaining -= available;
    return remaining == 0;
  }
}
