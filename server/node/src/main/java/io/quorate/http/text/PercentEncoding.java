package io.quorate.http.text;

import io.quorate.core.data.Key;
import io.quorate.error.ErrorCode;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Percent-encoding (RFC 3986, section 2.1) of UTF-8. A plus sign stays a plus sign, as in paths;
 * {@link Query} has already replaced those in queries with spaces. Unencoded bytes above 127, which
 * arrive as one character each, pass through unchanged.
 */
public final class PercentEncoding {

  /** Placeholder for an invalid key. */
  public static final Key NO_KEY = new Key(new byte[0]);

  private static final int MAX_EXCERPT_CHARACTERS = 40;
  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");
  private static final char[] DIGITS = "0123456789ABCDEF".toCharArray();

  private PercentEncoding() {}

  /** Decodes and validates a key. */
  public static Key key(String encoded, ValidationErrors errors) {
    if (encoded.isEmpty()) {
      return errors.badRequest("the key is empty; a key is 1 to 512 bytes of UTF-8", NO_KEY);
    }
    byte[] bytes = decode(encoded);
    if (bytes == null) {
      return errors.badRequest(
          "the key "
              + excerpt(encoded)
              + " is not percent-encoded: each % needs two hexadecimal digits",
          NO_KEY);
    }
    if (bytes.length > Key.MAX_BYTES) {
      errors.add(
          ErrorCode.URI_TOO_LONG,
          "the key has " + bytes.length + " bytes; a key is 1 to 512 bytes of UTF-8");
      return NO_KEY;
    }
    if (!isUtf8(bytes)) {
      return errors.badRequest(
          "the key " + excerpt(encoded) + " is not UTF-8; a key is 1 to 512 bytes of UTF-8",
          NO_KEY);
    }
    return new Key(bytes);
  }

  /** The same for bytes, which the key takes over if they need no decoding. */
  public static Key key(byte[] encoded, ValidationErrors errors) {
    boolean plain = encoded.length > 0 && encoded.length <= Key.MAX_BYTES;
    for (int i = 0; plain && i < encoded.length; i++) {
      plain = encoded[i] >= 0 && encoded[i] != '%';
    }
    return plain ? new Key(encoded) : key(new String(encoded, StandardCharsets.ISO_8859_1), errors);
  }

  /** Decodes text. Returns {@code encoded} unchanged if it is malformed. */
  public static String text(String encoded) {
    byte[] bytes = encoded.indexOf('%') < 0 ? null : decode(encoded);
    return bytes == null ? encoded : new String(bytes, StandardCharsets.UTF_8);
  }

  /** Truncates and sanitizes client input for quoting in a one-line message. */
  public static String excerpt(String sent) {
    String text =
        sent.length() <= MAX_EXCERPT_CHARACTERS
            ? sent
            : sent.substring(0, cutBetweenCharacters(sent, MAX_EXCERPT_CHARACTERS))
                + "... ("
                + sent.length()
                + " characters)";
    return CONTROL.matcher(text).replaceAll("?");
  }

  /** Returns this length, or one less if it would split a surrogate pair. */
  private static int cutBetweenCharacters(String text, int length) {
    return Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length;
  }

  /** Encodes everything but printable ASCII, for use in a header. */
  public static String printable(String target) {
    StringBuilder encoded = new StringBuilder(target.length());
    for (int i = 0; i < target.length(); i++) {
      char c = target.charAt(i);
      if (c > ' ' && c < 0x7f) {
        encoded.append(c);
      } else {
        encoded.append('%').append(DIGITS[c >> 4 & 15]).append(DIGITS[c & 15]);
      }
    }
    return encoded.toString();
  }

  public static boolean isUtf8(byte[] bytes) {
    return AsciiText.isAscii(bytes) || isUtf8BeyondAscii(bytes);
  }

  private static boolean isUtf8BeyondAscii(byte[] bytes) {
    try {
      StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
      return true;
    } catch (CharacterCodingException notUtf8) {
      return false;
    }
  }

  /** Decodes to bytes. Returns null if a % is not followed by two hexadecimal digits. */
  static byte @Nullable [] decode(String encoded) {
    byte[] bytes = new byte[encoded.length()];
    int length = 0;
    for (int i = 0; i < encoded.length(); i++) {
      char c = encoded.charAt(i);
      if (c == '%') {
        boolean complete = i + 2 < encoded.length();
        int high = complete ? hexDigit(encoded.charAt(i + 1)) : -1;
        int low = complete ? hexDigit(encoded.charAt(i + 2)) : -1;
        if (high < 0 || low < 0) {
          return null;
        }
        bytes[length++] = (byte) (high << 4 | low);
        i += 2;
      } else {
        bytes[length++] = (byte) c;
      }
    }
    return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
  }

  /** Returns the value of a hexadecimal digit, or -1. */
  static int hexDigit(char c) {
    return c < 0x80 ? Character.digit(c, 16) : -1;
  }
}
