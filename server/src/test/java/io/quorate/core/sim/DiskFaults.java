package io.quorate.core.sim;

import io.quorate.core.data.Membership;
import java.util.SplittableRandom;

/** Injects disk faults, and wipes disks as an operator would. */
final class DiskFaults {

  private final SimWorld world;

  DiskFaults(SimWorld world) {
    this.world = world;
  }

  void end() {
    for (SimNode node : world.nodes) {
      SimDisk disk = node.disk();
      if (disk != null) {
        disk.mend();
      }
    }
  }

  void copy(SimNode node) {
    SimDisk disk = node.disk();
    if (disk != null) {
      node.run(() -> disk.beginCopy(node.node().state()));
    }
  }

  void failForce(SimNode node) {
    SimDisk disk = node.disk();
    if (disk != null && node.isRunning()) {
      disk.failNext();
    }
  }

  void fill(SimNode node, SplittableRandom random) {
    SimDisk disk = node.disk();
    if (disk != null) {
      world.tally.note(Happening.DISK_FULL);
      world.trace(() -> node + "'s disk is full");
      disk.setRoomBytes(random.nextLong(120));
      world.timeline.after(
          random.nextLong(150 * Plan.MILLI), () -> disk.setRoomBytes(Long.MAX_VALUE));
    }
  }

  /**
   * The node crashes, finds its disk corrupt when it restarts, and an operator empties the disk.
   */
  void rot(SimNode node, SplittableRandom random) {
    if (world.plan.wipes() && wipe(node)) {
      world.tally.note(Happening.ROTTEN);
      world.timeline.after(random.nextLong(100 * Plan.MILLI), node::start);
    }
  }

  /** Wipes the node unless it is the last one of the cluster that holds any data. */
  boolean wipe(SimNode node) {
    Membership members = world.members();
    for (SimNode other : world.nodes) {
      NodeWatch monitor = other.watchOrNull();
      if (other != node
          && other.isIn(members, members.config().incoming() & members.config().outgoing())
          && monitor != null
          && !monitor.kept().isUninitialised()) {
        node.wipe();
        return true;
      }
    }
    return false;
  }

  void crashAll() {
    world.tally.note(Happening.ALL_CRASHED);
    world.nodes.forEach(SimNode::crashAndReturn);
  }
}
