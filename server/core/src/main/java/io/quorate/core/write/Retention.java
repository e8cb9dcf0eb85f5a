package io.quorate.core.write;

import io.quorate.core.data.Mutation;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import io.quorate.core.store.ReceiptTimes;
import io.quorate.core.store.Store;
import java.util.function.LongPredicate;

/** Decides how long a leader keeps tombstones and receipts. */
final class Retention {

  /** The maximum number of tombstones that one call drops early. */
  private static final int MAX_DROPPED_PER_CALL = 2_000;

  private final NodeState state;
  private final Store store;
  private final AppendedWrites writes;
  private final LeaderLimits limits;
  private final ReceiptTimes receiptTimes;

  /**
   * Tombstones at or below this version are gone here, and followers may remove them. Never
   * decreases.
   */
  private long tombstoneFloor;

  /**
   * @param timeMillis the current cluster time
   */
  Retention(AppendedWrites writes, LeaderLimits limits, long timeMillis) {
    this.state = writes.state();
    this.store = writes.store();
    this.writes = writes;
    this.limits = limits;
    this.tombstoneFloor = state.tombstoneFloor();
    this.receiptTimes = new ReceiptTimes(store.receipts(), limits.receiptMillis(), timeMillis);
  }

  /**
   * Collects tombstones that every follower has acknowledged, unless an older write still waits for
   * this node's disk. Above the limits, also collects the oldest others: a follower that lacks them
   * gets the delete from the backlog, or a snapshot.
   *
   * @param acknowledgedByAll all followers have acknowledged all versions through this one
   * @param neededBySnapshot whether a snapshot in progress needs the tombstone with a given version
   */
  void collectTombstones(long acknowledgedByAll, LongPredicate neededBySnapshot) {
    tombstoneFloor =
        Math.max(tombstoneFloor, Math.min(acknowledgedByAll, writes.confirmedVersion()));
    Entry.Tombstone oldest = store.tombstoneList().oldest();
    long excess = Math.min(limits.excessTombstones(store), MAX_DROPPED_PER_CALL);
    while (oldest != null
        && excess > 0
        && mayDrop(oldest)
        && !neededBySnapshot.test(oldest.version())) {
      tombstoneFloor = Math.max(tombstoneFloor, oldest.version());
      oldest = oldest.newer;
      excess--;
    }
    state.allowCollection(tombstoneFloor);
    state.collectTombstones();
  }

  /**
   * A tombstone must stay while its delete, or an older write of its key, is pending. That write,
   * once confirmed, would find no newer confirmed entry and resurrect the key.
   */
  private boolean mayDrop(Entry.Tombstone delete) {
    return writes.pending().covering(delete.version()) == null
        && !writes.pending().hasOlder(delete.key(), delete.version());
  }

  /** Removes expired receipts. */
  void forgetReceipts(long timeMillis) {
    receiptTimes.forget(timeMillis);
  }

  /** Receipts at or below this version have expired. Never decreases. */
  long receiptFloor() {
    Mutation oldest = store.receipts().oldest();
    return oldest == null ? writes.lastVersion() : oldest.version() - 1;
  }

  long tombstoneFloor() {
    return tombstoneFloor;
  }
}
