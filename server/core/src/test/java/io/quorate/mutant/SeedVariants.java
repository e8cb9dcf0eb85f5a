package io.quorate.mutant;

import java.util.stream.LongStream;

/**
 * The variants of a seed of the cluster simulator have its plan, its clients and its faults, and
 * differ in the delays of the network. So a rare bug that a seed no longer shows after a change of
 * the core is far more likely in its variants than in other seeds. Variant 3 of seed 17 is the seed
 * 3000000017.
 */
public final class SeedVariants {

  /** Marks a simulator whose seeds have variants. */
  public interface Supported {}

  private static final long STEP = 1_000_000_000;

  private static final long SEARCHED_VARIANTS = 300;

  private SeedVariants() {}

  /** The seed that this one is a variant of, or the seed itself. */
  public static long original(long seed) {
    return seed % STEP;
  }

  /** The seeds to try first if this pin is stale: its variants, in turn with the first seeds. */
  public static LongStream near(long pin) {
    long original = original(pin);
    return LongStream.range(2, 2 * SEARCHED_VARIANTS)
        .map(step -> step % 2 == 0 ? step / 2 * STEP + original : step / 2);
  }
}
