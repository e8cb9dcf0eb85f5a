package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants that only an overloaded cluster shows. */
public final class OverloadMutants {

  private OverloadMutants() {}

  public static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "overload: a late follower is lost",
            Invariant.DEFAULT_WRITES_FIRST,
            "LagDetector.java",
            "follower.lagging && hasStalled(follower, position)",
            "follower.lagging"),
        Mutant.of(
            "overload: no timeout is long enough for a late follower",
            Invariant.LOAD_FAILS_NO_TIMELY_WRITE,
            "FollowerHealth.java",
            "|| catchUpNanos / CATCH_UP_MARGIN <= timeoutNanos",
            ""),
        Mutant.of(
            "overload: late followers invite a takeover",
            Invariant.LOAD_KEEPS_LEADER,
            "QuorumContact.java",
            "followers.responding(nowNanos, silenceNanos)",
            "Long.bitCount(followers.keepingUpMask(nowNanos))"),
        Mutant.of(
            "overload: a takeover gives the leader no time to find a restarted node",
            Invariant.LOAD_KEEPS_LEADER,
            "CandidateTiming.java",
            "return anyIsNew;",
            "return false;"),
        Mutant.of(
            "overload: default writes queue on the links",
            Invariant.LOAD_KEEPS_LOCK,
            "BackPressure.java",
            "writeClass.isForLocks()",
            "!writeClass.hasSmallerQuorum()"),
        Mutant.of(
            "overload: renewals do not overtake",
            Invariant.LOAD_KEEPS_LOCK,
            "BackPressure.java",
            "return WriteClass.LOCKS;",
            "return WriteClass.LARGE_DEFAULT;"),
        Mutant.of(
            "overload: all other quorums wait in one class",
            Invariant.DEFAULT_WRITES_FIRST,
            "BackPressure.java",
            "Math.min(request.writeQuorum(), impossible)",
            "0"),
        Mutant.of(
            "overload: smaller quorums get nothing of a busy log",
            Invariant.DEFAULT_WRITES_FIRST,
            "FlowControl.java",
            "logShare.onDelivered(heapBytes);",
            ""),
        Mutant.of(
            "overload: smaller quorums get no share",
            Invariant.LOAD_IS_SERVED,
            "BackPressure.java",
            "able |= pace.withShareLeftMask(Quorums.SMALLER);",
            ""),
        Mutant.of(
            "overload: the share of smaller quorums has no limit",
            Invariant.DEFAULT_WRITES_FIRST,
            "ReplicationPace.java",
            "links[i].share(quorums).isLeft()",
            "true"),
        Mutant.of(
            "overload: the pace counts all of a batch that began before its period",
            Invariant.LOAD_IS_SERVED,
            "ReplicationPace.java",
            "(window.periodNanos + link.gapNanos)",
            "Math.max(window.periodNanos, link.gapNanos)"),
        Mutant.of(
            "overload: writes take the links just before their deadlines",
            Invariant.LOAD_IS_SERVED,
            "Shedding.java",
            "leftNanos < Math.min(neededNanos, nowNanos - write.throttledNanos)",
            "false"));
  }
}
