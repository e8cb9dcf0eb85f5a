package io.quorate.core.sim.checks;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.SimWorld;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks the flag {@code unclean} that nodes report to their operator. No other check may read the
 * flag.
 */
final class UncleanFlagCheck {

  private final SimWorld world;

  /** The flag with which each leadership began. */
  private final Map<Leadership, Boolean> flags = new HashMap<>();

  UncleanFlagCheck(SimWorld world) {
    this.world = world;
  }

  /**
   * The flag is required after an election without a quorum or without disks, and in every
   * leadership that takes such a state. A forced election with a quorum may set the flag, because
   * it ignores read leases.
   */
  void onBegin(Ledger begun, boolean unclean) {
    flags.put(begun.leadership, unclean);
    Ballot ballot = begun.ballot;
    Ledger parent = begun.lineage.parent();
    boolean required =
        world.plan.durable()
            ? !LeadershipCheck.hasElectionQuorum(world, begun)
                || (parent != null && flags.getOrDefault(parent.leadership, false))
            : ballot.isElection();
    boolean allowed =
        required || ballot.isForced() || ballot.sources().stream().anyMatch(Vote::unclean);
    if (unclean ? !allowed : required) {
      throw new InvariantViolation(
          Invariant.UNCLEAN_FLAG, begun.leadership + " began with unclean=" + unclean);
    }
  }

  /** A node that enters an epoch reports the same as its leader. */
  void onEntered(String node, EpochState entered) {
    if (flags.getOrDefault(entered.leadership(), entered.unclean()) != entered.unclean()) {
      throw new InvariantViolation(Invariant.UNCLEAN_FLAG, node + " has entered " + entered);
    }
  }
}
