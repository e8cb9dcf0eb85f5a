package io.quorate.mutant.random;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the notes that say why a surviving mutant changes no promise. A note is a site's name on
 * one line, and the reason on indented lines below it. Lines that begin with {@code #} are
 * comments.
 */
final class SurvivorNotes {

  private SurvivorNotes() {}

  /** Returns the reasons by the name of their site. */
  static Map<String, String> parse(List<String> lines) {
    Map<String, String> reasons = new LinkedHashMap<>();
    String site = "";
    for (String line : lines) {
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      if (line.startsWith(" ")) {
        reasons.merge(site, line.strip(), (first, next) -> first + " " + next);
      } else {
        site = line;
      }
    }
    return reasons;
  }
}
