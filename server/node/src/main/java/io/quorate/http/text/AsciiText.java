package io.quorate.http.text;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Fast paths for ASCII text, which examine eight bytes at a time. */
public final class AsciiText {
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** Multiplied by a byte, this gives a word with that byte in every position. */
  private static final long EACH_BYTE = 0x0101010101010101L;

  private static final long HIGH_BITS = 0x8080808080808080L;

  private AsciiText() {}

  static boolean isAscii(byte[] text) {
    long bits = 0;
    int at = 0;
    for (; at <= text.length - Long.BYTES; at += Long.BYTES) {
      bits |= (long) WORDS.get(text, at);
    }
    for (; at < text.length; at++) {
      bits |= text[at];
    }
    return (bits & HIGH_BITS) == 0;
  }

  /**
   * Escapes text for use inside a JSON string. Returns the same array if nothing needs an escape,
   * and null if the text has a control character or is not ASCII.
   */
  public static byte @Nullable [] tryEscape(byte[] text) {
    int special = nextSpecial(text, 0);
    if (special == text.length) {
      return text;
    }
    if (text[special] < ' ') {
      return null;
    }
    byte[] escaped = new byte[2 * text.length];
    int length = 0;
    int copied = 0;
    for (; special < text.length; special = nextSpecial(text, special + 1)) {
      if (text[special] < ' ') {
        return null;
      }
      System.arraycopy(text, copied, escaped, length, special - copied);
      length += special - copied;
      escaped[length++] = '\\';
      copied = special;
    }
    System.arraycopy(text, copied, escaped, length, text.length - copied);
    return Arrays.copyOf(escaped, length + text.length - copied);
  }

  /** The index of the next quote, backslash, control or non-ASCII byte, or else the length. */
  private static int nextSpecial(byte[] text, int start) {
    int at = start;
    for (; at <= text.length - Long.BYTES; at += Long.BYTES) {
      long word = (long) WORDS.get(text, at);
      // A subtraction sets the high bit of a byte that is too small. Its borrow can flag later
      // bytes wrongly, but the first flag is exact.
      long controls = word - EACH_BYTE * ' ';
      long quotes = (word ^ (EACH_BYTE * '"')) - EACH_BYTE;
      long backslashes = (word ^ (EACH_BYTE * '\\')) - EACH_BYTE;
      long flags = (word | controls | quotes | backslashes) & HIGH_BITS;
      if (flags != 0) {
        return at + Long.numberOfTrailingZeros(flags) / Byte.SIZE;
      }
    }
    while (at < text.length && text[at] >= ' ' && text[at] != '"' && text[at] != '\\') {
      at++;
    }
    return at;
  }
}
