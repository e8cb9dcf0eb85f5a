package io.quorate.mutant.random;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Runs the checks, the quickest first, against the mutants that they reach and that are still
 * alive.
 *
 * <p>A survivor needs every check, so several mutants are planted at once, and a group is halved
 * only if its check fails. A mutant is killed only by a run in which it is alone. But one mutant
 * may hide the effect of another, so groups can understate the share that the checks kill.
 */
final class MutantRunner {

  /** A run counts as endless after this many times its steps without a mutant. */
  private static final long STEP_FACTOR = 10;

  /** A mutant may add this much work to a short check without being a fault. */
  private static final long MIN_STEP_LIMIT = 20_000_000;

  private record Baseline(Check check, long nanos, long maxSteps, BitSet reached) {}

  private final List<Baseline> baselines = new ArrayList<>();
  private final int siteCount;

  /** Runs each check on the unchanged code, and throws if one fails. */
  MutantRunner(List<Check> checks, int siteCount) {
    this.siteCount = siteCount;
    for (Check check : checks) {
      long startNanos = System.nanoTime();
      MutantSwitch.Run run = MutantSwitch.run(check, List.of(), siteCount, Long.MAX_VALUE);
      if (!run.passed()) {
        throw new IllegalStateException(check.name() + " fails without a mutant");
      }
      long maxSteps = Math.max(MIN_STEP_LIMIT, STEP_FACTOR * run.steps());
      baselines.add(new Baseline(check, System.nanoTime() - startNanos, maxSteps, run.reached()));
    }
    baselines.sort(Comparator.comparingLong(Baseline::nanos));
  }

  /** The checks that pass the site. Its mutant cannot affect the others. */
  List<Check> checksReaching(int site) {
    return baselines.stream()
        .filter(baseline -> baseline.reached().get(site))
        .map(Baseline::check)
        .toList();
  }

  /**
   * Returns a check that fails for each mutant that is killed, by the number of its site.
   *
   * @param groupSize how many mutants may be planted at once
   * @param onKilled gets each entry of the result as soon as it is known
   */
  Map<Integer, Check> killers(
      List<Integer> sites, int groupSize, BiConsumer<Integer, Check> onKilled) {
    Map<Integer, Check> killers = new HashMap<>();
    for (Baseline baseline : baselines) {
      List<Integer> alive =
          sites.stream()
              .filter(site -> baseline.reached().get(site) && !killers.containsKey(site))
              .toList();
      for (int from = 0; from < alive.size(); from += groupSize) {
        List<Integer> group = alive.subList(from, from + Math.min(groupSize, alive.size() - from));
        for (int site : killedBy(baseline, group)) {
          killers.put(site, baseline.check());
          onKilled.accept(site, baseline.check());
        }
      }
    }
    return killers;
  }

  private List<Integer> killedBy(Baseline baseline, List<Integer> group) {
    MutantSwitch.Run run =
        MutantSwitch.run(baseline.check(), group, siteCount, baseline.maxSteps());
    if (group.size() == 1) {
      return run.passed() ? List.of() : group;
    }
    if (run.passed()) {
      // A mutant whose site the others have bypassed is still untried.
      List<Integer> bypassed = group.stream().filter(site -> !run.reached().get(site)).toList();
      if (bypassed.size() < group.size()) {
        return bypassed.isEmpty() ? List.of() : killedBy(baseline, bypassed);
      }
    }
    int half = group.size() / 2;
    List<Integer> killed = new ArrayList<>(killedBy(baseline, group.subList(0, half)));
    killed.addAll(killedBy(baseline, group.subList(half, group.size())));
    return killed;
  }
}
