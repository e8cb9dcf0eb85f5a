package io.quorate.charts.draw;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Breaks paragraphs into lines. */
public final class Lines {
  private static final Pattern WORDS = Pattern.compile(" ");

  private Lines() {}

  /** Cuts each paragraph between words into lines that fit. A longer word gets its own line. */
  public static List<String> wrap(List<String> paragraphs, Predicate<String> fits) {
    List<String> lines = new ArrayList<>();
    for (String paragraph : paragraphs) {
      String line = "";
      for (String word : WORDS.splitAsStream(paragraph).toList()) {
        String longer = line.isEmpty() ? word : line + " " + word;
        if (line.isEmpty() || fits.test(longer)) {
          line = longer;
        } else {
          lines.add(line);
          line = word;
        }
      }
      lines.add(line);
    }
    return lines;
  }
}
