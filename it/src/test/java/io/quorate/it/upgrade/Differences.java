package io.quorate.it.upgrade;

import io.quorate.it.upgrade.Releases.Release;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Compares the results of one suite of a release with the accepted differences. */
final class Differences {
  private final String label;
  private final Set<String> accepted;

  Differences(Release release, String suite, AcceptedDifferences accepted) {
    this.label = release + " | " + suite;
    this.accepted = accepted.tests(release, suite);
  }

  /**
   * Describes each failure that is not accepted, and each accepted one that is gone. A released
   * test cannot be repaired if it is flaky, so a failed test gets a second run in which to pass.
   *
   * @param rerun as {@link Suite#rerun}
   */
  List<String> find(Results first, Function<Set<String>, Results> rerun) {
    System.out.println(
        label + ": " + first.passed().size() + " passed, failed: " + first.failed().keySet());
    Map<String, String> found = unacceptedFailures(first);
    Results whole = first;
    if (found.containsKey(Results.WHOLE_SUITE)) {
      whole = rerun.apply(Set.of());
      found = unacceptedFailures(whole);
    } else if (!found.isEmpty()) {
      Results second = rerun.apply(Set.copyOf(found.keySet()));
      found.keySet().removeIf(test -> second.passed().contains(test));
    }
    for (String test : accepted) {
      if (!whole.failed().containsKey(test)) {
        found.put(test, "no longer fails: remove it from " + AcceptedDifferences.FILE);
      }
    }
    return found.entrySet().stream()
        .map(test -> label + " | " + test.getKey() + "\n" + test.getValue())
        .toList();
  }

  private Map<String, String> unacceptedFailures(Results results) {
    Map<String, String> failed = new TreeMap<>(results.failed());
    failed.keySet().removeAll(accepted);
    return failed;
  }
}
