package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of the rules by which a value with a grace period outlasts an outage. */
final class GraceMutants {

  private GraceMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "grace ends with the outage",
            Invariant.GRACE_OUTLASTS_OUTAGE,
            "OutageHistory.java",
            "Math.min(endedMillis, timeMillis) + entry.graceMillis()",
            "Math.min(endedMillis, timeMillis)"),
        Mutant.of(
            "grace ignores the interruptions of a leadership",
            Invariant.GRACE_OUTLASTS_OUTAGE,
            "OutageDetector.java",
            "if (paused || stalled || isDiskFull() || lacksFollowers(nowNanos)) {",
            "if (isDiskFull()) {"),
        Mutant.of(
            "grace begins anew with every leader",
            Invariant.GRACE_IS_BOUNDED,
            "OutageLog.java",
            ".limit(MAX_EXTENSIONS)",
            ".limit(0)"),
        Mutant.of(
            "grace begins anew with every interruption",
            Invariant.GRACE_IS_BOUNDED,
            "OutageLog.java",
            "covered.removeLast();",
            ""),
        Mutant.of(
            "grace extends a value that was written after the outage",
            Invariant.GRACE_IS_BOUNDED,
            "OutageHistory.java",
            "(isOngoing() || !isNewer(entry, covered))",
            "true"),
        Mutant.of(
            "grace is dropped by ttl=keep",
            Invariant.GRACE_OUTLASTS_OUTAGE,
            "Change.java",
            ".withGrace(newest.graceMillis())",
            ""),
        Mutant.of(
            "grace after a past outage is dropped by ttl=keep",
            Invariant.GRACE_OUTLASTS_OUTAGE,
            "Change.java",
            "outages.expiryMillis(newest, timeMillis) - timeMillis",
            "newest.expiresAtMillis() - timeMillis"),
        Mutant.of(
            "grace never ends for a key that nobody reads",
            Invariant.CONVERGENCE,
            "Expirer.java",
            "deleteDueWithGrace(nowNanos);",
            ""),
        Mutant.of(
            "grace is lost in a snapshot",
            Invariant.ONLY_WHAT_WAS_WRITTEN,
            "Entry.java",
            "expiresAtMillis, graceMillis());",
            "expiresAtMillis);"));
  }
}
