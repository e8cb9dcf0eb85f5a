package io.quorate.core.sim.checks;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.state.NodeState;

/** Checks that no batch is partly visible in a node's state. */
final class AtomicityMonitor {

  private final SimWorld world;
  private final NodeState state;
  private final InstallMonitor installs;
  private final String name;

  AtomicityMonitor(SimWorld world, NodeState state, InstallMonitor installs, String name) {
    this.world = world;
    this.state = state;
    this.installs = installs;
    this.name = name;
  }

  void check() {
    Ledger ledger = world.oracle.ledger(state.epochState().leadership());
    if (ledger != null && installs.mustBeReadable(state)) {
      requireEndOfWrite(ledger, state.appliedVersion());
      world.oracle.serial.applications.checkCounter(state.store(), ledger);
      world.oracle.atomicity.checkVisible(
          name,
          key -> state.store().newest(world.oracle.keys.get(key)),
          ledger,
          state.appliedVersion());
    }
  }

  /** The applied version is always the end of a write. */
  private void requireEndOfWrite(Ledger ledger, long applied) {
    if (applied > ledger.base && applied <= ledger.appended()) {
      ClientWrite newest = ledger.get(applied);
      if (newest != newest.last()) {
        throw new InvariantViolation(Invariant.BATCH_ATOMICITY, name + " ends with " + newest);
      }
    }
  }
}
