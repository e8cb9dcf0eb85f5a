package io.quorate.core.sim;

import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.core.state.Reached;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Checks read-your-writes. A client reads the key of its confirmed write at any node, which waits
 * for that revision and must then return the write or something newer.
 */
final class OwnReads {

  private static final int MAX_REMEMBERED = 16;

  private final SimWorld world;
  private final SplittableRandom random;
  private final List<ClientWrite> confirmed = new ArrayList<>();

  OwnReads(SimWorld world) {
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
  void read(SimNode node) {
    if (confirmed.isEmpty() || !node.isRunning()) {
      return;
    }
    ClientWrite write = confirmed.get(random.nextInt(confirmed.size()));
    node.node()
        .awaitVersion(
            write.token,
            node.nowNanos() + 50 * Plan.MILLI,
            reached -> check(node, write, reached),
            node.nowNanos());
  }

  private void check(SimNode node, ClientWrite write, Reached reached) {
    boolean readable = node.serves() || (node.node().leader() == null && node.node().isCaughtUp());
    if (reached != Reached.YES || !readable || node.node().state().epochState().unclean()) {
      world.tally.note(Happening.OWN_READ_REFUSED);
      return;
    }
    world.tally.note(Happening.OWN_READ);
    @Nullable Entry result =
        node.node().leader() != null
            ? node.leader().store().confirmed(world.oracle.keys.get(write.key))
            : node.node().store().newest(world.oracle.keys.get(write.key));
    boolean seen = result == null ? world.oracle.mayBeAbsent(write) : write.isIn(result);
    if (!seen) {
      throw new PromiseBroken(
          Promise.OWN_WRITES,
          node + " waited for " + write + " and returns " + (result == null ? null : result.revision()));
    }
  }
}
