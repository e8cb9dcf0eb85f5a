package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of the rules for slow disks, and for slow targets of a switchover. */
final class SlowMutants {

  private SlowMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "slowness: a leader with a slow disk keeps leading",
            Invariant.AVAILABLE,
            "Handover.java",
            "disk.staysSlow()",
            "leader == null"),
        Mutant.of(
            "slowness: one slow fsync moves the leadership",
            Invariant.LEADER_STABILITY,
            "Handover.java",
            "disk.staysSlow()",
            "disk.speed().isSlow()"),
        Mutant.of(
            "slowness: a reply reports unpersisted progress",
            Invariant.PERSISTED_FIRST,
            "ProgressReplies.java",
            "reply.with(sample.responder().holdings())",
            "reply"),
        Mutant.of(
            "slowness: a reply does not wait for a vote",
            Invariant.PERSISTED_FIRST,
            "ProgressReplies.java",
            "&& sample.responder().votedFor().equals(reply.votedFor())",
            ""),
        Mutant.of(
            "slowness: writes are held for a target that lags",
            Invariant.AVAILABLE,
            "Switchover.java",
            "leader.targets().isClose(current.to(), nowNanos)",
            "true"));
  }
}
