package io.quorate.core.sim.checks;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.message.Pull;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.clients.WatchClient;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Checks that every write sent to a watch had its quorum or was inherited by a serving leadership,
 * that such a write is never lost, and that the watch misses none.
 */
public final class WatchCheck {

  private final SimWorld world;
  private final List<WatchClient> watches = new ArrayList<>();

  public WatchCheck(SimWorld world) {
    this.world = world;
    SplittableRandom random = world.randomFor("watches");
    int all = random.nextInt(1, 4);
    for (int i = 0; i < all; i++) {
      watches.add(new WatchClient(world, random, this, -1));
    }
    watches.add(new WatchClient(world, random, this, random.nextInt(world.plan.keys())));
  }

  /** A watch that has not seen every write of this leadership; null if all have. */
  public @Nullable WatchClient behind(Ledger ledger) {
    for (WatchClient watch : watches) {
      if (!watch.hasReached(ledger)) {
        return watch;
      }
    }
    return null;
  }

  /**
   * Checks that a node cannot continue a watch. The promise of watches allows that only if the
   * writes since then exceed the history, or if the node's process never had them.
   */
  public static void lost(SimNode node, Revision after) {
    Revision beginning = node.node().state().history().beginning();
    if (beginning.version() > node.monitor().missedThrough && !exceedHistory(node.world(), after)) {
      throw new InvariantViolation(
          Invariant.WATCH_RESUMES,
          node + " has lost the writes from " + after + " to " + beginning);
    }
  }

  /** Few watches are at the right position, so each new leader is checked as if one were. */
  static void onElected(Ledger ledger) {
    SimNode leader = ledger.leader;
    if (ledger.partialBatchesBelowEpoch() == ledger.leadership.epoch()) {
      // The state came from a part of a snapshot. "A node that cannot continue says so".
      leader.monitor().missedThrough = Math.max(leader.monitor().missedThrough, ledger.base);
    }
    Revision beginning = leader.node().state().history().beginning();
    // A watch stands between two batches, and a history drops a batch that is ahead as a whole.
    ClientWrite dropped = ledger.inHistory(beginning.version());
    long first = dropped == null ? beginning.version() : dropped.batch.get(0).revision.version();
    lost(leader, new Revision(beginning.epoch(), first - 1));
  }

  /** Records what a candidate has missed, if its voter could not have sent single writes. */
  public static void onPulled(
      SimNode candidate, @Nullable NodeMonitor voter, Pull request, SnapshotChunk chunk) {
    SimWorld world = candidate.world();
    SnapshotHead head = chunk.head();
    boolean beyondGap =
        chunk.mutations().stream().anyMatch(each -> each.version() > head.version());
    if (head.everyWrite() && beyondGap) {
      world.events.record(SimEvent.PULLED_BEYOND_GAP);
    }
    boolean forced =
        world.oracle.elections.ballot(candidate, request.leadership()).isWithoutQuorum();
    NodeMonitor receiver = candidate.monitor();
    if (forced
        || voter == null
        || (!head.everyWrite() && lacks(world, voter, head, head.version()))) {
      receiver.onKeysReceived(chunk);
    } else if (!head.everyWrite()
        && (!sharesEpoch(candidate, head) || lacks(world, voter, head, request.since()))) {
      receiver.missedThrough = Math.max(receiver.missedThrough, head.version());
    }
  }

  /** Single writes are of use only to a candidate that has a complete state of the same epoch. */
  private static boolean sharesEpoch(SimNode candidate, SnapshotHead head) {
    NodeState state = candidate.node().state();
    return candidate.monitor().installs.mustBeIntact(state)
        && state.epochState().leadership().equals(head.epochState().leadership());
  }

  /** Whether the voter may lack single writes above this version. */
  private static boolean lacks(SimWorld world, NodeMonitor voter, SnapshotHead head, long version) {
    return voter.missedThrough > version
        || exceedHistory(world, new Revision(head.leadership().epoch(), version));
  }

  /**
   * A history keeps its newest write in order, even at the expense of later ones that are ahead.
   */
  private static boolean exceedHistory(SimWorld world, Revision after) {
    Collection<Ledger> ledgers = world.oracle.ledgers();
    long keptBytes = ledgers.stream().mapToLong(Ledger::largestWriteBytes).max().orElse(0);
    long newerBytes = ledgers.stream().mapToLong(ledger -> ledger.bytesAfter(after)).sum();
    return keptBytes + newerBytes > world.plan.limits().backlogBytes();
  }

