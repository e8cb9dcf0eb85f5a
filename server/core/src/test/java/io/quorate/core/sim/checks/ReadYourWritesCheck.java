package io.quorate.core.sim.checks;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.Entry;
import io.quorate.core.view.VersionWaitOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Checks read-your-writes. A client reads the key of its confirmed write at any node, which waits
 * for that revision and must then return the write or something newer.
 */
public final class ReadYourWritesCheck {

  private static final int MAX_REMEMBERED = 16;

  private final SimWorld world;
  private final SplittableRandom random;
  private final List<ClientWrite> confirmed = new ArrayList<>();

  ReadYourWritesCheck(SimWorld world) {
    this.world = world;
    this.random = world.randomFor("own reads");
  }

  void onConfirmed(ClientWrite write) {
    if (write.required > 0 && world.plan.durable()) {
      confirmed.add(write);
      if (confirmed.size() > MAX_REMEMBERED) {
        confirmed.remove(0);
      }
    }
  }

  /** Reads one of the latest confirmed writes at this node. */
  public void read(SimNode node) {
    if (confirmed.isEmpty() || !node.isRunning()) {
      return;
    }
    ClientWrite write = confirmed.get(random.nextInt(confirmed.size()));
    node.node()
        .clients()
        .awaitVersion(
            write.revision,
            node.nowNanos() + 50 * Plan.MILLI,
            /* requestBytes= */ 0,
            reached -> check(node, write, reached),
            node.nowNanos());
  }

  private void check(SimNode node, ClientWrite write, VersionWaitOutcome reached) {
    boolean readable =
        node.isServing() || (!node.node().role().isLeader() && node.node().isCaughtUp());
    world.oracle.observeLeadership(node); // a candidate may have entered its epoch in this step
    Ledger entered = world.oracle.ledger(node.node().state().epochState().leadership());
    if (reached != VersionWaitOutcome.REACHED
        || !readable
        || (entered != null && !entered.sharesBranchWith(write.ledger))) {
      world.events.record(SimEvent.OWN_READ_REFUSED);
      return;
    }
    world.events.record(SimEvent.OWN_READ);
    @Nullable Entry result =
        node.node().role().isLeader()
            ? node.leader().store().confirmed(world.oracle.keys.get(write.key))
            : node.node().store().newest(world.oracle.keys.get(write.key));
    boolean seen = result == null ? world.oracle.mayBeAbsent(write) : write.isCoveredBy(result);
    if (!seen) {
      throw new InvariantViolation(
          Invariant.READ_YOUR_WRITES,
          node
              + " waited for "
              + write
              + " and returns "
              + (result == null ? null : result.revision()));
    }
  }
}
