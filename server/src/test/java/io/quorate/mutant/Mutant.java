package io.quorate.mutant;

import java.util.List;

/**
 * A fault planted in the production sources.
 *
 * @param rare whether only one in many thousands of seeds shows it, so that only the soak looks for
 *     it
 * @param edits replacements of exact texts, each of which must occur exactly once
 * @param firstSeed the seed to try before all others
 */
public record Mutant(String name, boolean rare, List<Edit> edits, long firstSeed) {

  public Mutant(String name, boolean rare, List<Edit> edits) {
    this(name, rare, edits, 1);
  }

  /**
   * The same with a seed that has shown it. That only saves the search, as long as it still does.
   */
  public Mutant shownBy(long seed) {
    return new Mutant(name, rare, edits, seed);
  }

  /** Replaces {@code text} by {@code replacement} in {@code file}, named without its folder. */
  public record Edit(String file, String text, String replacement) {}

  public static Mutant of(String name, String file, String text, String replacement) {
    return new Mutant(name, false, List.of(new Edit(file, text, replacement)));
  }

  /** A mutant with two replacements in one file: text, replacement, text, replacement. */
  public static Mutant of(String name, String file, List<String> texts) {
    return new Mutant(
        name,
        false,
        List.of(
            new Edit(file, texts.get(0), texts.get(1)),
            new Edit(file, texts.get(2), texts.get(3))));
  }

  public static Mutant rare(String name, String file, String text, String replacement) {
    return new Mutant(name, true, List.of(new Edit(file, text, replacement)));
  }
}
