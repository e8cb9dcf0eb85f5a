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
   * test cannot be repaired if it is flaky, so each unexpected result gets a second run.
   *
   * @param rerun as {@link Suite#rerun}
   */
  List<String> find(Results first, Function<Set<String>, Results> rerun) {
    System.out.println(
        label + ": " + first.passed().size() + " passed, failed: " + first.failed().keySet());
    Map<String, String> found = unexpected(first);
    if (found.containsKey(Results.WHOLE_SUITE)) {
      found = unexpected(rerun.apply(Set.of()));
    } else if (!found.isEmpty()) {
      Results second = rerun.apply(Set.copyOf(found.keySet()));
      found.keySet().removeIf(test -> isExpected(test, second));
    }
    return found.entrySet().stream()
        .map(test -> label + " | " + test.getKey() + "\n" + test.getValue())
        .toList();
  }

  private Map<String, String> unexpected(Results results) {
    Map<String, String> found = new TreeMap<>(results.failed());
    for (String test : accepted) {
      if (found.remove(test) == null) {
        found.put(test, "no longer fails: remove it from " + AcceptedDifferences.FILE);
      }
    }
    return found;
  }

  private boolean isExpected(String test, Results results) {
    return accepted.contains(test)
        ? results.failed().containsKey(test)
        : results.passed().contains(test);
  }
}
