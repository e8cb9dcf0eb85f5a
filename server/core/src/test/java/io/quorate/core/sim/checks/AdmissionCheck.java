package io.quorate.core.sim.checks;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.SimWorld;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks that a node that has lost its disk enters no epoch while a vote that it has forgotten can
 * still count. A forced promotion is no excuse once its leader serves.
 */
final class AdmissionCheck {

  private final SimWorld world;

  /** The incarnations that have entered the epoch of their vote. */
  private final Set<NodeMonitor> admitted = new HashSet<>();

  AdmissionCheck(SimWorld world) {
    this.world = world;
  }

  void onEntered(NodeMonitor process, Ledger ledger) {
    // A candidate that pulls a state is in its epoch, but has voted for a later one.
    boolean follows = process.durableState().votedFor().equals(ledger.leadership);
    if (!follows || !admitted.add(process) || !world.plan.durable() || process.ordinal == 1) {
      return;
    }
    // With two voters, no election can succeed without the leader.
    boolean mayHaveSuccessor = ledger.members.config().size() > 2;
    long ageNanos = world.timeline.nowNanos() - process.createdNanos;
    if (mayHaveSuccessor
        && ledger.servingSinceNanos < process.createdNanos
        && ageNanos < world.plan.readLeaseNanos()) {
      throw new InvariantViolation(
          Invariant.FORGOTTEN_VOTE,
          process + " entered " + ledger.leadership + " at an age of " + ageNanos + " ns");
    }
  }
}
