package io.quorate.http.request;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import io.quorate.http.text.PercentEncoding;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rejects head and trailer lines that Netty's decoder accepts, but RFC 9112 does not:
 *
 * <ul>
 *   <li>elements of the request line that are not separated by one space, or that have control
 *       characters; a version that is not in upper case
 *   <li>a field that continues on the next line (obs-fold): Netty's decoder joins the lines, but
 *       another recipient may see two fields
 *   <li>a second Content-Length, which the decoder drops in HTTP/1.0; framing fields in trailers,
 *       which it drops; Sec-WebSocket-Key1, after which it reads an eight-byte body
 *   <li>a line end before the request line that is not CRLF
 * </ul>
 *
 * Throws {@link InvalidRequestException}; Netty's decoder then marks the request as failed with it.
 */
@SuppressWarnings("StringConcatToTextBlock") // one sentence each
public final class LineValidator {

  static final String LINE_END =
      "a line ends with only CR or only LF; each line must end with CR LF";

  private static final Set<AsciiString> NOT_IN_TRAILERS =
      Set.of(
          HttpHeaderNames.CONTENT_LENGTH,
          HttpHeaderNames.TRANSFER_ENCODING,
          HttpHeaderNames.HOST,
          HttpHeaderNames.TRAILER);

  /** The bytes that are being decoded; null before the first. */
  private @Nullable ByteBuf source;

  private boolean inTrailers;

  /** Whether the last decoded line is a field, which the next line could continue. */
  private boolean afterField;

  private boolean lengthSeen;

  /** Where the last decoded element of the request line ends; -1 before the first. */
  private int wordEnd;

  void beginHead() {
    inTrailers = false;
    afterField = false;
    lengthSeen = false;
    wordEnd = -1;
  }

  void beginTrailers() {
    inTrailers = true;
    afterField = false;
  }

  /**
   * Sets the buffer to be decoded next. Returns an error if it begins with an obs-fold, or null.
   */
  @Nullable InvalidRequestException begin(ByteBuf bytes) {
    source = bytes;
    return afterField ? folded(bytes) : null;
  }

  private static @Nullable InvalidRequestException folded(ByteBuf bytes) {
    int next = bytes.isReadable() ? bytes.getByte(bytes.readerIndex()) : 0;
    return next == ' ' || next == '\t'
        ? InvalidRequestException.malformed(
            "a header field continues on a second line; it must be on one line")
        : null;
  }

  /** Whether these bytes begin with CR or LF. */
  static boolean isLineEnd(ByteBuf bytes) {
    byte first = bytes.getByte(bytes.readerIndex());
    return first == '\r' || first == '\n';
  }

  /** Validates one element of the request line. */
  void word(byte[] line, int start, int length) {
    boolean valid = wordEnd < 0 ? start == 0 : start == wordEnd + 1 && line[wordEnd] == ' ';
    for (int i = start; i < start + length; i++) {
      valid &= line[i] < 0 || (line[i] > ' ' && line[i] != 0x7f);
    }
    if (!valid) {
      throw InvalidRequestException.malformed(
          "the request line is malformed; it takes a method, a target and a version, separated by"
              + " single spaces, without control characters");
    }
    wordEnd = start + length;
  }

  static void version(String version) {
    if (!version.startsWith("HTTP/")) {
      throw InvalidRequestException.malformed(
          "the request line ends with "
              + (version.isEmpty() ? "no version" : PercentEncoding.excerpt(version))
              + "; it takes HTTP/1.1 or HTTP/1.0");
    }
  }

  /** Validates a header or trailer whose line has just been read. */
  void field(AsciiString name) {
    afterField = true;
    ByteBuf rest = source;
    InvalidRequestException error = rest == null ? null : folded(rest);
    if (error != null) {
      throw error;
    }
    if (inTrailers) {
      if (NOT_IN_TRAILERS.contains(name.toLowerCase())) {
        throw InvalidRequestException.malformed(
            name + " is in the trailers; it is only allowed in the head");
      }
    } else if (HttpHeaderNames.CONTENT_LENGTH.contentEqualsIgnoreCase(name)) {
      if (lengthSeen) {
        throw InvalidRequestException.malformed(
            "Content-Length occurs more than once; send it once");
      }
      lengthSeen = true;
    } else if (HttpHeaderNames.SEC_WEBSOCKET_KEY1.contentEqualsIgnoreCase(name)) {
      throw InvalidRequestException.malformed(
          name + " requests a WebSocket, which this node does not support");
    }
  }
}
