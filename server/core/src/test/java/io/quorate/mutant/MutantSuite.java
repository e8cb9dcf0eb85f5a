package io.quorate.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Injects the mutants of one layer, and checks that each violates the expected invariant in the
 * layer's simulator.
 *
 * <p>The default is a sample with at most one mutant per invariant. {@code -Dquorate.mutant=all}
 * selects all mutants, and {@code -Dquorate.mutant=lease} those with that word in their name.
 */
public final class MutantSuite {

  /** How many seeds to search if a pin is stale. See {@link RareMutantsTest} for rarer mutants. */
  private static final long MAX_SEARCHED_SEEDS = 10_000;

  /** The search limit for the sample, whose mutants are caught in early seeds. */
  private static final long MAX_SEARCHED_SEEDS_FOR_SAMPLE = 2_000;

  /** Each mutant is compiled and warms up a simulator of its own, which takes seconds. */
  private static final int MAX_SAMPLE_SIZE = 4;

  private final List<Mutant> mutants;
  private final LongFunction<@Nullable String> original;
  private final MutantCompiler compiler;
  private final PinnedSeeds pins;

  /**
   * @param layer the package below {@code io.quorate}
   * @param original runs one seed against the unchanged layer, and returns the violated invariant
   *     or null; must be a test class of that layer, because it is loaded again for each mutant
   */
  public MutantSuite(String layer, LongFunction<@Nullable String> original, List<Mutant> mutants)
      throws IOException {
    this(layer, layer + "-mutants.txt", original, mutants);
  }

  /** Creates a suite for another simulator of the layer, with its own pin file. */
  public MutantSuite(
      String layer, String pinFile, LongFunction<@Nullable String> original, List<Mutant> mutants)
      throws IOException {
    List<String> names = mutants.stream().map(Mutant::name).toList();
    assertThat(names).doesNotHaveDuplicates();
    this.mutants = mutants;
    this.original = original;
    this.compiler = new MutantCompiler(layer);
    this.pins = PinnedSeeds.load(pinFile, names);
  }

  /** Checks, without compiling, that every mutant's edits still match the sources. */
  public void assertAllApply() {
    assertThat(mutants).allSatisfy(compiler::editedSources);
  }

  /** Checks that the mutants selected by {@code quorate.mutant} are caught. */
  public void assertSelectedAreCaught() {
    String word = System.getProperty("quorate.mutant", "");
    List<Mutant> selected = word.isEmpty() ? sample() : named(word);
    assumeFalse(selected.isEmpty(), "no mutant of this layer has " + word + " in its name");
    long limit = word.isEmpty() ? MAX_SEARCHED_SEEDS_FOR_SAMPLE : MAX_SEARCHED_SEEDS;
    List<String> misses =
        selected.parallelStream()
            .map(mutant -> miss(mutant, limit))
            .filter(miss -> !miss.isEmpty())
            .toList();
    System.out.printf(Locale.ROOT, "planted %d of %d mutants%n", selected.size(), mutants.size());
    assertThat(misses).isEmpty();
  }

  private List<Mutant> named(String word) {
    return mutants.stream()
        .filter(mutant -> word.equals("all") || mutant.name().contains(word))
        .toList();
  }

  /** The mutants with the lowest pinned seeds, which are the quickest to find again. */
  private List<Mutant> sample() {
    Comparator<Mutant> bySeed = Comparator.comparingLong(mutant -> pins.seedOf(mutant.name()));
    BinaryOperator<Mutant> quicker = BinaryOperator.minBy(bySeed);
    Map<String, Mutant> byInvariant = new LinkedHashMap<>();
    mutants.forEach(mutant -> byInvariant.merge(mutant.caughtBy(), mutant, quicker));
    return byInvariant.values().stream().sorted(bySeed).limit(MAX_SAMPLE_SIZE).toList();
  }

  @SuppressWarnings("unchecked") // the original's own type, of another loader
  private LongFunction<@Nullable String> runnerFor(Mutant mutant) {
    try {
      Class<?> runner = compiler.load(mutant).loadClass(original.getClass().getName());
      return (LongFunction<@Nullable String>) runner.getDeclaredConstructor().newInstance();
    } catch (ReflectiveOperationException wrong) {
      throw new IllegalStateException(wrong);
    }
  }

  /** Describes how the mutant escaped; empty if it was caught. */
  String miss(Mutant mutant, long limit) {
    LongFunction<@Nullable String> mutated = runnerFor(mutant);
    String expected = mutant.caughtBy();
    Set<String> failures = new TreeSet<>();
    OptionalLong found =
        pins.find(
            mutant.name(),
            limit,
            pin ->
                original instanceof SeedVariants.Supported
                    ? SeedVariants.near(pin)
                    : LongStream.empty(),
            seed -> {
              String failure = mutated.apply(seed);
              if (failure != null) {
                failures.add(failure);
              }
              return expected.equals(failure) && original.apply(seed) == null;
            });
    if (found.isEmpty()) {
      return mutant.name() + ": not caught by " + expected + "; failures seen: " + failures;
    }
    System.out.printf(
        Locale.ROOT,
        "  caught in seed %5d by %-24s %s%n",
        found.getAsLong(),
        expected,
        mutant.name());
    return "";
  }
}
