package io.quorate.core.sim.faults;

import io.quorate.core.data.Membership;
import io.quorate.core.sim.checks.NodeMonitor;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimDisk;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import java.util.SplittableRandom;

/** Injects disk faults, and wipes disks as an operator would. */
final class DiskFaults {

  private final SimWorld world;
  private boolean repaired;

  /**
   * Until {@link #repairAll}, logs are busy now and then in half of the runs with disks, and disks
   * are slow for a while in one of six.
   */
  DiskFaults(SimWorld world) {
    this.world = world;
    SplittableRandom random = world.randomFor("busy log");
    if (world.plan.durable() && random.nextBoolean()) {
      scheduleBusyLog(random);
    }
    SplittableRandom slowness = world.randomFor("slow disk");
    if (world.plan.durable() && world.hasFeature(slowness, 6)) {
      scheduleSlowDisk(slowness);
    }
  }

  private void scheduleSlowDisk(SplittableRandom random) {
    world.timeline.after(
        random.nextLong(1, 300 * Plan.MILLI),
        () -> {
          if (!repaired) {
            SimNode leader = world.leader();
            slowDown(
                leader != null && random.nextBoolean() ? leader : world.anyNode(random), random);
            scheduleSlowDisk(random);
          }
        });
  }

  void slowDown(SimNode node, SplittableRandom random) {
    SimDisk disk = node.disk();
    if (disk != null) {
      world.trace(() -> node + "'s disk is slow");
      disk.slowDown(random.nextLong(10 * Plan.MILLI, 100 * Plan.MILLI), random.nextInt(1, 3));
      world.timeline.after(
          random.nextLong(400 * Plan.MILLI),
          () -> {
            if (!repaired) {
              disk.slowDown(0, 1);
            }
          });
    }
  }

  private void scheduleBusyLog(SplittableRandom random) {
    world.timeline.after(
        random.nextLong(1, 60 * Plan.MILLI),
        () -> {
          if (!repaired) {
            makeBusy(world.anyNode(random), random);
            scheduleBusyLog(random);
          }
        });
  }

  private void makeBusy(SimNode node, SplittableRandom random) {
    SimDisk disk = node.disk();
    if (disk != null) {
      world.events.record(SimEvent.LOG_BUSY);
      world.trace(() -> node + "'s log is busy");
      disk.beBusy(
          random.nextBoolean() ? 0 : random.nextLong(300),
          random.nextLong(2 * Plan.MILLI, 50 * Plan.MILLI));
    }
  }

  void repairAll() {
    repaired = true;
    for (SimNode node : world.nodes) {
      SimDisk disk = node.disk();
      if (disk != null) {
        disk.repair();
      }
    }
  }

  void checkpoint(SimNode node) {
    SimDisk disk = node.disk();
    if (disk != null) {
      node.run(() -> node.node().state().incoming().startOver());
      node.run(() -> disk.beginCheckpoint(node.node().state()));
    }
  }

  void failFsync(SimNode node) {
    SimDisk disk = node.disk();
    if (disk != null && node.isRunning()) {
      disk.failNextFsync();
    }
  }

  void fill(SimNode node, SplittableRandom random) {
    SimDisk disk = node.disk();
    if (disk != null) {
      world.events.record(SimEvent.DISK_FULL);
      world.trace(() -> node + "'s disk is full");
      disk.setFreeBytes(random.nextLong(120));
      world.timeline.after(
          random.nextLong(150 * Plan.MILLI), () -> disk.setFreeBytes(Long.MAX_VALUE));
    }
  }

  /**
   * The node crashes, finds its disk corrupt when it restarts, and an operator empties the disk.
   */
  void corrupt(SimNode node, SplittableRandom random) {
    if (world.plan.wipes() && wipe(node)) {
      world.events.record(SimEvent.DISK_CORRUPTED);
      world.timeline.after(random.nextLong(100 * Plan.MILLI), node::start);
    }
  }

  /**
   * Wipes the node unless it is the last of the cluster's original nodes that holds any data. Once
   * all of those are empty, they cannot tell their cluster from a new one.
   */
  boolean wipe(SimNode node) {
    Membership members = world.members();
    for (SimNode other : world.nodes) {
      NodeMonitor monitor = other.monitorOrNull();
      if (other != node
          && other.index <= world.plan.followers()
          && other.isIn(members, members.config().incoming() & members.config().outgoing())
          && monitor != null
          && !monitor.durableState().isUninitialised()) {
        node.wipe();
        return true;
      }
    }
    return false;
  }

  void crashAll() {
    world.events.record(SimEvent.ALL_CRASHED);
    world.nodes.forEach(SimNode::crashAndRestart);
  }
}
