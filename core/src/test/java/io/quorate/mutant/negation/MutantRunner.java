package io.quorate.mutant.negation;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Runs the checks that reach a negated condition, the quickest first, until one fails. */
final class MutantRunner {

  /** A run counts as endless after this many times the steps of the longest unchanged run. */
  private static final long STEP_FACTOR = 10;

  private record Baseline(Check check, long nanos, BitSet reached) {}

  private final List<Baseline> baselines = new ArrayList<>();
  private final long maxSteps;

  /** Runs each check on the unchanged code, and throws if one fails. */
  MutantRunner(List<Check> checks) {
    long longest = 0;
    for (Check check : checks) {
      long startNanos = System.nanoTime();
      ConditionSwitch.Run run = ConditionSwitch.run(check, ConditionSwitch.NONE, Long.MAX_VALUE);
      if (!run.passed()) {
        throw new IllegalStateException(check.name() + " fails without a mutant");
      }
      baselines.add(new Baseline(check, System.nanoTime() - startNanos, run.reached()));
      longest = Math.max(longest, run.steps());
    }
    baselines.sort(Comparator.comparingLong(Baseline::nanos));
    maxSteps = STEP_FACTOR * longest;
  }

  /** The checks that evaluate the condition. Its negation cannot affect the others. */
  List<Check> checksReaching(int condition) {
    return baselines.stream()
        .filter(baseline -> baseline.reached().get(condition))
        .map(Baseline::check)
        .toList();
  }

  /** A check that fails if the condition is negated; empty if the mutant survives. */
  Optional<Check> killerOf(int condition) {
    return checksReaching(condition).stream()
        .filter(check -> !ConditionSwitch.run(check, condition, maxSteps).passed())
        .findFirst();
  }
}
