package io.quorate.mutant.random;

import java.util.BitSet;
import java.util.List;

/**
 * Every site of the instrumented code passes through {@link #isMutated}, so that one compilation
 * and one warm JVM serve all mutants. The state is static, and so one check runs at a time. If a
 * check starts threads, its count of steps is only approximate.
 */
public final class MutantSwitch {

  private static boolean[] mutated = {};
  private static boolean[] reached = {};
  private static long stepsLeft = Long.MAX_VALUE;

  private MutantSwitch() {}

  /**
   * What a check did.
   *
   * @param steps how often it passed a site
   * @param reached the numbers of these sites
   */
  record Run(boolean passed, long steps, BitSet reached) {}

  /** Called by the instrumented code before each statement that may be deleted. */
  public static boolean isMutated(int site) {
    if (--stepsLeft < 0) {
      throw new IllegalStateException("endless loop");
    }
    if (site >= reached.length) {
      return false; // between two runs
    }
    reached[site] = true;
    return mutated[site];
  }

  /** Called by the instrumented code with each condition's number and value. */
  public static boolean evaluate(int site, boolean value) {
    return value != isMutated(site);
  }

  /** Runs a check with these of all sites mutated. Beyond the step limit, the check fails. */
  static Run run(Check check, List<Integer> sites, int siteCount, long maxSteps) {
    mutated = new boolean[siteCount];
    reached = new boolean[siteCount];
    sites.forEach(site -> mutated[site] = true);
    stepsLeft = maxSteps;
    boolean passed;
    try {
      passed = check.passes().getAsBoolean();
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError failure) {
      passed = false;
    }
    var run = new Run(passed && stepsLeft >= 0, maxSteps - stepsLeft, reachedSites());
    reached = new boolean[0];
    stepsLeft = Long.MAX_VALUE;
    return run;
  }

  private static BitSet reachedSites() {
    var sites = new BitSet();
    for (int site = 0; site < reached.length; site++) {
      sites.set(site, reached[site]);
    }
    return sites;
  }
}
