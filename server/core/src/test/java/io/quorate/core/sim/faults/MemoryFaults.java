package io.quorate.core.sim.faults;

import io.quorate.core.Cores;
import io.quorate.core.leader.Leader;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.SplittableRandom;

/** Takes memory from the snapshots that a leader sends, as a full store does. */
final class MemoryFaults {

  private MemoryFaults() {}

  /** Makes the snapshots scan the store again for a while, or start over. */
  static void shortenTransfers(SimWorld world, SplittableRandom random) {
    SimNode node = world.leader();
    if (node == null) {
      return;
    }
    world.trace(() -> node + " is short of memory");
    if (random.nextInt(8) == 0) {
      node.run(() -> abandonSnapshot(node));
    } else {
      long maxBytes = random.nextLong(1_000);
      node.run(() -> limitSnapshots(node, maxBytes));
      world.timeline.after(
          random.nextLong(20 * Plan.MILLI),
          () -> node.run(() -> limitSnapshots(node, Long.MAX_VALUE)));
    }
  }

  private static void abandonSnapshot(SimNode node) {
    Leader leader = Cores.leaderOrNull(node.node());
    if (leader != null) {
      leader.replicator().abandonLargestSnapshot(node.nowNanos());
    }
  }

  private static void limitSnapshots(SimNode node, long maxBytes) {
    Leader leader = Cores.leaderOrNull(node.node());
    if (leader != null) {
      leader.replicator().limitSnapshots(maxBytes);
    }
  }
}
