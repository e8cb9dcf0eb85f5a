package io.quorate.mutant.negation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the notes that say why a surviving mutant changes no promise. A note is a condition's name
 * on one line, and the reason on indented lines below it. Lines that begin with {@code #} are
 * comments.
 */
final class SurvivorNotes {

  private SurvivorNotes() {}

  /** Returns the reasons by the name of their condition. */
  static Map<String, String> parse(List<String> lines) {
    Map<String, String> reasons = new LinkedHashMap<>();
    String condition = "";
    for (String line : lines) {
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      if (line.startsWith(" ")) {
        reasons.merge(condition, line.strip(), (first, next) -> first + " " + next);
      } else {
        condition = line;
      }
    }
    return reasons;
  }
}
