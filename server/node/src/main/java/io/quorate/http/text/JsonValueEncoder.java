package io.quorate.http.text;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a large value as a JSON field incrementally. Escaping can make the value six times as
 * long, and each piece takes well under a millisecond. A first pass scans the value to choose the
 * field.
 *
 * <pre>
 *  "value":"  piece  piece ...  "          if the value is UTF-8
 *  "value_base64":"  piece  piece ...  "   otherwise
 * </pre>
 */
public final class JsonValueEncoder {

  /** Bytes of the value that are scanned at a time. */
  private static final int SCAN_BYTES = 64 << 10;

  /** Bytes of the value that a piece has at most. */
  private static final int MAX_PIECE_VALUE_BYTES = 8 << 10;

  /** Maximum encoded size of one byte. */
  private static final int MAX_ESCAPED_BYTES = 6;

  private static final byte[] EMPTY = {};
  private static final byte[] QUOTE = {'"'};

  private final byte[] value;

  private final int maxBytes;

  /** How far the value has been scanned, or written. */
  private int position;

  private boolean utf8 = true;

  private enum Stage {
    SCANNING,
    WRITING,
    WRITTEN
  }

  private Stage stage = Stage.SCANNING;

  /**
   * @param maxBytes maximum size of a piece
   */
  public JsonValueEncoder(byte[] value, int maxBytes) {
    this.value = value;
    this.maxBytes = maxBytes;
  }

  /** The next piece, which may be empty; null after the last. */
  public byte @Nullable [] next() {
    return switch (stage) {
      case SCANNING -> scan();
      case WRITING -> write();
      case WRITTEN -> null;
    };
  }

  private byte[] scan() {
    int end = endOfCharacter(position + SCAN_BYTES);
    utf8 = PercentEncoding.isUtf8(Arrays.copyOfRange(value, position, end));
    position = end;
    if (utf8 && end < value.length) {
      return EMPTY;
    }
    stage = Stage.WRITING;
    position = 0;
    return (utf8 ? "\"value\":\"" : "\"value_base64\":\"").getBytes(StandardCharsets.US_ASCII);
  }

  private byte[] write() {
    if (position == value.length) {
      stage = Stage.WRITTEN;
      return QUOTE;
    }
    int begin = position;
    position = utf8 ? endOfTextPiece() : endOfBinaryPiece();
    return utf8
        ? JsonText.quoted(new String(value, begin, position - begin, StandardCharsets.UTF_8))
        : Base64.getEncoder().encode(Arrays.copyOfRange(value, begin, position));
  }

  /** A piece has a multiple of three bytes, so Base64 is padded only at the value's end. */
  private int endOfBinaryPiece() {
    int bytes = Math.min(MAX_PIECE_VALUE_BYTES / 3, maxBytes / 4) * 3;
    return Math.min(value.length, position + bytes);
  }

  private int endOfTextPiece() {
    int limit = Math.min(value.length, position + MAX_PIECE_VALUE_BYTES);
    if ((limit - position) * MAX_ESCAPED_BYTES <= maxBytes) {
      return endOfCharacter(limit);
    }
    int end = position;
    for (int free = maxBytes; end < limit && free >= MAX_ESCAPED_BYTES; end++) {
      free -= maxEscapedBytes(value[end] & 0xff);
    }
    return endOfCharacter(end);
  }

  /** The line breaks that {@link JsonText} escapes begin with c2 or e2. */
  private static int maxEscapedBytes(int unsignedByte) {
    if (unsignedByte < ' ' || unsignedByte == 0xc2 || unsignedByte == 0xe2) {
      return MAX_ESCAPED_BYTES;
    }
    return unsignedByte == '"' || unsignedByte == '\\' ? 2 : 1;
  }

  /** Returns the last UTF-8 character boundary at or before this index. */
  private int endOfCharacter(int index) {
    if (index >= value.length) {
      return value.length;
    }
    int end = index;
    while (end > index - 3 && (value[end] & 0xc0) == 0x80) {
      end--;
    }
    return end;
  }
}
