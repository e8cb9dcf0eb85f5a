package io.quorate.command;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;

/** Suggests a name for a misspelled one. Picocli's own suggestions miss swapped letters. */
final class Spelling {
  private Spelling() {}

  /** Such as {@code " (did you mean get?)"}; empty if no name is similar. */
  static String suggestion(String typed, Collection<String> names) {
    String word = letters(typed);
    int maxEdits = Math.min(2, word.length() / 3);
    return names.stream()
        .filter(
            name ->
                distance(word, letters(name)) <= maxEdits
                    || (word.length() > 2 && letters(name).startsWith(word)))
        .min(Comparator.comparingInt(name -> distance(word, letters(name))))
        .map(name -> " (did you mean " + name + "?)")
        .orElse("");
  }

  private static String letters(String name) {
    return name.replaceAll("-|=.*", "").toLowerCase(Locale.ROOT);
  }

  /** The edit distance, in which swapping two adjacent letters is one edit. */
  private static int distance(String a, String b) {
    int[][] edits = new int[a.length() + 1][b.length() + 1];
    Arrays.setAll(edits[0], j -> j);
    for (int i = 1; i <= a.length(); i++) {
      edits[i][0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int replaced = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        edits[i][j] = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
        if (i > 1
            && j > 1
            && a.charAt(i - 1) == b.charAt(j - 2)
            && a.charAt(i - 2) == b.charAt(j - 1)) {
          edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
        }
      }
    }
    return edits[a.length()][b.length()];
  }
}
