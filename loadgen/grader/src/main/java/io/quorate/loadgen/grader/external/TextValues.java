package io.quorate.loadgen.grader.external;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The values that another store gets: a label such as {@code kiwi} or {@code plumfig}, padded with
 * {@code x}. Labels have no digits, which a reader would take for versions.
 */
final class TextValues {
  /** The digits of a label. None begins with another, so each number has a label of its own. */
  private static final List<String> WORDS =
      List.of(
          "mango", "kiwi", "plum", "fig", "lemon", "peach", "melon", "cherry", "grape", "olive",
          "lime", "pear", "guava", "papaya", "banana", "quince");

  private static final Pattern VALUE =
      Pattern.compile("\\b((?:" + String.join("|", WORDS) + ")++)x*+\\b");

  private TextValues() {}

  static String label(long number) {
    String last = WORDS.get((int) (number % WORDS.size()));
    return number < WORDS.size() ? last : label(number / WORDS.size()) + last;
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