  /** Checks a write that a node in the given leadership sends to a watch. */
  public void received(String where, Leadership entered, Mutation event, Revision after) {
    List<ClientWrite> matching = writes(event);
    if (matching.isEmpty() || event.revision().compareTo(after) <= 0) {
      throw new InvariantViolation(Invariant.WATCHED, where + ": " + event);
    }
    if (matching.stream().noneMatch(this::isConfirmed)) {
      throw new InvariantViolation(Invariant.WATCHED, where + ": not confirmed: " + matching);
    }
    if (world.plan.durable()) {
      requireInLaterEpochs(matching.get(0), world.oracle.ledger(entered));
    }
  }

  /** Checks that an event is announced as continued only within a batch. */
  public void continued(Mutation event) {
    if (writes(event).stream().allMatch(write -> write.listed || write == write.last())) {
      throw new InvariantViolation(Invariant.WATCHED, event + " is continued, but ends its write");
    }
  }

  /** No leadership of its branch after that of the sending node may lose the write. */
  private void requireInLaterEpochs(ClientWrite write, @Nullable Ledger by) {
    if (write.isPromised() && by != null && by.sharesBranchWith(write.ledger)) {
      world.oracle.requireInLaterEpochs(write, by);
    }
  }

  private boolean isConfirmed(ClientWrite write) {
    if (world.oracle.mayBeVisible(write)) {
      return true;
    }
    if (inheritedBy(write) == null) {
      return false;
    }
    world.events.record(SimEvent.WATCHED_INHERITED);
    return true;
  }

  /** Without disks, an epoch may have two leaderships after all nodes were restarted. */
  private List<ClientWrite> writes(Mutation event) {
    List<ClientWrite> matching = new ArrayList<>();
    for (Ledger ledger : world.oracle.ledgers()) {
      if (ledger.leadership.epoch() == event.epoch()
          && event.version() > ledger.base
          && event.version() <= ledger.appended()) {
        ClientWrite write = ledger.get(event.version());
        if (world.oracle.keys.get(write.key).equals(event.key())
            && Arrays.equals(write.value, event.value())
            && write.isExpiry == event.attributes().expiry()) {
          matching.add(write);
        }
      }
    }
    return matching;
  }

  private @Nullable Ledger inheritedBy(ClientWrite write) {
    for (Ledger later : world.oracle.ledgers()) {
      if (later.served && later.leadership.epoch() > write.revision.epoch()) {
        Entry inherited = later.inherited(write.key);
        if (inherited == null ? world.oracle.mayBeAbsent(write) : write.isCoveredBy(inherited)) {
          return later;
        }
      }
    }
    return null;
  }

  /**
   * Finds a write between these revisions that no watch may miss: a confirmed write that cannot
   * have been lost or, while there is no later leadership, any write, because events arrive in
   * order.
   *
   * @param only the index of the watched key; all keys if negative
   */
  public @Nullable ClientWrite missedBetween(Revision after, Revision next, int only) {
    if (world.oracle.hasDuplicateEpochs()) {
      return null;
    }
    boolean later =
        world.oracle.ledgers().stream().anyMatch(each -> each.leadership.epoch() > next.epoch());
    for (Ledger ledger : world.oracle.ledgers()) {
      long epoch = ledger.leadership.epoch();
      if (epoch < after.epoch() || epoch > next.epoch()) {
        continue;
      }
      long first = epoch == after.epoch() ? Math.max(after.version(), ledger.base) : ledger.base;
      long end =
          epoch == next.epoch()
              ? Math.min(next.version() - 1, ledger.appended())
              : ledger.appended();
      for (long version = first + 1; version <= end; version++) {
        ClientWrite write = ledger.get(version);
        boolean due = (epoch == next.epoch() && !later) || isSafe(ledger, write);
        boolean watched = only < 0 ? write.key < world.plan.keys() : write.key == only;
        if (watched && due) {
          return write;
        }
      }
    }
    return null;
  }

  private boolean isSafe(Ledger ledger, ClientWrite write) {
    return world.plan.durable()
        && !ledger.hasRival()
        && write.required > 0
        && (write.last().reportedConfirmed || write.revision.version() <= ledger.confirmedThrough);
  }
}
