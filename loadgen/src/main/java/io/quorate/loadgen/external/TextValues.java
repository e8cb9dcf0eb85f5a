package io.quorate.loadgen.external;

import java.util.Optional;
import java.util.regex.Pattern;

/** The values that another store gets: a label such as {@code v17z}, padded with {@code x}. */
final class TextValues {
  private static final Pattern VALUE = Pattern.compile("\\b(v\\d+z)x*\\b");

  private TextValues() {}

  static String label(long number) {
    return "v" + number + "z";
  }

  static String padded(long number, int length) {
    String label = label(number);
    return label + "x".repeat(Math.max(0, length - label.length()));
  }

  /** The label of the value in a text. Empty for any other text, such as "not found". */
  static Optional<String> labelIn(String text) {
    return VALUE.matcher(text).results().findFirst().map(match -> match.group(1));
  }
}
