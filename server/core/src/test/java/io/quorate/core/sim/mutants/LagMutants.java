package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of the rules for followers that lag. */
final class LagMutants {

  private LagMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "lag: a lagging follower counts towards readiness",
            Invariant.READINESS,
            "Followers.java",
            "follower.verdict() == Verdict.KEEPS_UP &&",
            "follower.entered &&"),
        Mutant.of(
            "lag: a distant follower lags",
            Invariant.READINESS,
            "LagDetector.java",
            "(long) (linkTimeouts * linkTimeoutNanos)",
            "0"),
        Mutant.of(
            "lag: a follower never recovers",
            Invariant.CONVERGENCE,
            "LagDetector.java",
            "follower.lagging = position.reached()",
            "follower.lagging |= position.reached()"),
        Mutant.of(
            "lag: a lagging quorum is no outage",
            Invariant.GRACE_OUTLASTS_OUTAGE,
            "OutageDetector.java",
            "!defaultQuorum.readiness(nowNanos).isReady()",
            "followers.ableToVote(nowNanos) < defaultQuorum.followersNeeded()"),
        Mutant.of(
            "lag: one lagging follower is an outage",
            Invariant.GRACE_IS_BOUNDED,
            "OutageDetector.java",
            "!defaultQuorum.readiness(nowNanos).isReady()",
            "!defaultQuorum.readiness(nowNanos).isReady() || followers.streaming() < followers.connected(nowNanos)"),
        Mutant.of(
            "lag: a value expires before the lag is noticed",
            Invariant.GRACE_OUTLASTS_OUTAGE,
            "Followers.java",
            "&& follower.reached() >= version",
            ""));
  }
}
