package io.quorate.command;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decodes Base64 that may be malformed. It avoids two faults of the JDK's decoder for AVX-512: with
 * padding in an incomplete group, that writes past its output (JDK-8392044), and at an offset,
 * earlier updates can drop bytes (JDK-8321599).
 */
public final class Base64Text {
  private static final int GROUP_CHARACTERS = 4;
  private static final Pattern OUTSIDE_ALPHABET = Pattern.compile("[^A-Za-z0-9+/=]+");

  private Base64Text() {}

  /** Returns null unless the text is Base64, with or without padding. */
  public static byte @Nullable [] tryDecode(byte[] text) {
    if (text.length % GROUP_CHARACTERS != 0 && text[text.length - 1] == '=') {
      return null;
    }
    try {
      return Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException malformed) {
      return null;
    }
  }

  /** As {@link #tryDecode(byte[])}, for a part of an array. */
  public static byte @Nullable [] tryDecode(byte[] text, int from, int to) {
    return tryDecode(Arrays.copyOfRange(text, from, to));
  }

  /** As {@link #tryDecode(byte[])}, but ignores line breaks and other characters, as MIME does. */
  public static byte @Nullable [] tryDecodeLines(String text) {
    return tryDecode(
        OUTSIDE_ALPHABET.matcher(text).replaceAll("").getBytes(StandardCharsets.US_ASCII));
  }
}
