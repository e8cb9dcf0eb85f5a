package io.quorate.http.request;

import io.netty.buffer.ByteBuf;
import io.quorate.http.text.PercentEncoding;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates the chunk-size lines of a body, because Netty's decoder accepts some that RFC 9112,
 * section 7.1, does not allow.
 *
 * <pre>
 *  line      = 1*15hexdigit *( BWS ";" BWS token [ BWS "=" BWS ( token / quoted ) ] ) CRLF
 * </pre>
 *
 * A size is at most 2<sup>31</sup> - 1, and a line at most {@value #MAX_BYTES} bytes.
 */
public final class ChunkLineValidator {

  static final int MAX_BYTES = 256;

  private static final String TOKEN = "[-!#$%&'*+.^_`|~0-9A-Za-z]+";
  private static final String QUOTED =
      "\"(?:[\t !\\x23-\\x5b\\x5d-\\x7e\\x80-\\xff]|\\\\[\t -~\\x80-\\xff])*\"";
  private static final Pattern LINE =
      Pattern.compile(
          "([0-9A-Fa-f]{1,15})(?:[ \t]*;[ \t]*"
              + TOKEN
              + "(?:[ \t]*=[ \t]*(?:"
              + TOKEN
              + "|"
              + QUOTED
              + "))?)*\r\n");

  private static final int LINE_END_BYTES = 2;

  /** Bytes of the current chunk and its CRLF that remain to be decoded. */
  private long remaining;

  /** Length of a line that has been validated but not yet decoded. */
  private int lineBytes;

  private boolean lastSeen;

  /** Returns the error in the next chunk-size line; null if it is valid or no such line is next. */
  @Nullable InvalidRequestException validate(ByteBuf in) {
    if (remaining > 0 || lineBytes > 0 || lastSeen) {
      return null;
    }
    int available = Math.min(in.readableBytes(), MAX_BYTES);
    int length = in.bytesBefore(available, (byte) '\n') + 1;
    if (length == 0) {
      return available < MAX_BYTES ? null : invalidLine("longer than " + MAX_BYTES + " bytes");
    }
    String text = in.toString(in.readerIndex(), length, StandardCharsets.ISO_8859_1);
    Matcher line = LINE.matcher(text);
    if (!line.matches()) {
      return invalidLine(PercentEncoding.excerpt(text.strip()));
    }
    long size = Long.parseLong(line.group(1), 16);
    if (size > Integer.MAX_VALUE) {
      return invalidLine(PercentEncoding.excerpt(text.strip()));
    }
    lineBytes = length;
    lastSeen = size == 0;
    remaining = lastSeen ? 0 : size + LINE_END_BYTES;
    return null;
  }

  private static InvalidRequestException invalidLine(String received) {
    return InvalidRequestException.malformed(
        "a chunk begins with an invalid line, "
            + received
            + "; it takes a size in hexadecimal digits, and extensions as in RFC 9112");
  }

  /** Records that this many more bytes were decoded. */
  void decoded(int bytes) {
    if (bytes > 0 && !lastSeen) {
      remaining -= bytes - lineBytes;
      lineBytes = 0;
    }
  }
}
