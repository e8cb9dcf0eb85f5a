package io.quorate.http.request;

import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Request;
import org.jspecify.annotations.Nullable;

/**
 * Checks the size of the request head that a connection is receiving. A head grows when a follower
 * forwards it, and only its header fields say whether that has happened. So the decoder accepts the
 * largest forwarded head, and this class applies the limits for clients once a head is complete.
 */
final class HeadSize {

  /** Enough for the parameters or the header fields that a follower adds. */
  private static final int ADDED_BYTES = 1 << 10;

  private static final int LINE_END_BYTES = 2;

  private final HttpOptions.Heads limits;
  private int totalBytes;
  private int lineBytes;
  private int fields;

  HeadSize(HttpOptions.Heads limits) {
    this.limits = limits;
  }

  /** A follower percent-encodes each byte above 127. */
  static int maxForwardedLineBytes(HttpOptions.Heads limits) {
    return 3 * limits.maxInitialLineBytes() + ADDED_BYTES;
  }

  /** A follower puts a space after each colon, and the shortest field has two bytes. */
  static int maxForwardedHeaderBytes(HttpOptions.Heads limits) {
    return limits.maxHeaderBytes() / 2 * 3 + ADDED_BYTES;
  }

  void begin() {
    totalBytes = 0;
    fields = 0;
  }

  /** Counts decoded lines, with their line ends. */
  void addBytes(int bytes) {
    totalBytes += bytes;
  }

  void setRequestLineBytes(int bytes) {
    lineBytes = bytes;
  }

  void addField() {
    fields++;
  }

  /** Returns the error if this complete head is too large, otherwise null. */
  @Nullable TooLongFrameException check(HttpRequest head) {
    if (head.headers().contains(Request.FORWARDED)) {
      return null;
    }
    if (lineBytes > limits.maxInitialLineBytes()) {
      return new TooLongHttpLineException();
    }
    int lines = fields + 2; // with the request line and the empty line
    int headerBytes = totalBytes - lineBytes - lines * LINE_END_BYTES;
    return headerBytes > limits.maxHeaderBytes() ? new TooLongHttpHeaderException() : null;
  }
}
