package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of what a leader's readers may report, and when. */
final class ReadMutants {
  private ReadMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "a reader reports an expired value absent before its delete is confirmed",
            Invariant.CONFIRMED_READS,
            "Presence.java",
            "? UNDECIDED : PRESENT;",
            "? ABSENT : PRESENT;"),
        Mutant.of(
            "a reader relies on a lease from before a suspension",
            Invariant.READ_LEASE,
            "ReadLease.java",
            "return nowNanos < endNanos(offsetMillis(wallMillis, nowNanos));",
            "return nowNanos < untilNanos;"),
        Mutant.of(
            "a reader gets a lease from a heartbeat that was sent before a suspension",
            Invariant.READ_LEASE,
            "Replicator.java",
            "follower.heartbeats.inFlight = false;",
            "follower.heartbeats.inFlight = false;"
                + " follower.heartbeats.offsetMillis = followers.wallOffsetMillis();"),
        Mutant.of(
            "a condition, unlike a reader, needs no lease to fail",
            Invariant.CONDITIONS,
            "Proposer.java",
            "refusal.reportsState() && !contact.holdsReadLease(nowNanos)",
            "false"));
  }
}
