package io.quorate.core.sim.checks.rules;

import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.world.Observer;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.OutageHistory;
import java.util.HashMap;
import java.util.Map;

/** Checks that a leader counts its own pause as an outage, even if nothing else reveals it. */
final class PauseRules implements Observer {

  /** A step that comes this long after the last one ends a pause. Cluster times are rounded. */
  private static final long PAUSE_MILLIS = Plan.LINK_TIMEOUT_NANOS / Plan.MILLI + 2;

  /** One leadership after its latest step. Times are cluster times. */
  private static final class LeaderState {
    OutageHistory outages;
    long steppedMillis;
    long resumedMillis;

    LeaderState(OutageHistory outages, long nowMillis) {
      this.outages = outages;
      this.steppedMillis = nowMillis;
    }
  }

  private final SimWorld world;
  private final Map<Ledger, LeaderState> leaders = new HashMap<>();

  PauseRules(SimWorld world) {
    this.world = world;
  }

  @Override
  public void onStep(SimNode node) {
    Ledger ledger = node.isServing() ? world.oracle.ledgerOf(node) : null;
    if (ledger == null) {
      return;
    }
    long nowMillis = ledger.millis();
    OutageHistory outages = node.node().store().outages();
    LeaderState leader =
        leaders.computeIfAbsent(ledger, first -> new LeaderState(outages, nowMillis));
    if (nowMillis - leader.steppedMillis > PAUSE_MILLIS) {
      leader.resumedMillis = nowMillis;
    }
    // What a leader has published before the pause lets nothing expire during it.
    if (!outages.equals(leader.outages) && outages.endedMillis() < leader.resumedMillis - 1) {
      throw new InvariantViolation(
          Invariant.PAUSE_IS_AN_OUTAGE,
          node + " was paused until " + leader.resumedMillis + ", and publishes " + outages);
    }
    leader.outages = outages;
    leader.steppedMillis = nowMillis;
  }
}
