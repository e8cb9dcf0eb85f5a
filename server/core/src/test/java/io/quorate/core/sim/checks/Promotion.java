package io.quorate.core.sim.checks;

import io.quorate.core.data.Membership;
import io.quorate.core.sim.world.SimNode;
import org.jspecify.annotations.Nullable;

/** An operator's request to promote one process. The request starts at most one election. */
public final class Promotion {

  public final SimNode node;
  final boolean force;
  private final int boot;

  /** When the request arrived, on the node's clock. */
  final long sinceNanos;

  /** The membership that the node knew then. A forced election may leave a joint configuration. */
  final @Nullable Membership members;

  /** The lowest minimum write quorum that any node could have reported to the candidate. */
  int lowestMinimum = Integer.MAX_VALUE;

  Promotion(SimNode node, boolean force) {
    this.node = node;
    this.force = force;
    this.boot = node.boot();
    this.sinceNanos = node.nowNanos();
    this.members = node.node().state().membership();
    node.world().nodes.stream().filter(SimNode::isRunning).forEach(this::observe);
  }

  boolean isProcessAlive() {
    return node.isRunning() && node.boot() == boot;
  }

  /** Called after each step of any node. */
  void observe(SimNode any) {
    int minimum = any.node().state().policy().minimumOr(any.world().plan.initialMinimum());
    lowestMinimum = Math.min(lowestMinimum, minimum);
  }
}
