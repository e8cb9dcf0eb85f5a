package io.quorate.command;

import java.util.HexFormat;

/**
 * The characters with which text could control a terminal, or pass for other text: C0 and C1
 * controls, format characters such as those that reverse the direction, and line separators.
 */
public final class ControlCharacters {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private ControlCharacters() {}

  static boolean includes(int codePoint) {
    if (codePoint >= ' ' && codePoint <= '~') {
      return false;
    }
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL, Character.FORMAT -> true;
      case Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
      default -> false;
    };
  }

  /**
   * Escapes all of them except tabs and line ends. The escapes are those of JSON, which has such
   * characters only in strings, so a JSON text keeps its meaning. A second call changes nothing.
   */
  public static String escape(String text) {
    int next = find(text, 0);
    if (next == text.length()) {
      return text;
    }
    StringBuilder escaped = new StringBuilder();
    int copied = 0;
    for (; next < text.length(); next = find(text, copied)) {
      escaped.append(text, copied, next);
      copied = text.offsetByCodePoints(next, 1);
      for (int unit = next; unit < copied; unit++) {
        escaped.append("\\u").append(HEX.toHexDigits(text.charAt(unit)));
      }
    }
    return escaped.append(text, copied, next).toString();
  }

  /** The index of the next character to escape, or the text's length. */
  private static int find(String text, int from) {
    for (int at = from; at < text.length(); at++) {
      if (includes(text.codePointAt(at)) && !isLayout(text, at)) {
        return at;
      }
    }
    return text.length();
  }

  private static boolean isLayout(String text, int at) {
    return text.charAt(at) == '\t' || text.charAt(at) == '\n' || text.startsWith("\r\n", at);
  }
}
