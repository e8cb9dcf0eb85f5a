package io.quorate.core.sim.checks;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Revision;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.state.NodeState;

/**
 * Checks that a process reports an incomplete state only after it was sent a snapshot. Such a state
 * has no vote and cannot be compared with a ledger, so the report suspends other checks.
 */
final class InstallMonitor {

  private final NodeState state;
  private final String name;

  /** The epoch and version of the newest snapshot that a leader has sent to this process. */
  private Revision newestSnapshot = Revision.NONE;

  /** The last leadership for which this process has pulled a state. */
  private Leadership pulledFor = Leadership.NONE;

  // The state after the previous step.
  private boolean incomplete;
  private Revision applied;
  private Leadership votedFor;

  InstallMonitor(NodeState state, String name) {
    this.state = state;
    this.name = name;
    this.incomplete = isIncomplete(state);
    this.applied = applied(state);
    this.votedFor = state.votedFor();
  }

  private static boolean isIncomplete(NodeState state) {
    return !state.isIntact() || state.store().isPartial() || state.incoming().isInProgress();
  }

  private static Revision applied(NodeState state) {
    return new Revision(state.epochState().leadership().epoch(), state.appliedVersion());
  }

  void onSnapshot(SnapshotHead head) {
    var sent = new Revision(head.leadership().epoch(), head.version());
    newestSnapshot = sent.compareTo(newestSnapshot) > 0 ? sent : newestSnapshot;
  }

  void onPull(Leadership proposed) {
    pulledFor = proposed;
  }

  /** Runs after each step of the node. */
  void check() {
    boolean pulls = !pulledFor.equals(Leadership.NONE) && pulledFor.equals(votedFor);
    if (isIncomplete(state) && !incomplete && !pulls && newestSnapshot.compareTo(applied) <= 0) {
      throw new InvariantViolation(
          Invariant.INCOMPLETE_ONLY_BY_SNAPSHOT, name + " is incomplete after " + applied);
    }
    incomplete = isIncomplete(state);
    applied = applied(state);
    votedFor = state.votedFor();
  }
}
