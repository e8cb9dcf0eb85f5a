package io.quorate.mutant;

import java.util.List;

/**
 * A fault injected into the production sources.
 *
 * @param caughtBy the invariant or test that must detect the fault; no other failure counts
 * @param edits replacements of texts, each of which must occur exactly once, ignoring whitespace
 */
public record Mutant(String name, String caughtBy, List<Edit> edits) {

  /** Replaces {@code text} by {@code replacement} in {@code file}, named without its folder. */
  public record Edit(String file, String text, String replacement) {}

  public static Mutant of(
      String name, Enum<?> caughtBy, String file, String text, String replacement) {
    return of(name, caughtBy.name(), file, text, replacement);
  }

  static Mutant of(String name, String caughtBy, String file, String text, String replacement) {
    return new Mutant(name, caughtBy, List.of(new Edit(file, text, replacement)));
  }

  /** A mutant with two replacements in one file: text, replacement, text, replacement. */
  public static Mutant of(String name, Enum<?> caughtBy, String file, List<String> texts) {
    return of(name, caughtBy.name(), file, texts);
  }

  static Mutant of(String name, String caughtBy, String file, List<String> texts) {
    return new Mutant(
        name,
        caughtBy,
        List.of(
            new Edit(file, texts.get(0), texts.get(1)),
            new Edit(file, texts.get(2), texts.get(3))));
  }
}
