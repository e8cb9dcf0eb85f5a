package io.quorate.core.sim;

import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.core.state.NodeState;

/** Checks that no batch is partly visible in a node's state. */
final class TogetherWatch {

  private final SimWorld world;
  private final NodeState state;
  private final String name;

  TogetherWatch(SimWorld world, NodeState state, String name) {
    this.world = world;
    this.state = state;
    this.name = name;
  }

  void check() {
    Ledger ledger = world.oracle.ledger(state.epochState().leadership());
    if (ledger != null && state.isComplete() && !state.store().isPartial()) {
      requireEndOfWrite(ledger, state.appliedVersion());
      world.oracle.together.shown(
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
        throw new PromiseBroken(Promise.TOGETHER, name + " ends with " + newest);
      }
    }
  }
}
