package io.quorate.core.sim.checks;

import io.quorate.core.Cores;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.leader.Leader;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimLink;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.RequestBudget.Account;
import io.quorate.core.store.Store;
import io.quorate.core.view.FollowerView;
import io.quorate.core.view.WriteView;
import java.util.List;
import java.util.Objects;

/** Checks that what a node retains for clients and followers stays within its limits. */
public final class LimitCheck {

  private LimitCheck() {}

  public static void check(SimWorld world, SimNode node, List<SimLink> links) {
    Leader leader = Cores.leaderOrNull(node.node());
    if (leader == null) {
      return;
    }
    if (node.node().state().incoming().isInProgress()) {
      throw new InvariantViolation(Invariant.LIMITS, node + " leads, and waits for a snapshot");
    }
    for (FollowerView view : leader.followers().views(node.nowNanos())) {
      if (view.inFlight() < 0
          || view.inFlight() >= world.plan.limits().windowVersions() + Plan.MAX_BATCH_KEYS) {
        throw new InvariantViolation(Invariant.LIMITS, "in flight: " + view.inFlight());
      }
    }
    links.forEach(SimLink::checkFollower);
    checkBacklog(world, leader);
  }

  /**
   * Checks a leader that has just kept the receipt of an opaque key. The write's entries may take
   * the last free bytes of the store, and its receipt then comes on top.
   */
  static void receiptKept(SimWorld world, SimNode leader) {
    LeaderLimits limits = world.plan.limits();
    RetainedBytes retained = RetainedBytes.of(leader.node().store());
    long slack = Math.max(limits.receiptReserveBytes(), RetainedBytes.MAX_RECEIPT);
    if (retained.total() > limits.storeBytes() + slack
        && retained.receipts() > limits.receiptReserveBytes()) {
      throw new InvariantViolation(Invariant.LIMITS, leader + " retains " + retained);
    }
  }

  /**
   * Checks that a node has not revived many more expired receipts from its log than its reserve.
   */
  public static void recovered(SimWorld world, Store store) {
    LeaderLimits limits = world.plan.limits();
    List<Mutation> receipts = store.receipts().all();
    long expiredBytes = 0;
    for (Mutation kept : receipts) {
      Mutation newest = receipts.get(receipts.size() - 1);
      boolean expired =
          kept.epoch() == newest.epoch()
              && appendedMillis(kept) + limits.receiptMillis() <= appendedMillis(newest);
      expiredBytes += expired ? RetainedBytes.ofReceipt(kept) : 0;
    }
    if (expiredBytes
        > limits.storeBytes() + 2 * limits.receiptReserveBytes() + RetainedBytes.MAX_RECEIPT) {
      throw new InvariantViolation(Invariant.LIMITS, expiredBytes + " bytes of expired receipts");
    }
  }

  private static long appendedMillis(Mutation kept) {
    return Objects.requireNonNull(kept.attributes().receipt()).appendedMillis();
  }

  /** Whether the store may be too full for another receipt. */
  static boolean lacksSpaceForReceipt(SimWorld world, SimNode leader) {
    LeaderLimits limits = world.plan.limits();
    RetainedBytes retained = RetainedBytes.of(leader.node().store());
    long reserve = limits.receiptReserveBytes() - RetainedBytes.MAX_RECEIPT;
    return retained.total() > limits.storeBytes() + reserve && retained.receipts() > reserve;
  }

  /** In a converged cluster, only reads and the leader's responses to absent clients take heap. */
  public static void checkBudgetReturned(SimNode node) {
    for (Account account : Account.values()) {
      boolean mayBeUsed =
          account == Account.READS || (account == Account.RESPONSES && node.isServing());
      long used = node.node().budget().used(account);
      if (used < 0 || (used > 0 && !mayBeUsed)) {
        throw new InvariantViolation(Invariant.LIMITS, node + " has " + used + " bytes " + account);
      }
    }
  }

  /**
   * Confirmed writes that a leader still knows are in the backlog. The newest one is kept whatever
   * its size.
   */
  private static void checkBacklog(SimWorld world, Leader leader) {
    long bytes = 0;
    long last = leader.lastVersion();
    for (long version = last - 1; version > 0; version--) {
      WriteView write = leader.findWrite(new Revision(leader.leadership().epoch(), version));
      if (write == null) {
        break;
      }
      bytes += write.confirmed() ? write.mutation().sizeBytes() : 0;
    }
    if (bytes > world.plan.limits().backlogBytes()) {
      throw new InvariantViolation(Invariant.LIMITS, "backlog of " + bytes + " bytes");
    }
  }

  /**
   * Records that the tombstone limit took effect if the floor is above a follower's applied
   * version.
   */
  public static void observeTombstoneFloor(SimWorld world, SimNode node, long floor) {
    for (SimNode other : world.nodes) {
      if (other != node && other.isRunning() && floor > other.node().state().appliedVersion()) {
        world.events.record(SimEvent.TOMBSTONE_DROPPED_EARLY);
        return;
      }
    }
  }
}
