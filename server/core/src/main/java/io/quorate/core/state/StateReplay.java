package io.quorate.core.state;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.store.ReceiptTimes;
import io.quorate.core.store.Receipts;
import io.quorate.core.store.Store;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Restores a node's state from what the disk has stored. */
final class StateReplay implements Replay {

  private final NodeState state;

  /** Null if all tombstones and receipts are kept. */
  private final @Nullable LeaderLimits limits;

  /** No tombstones are collected until there are more than this many. */
  private long collectionThreshold;

  /** No receipts are dropped until they take more bytes than this. */
  private long receiptThresholdBytes;

  StateReplay(NodeState state, @Nullable LeaderLimits limits) {
    this.state = state;
    this.limits = limits;
  }

  /** A log written under other limits may have more tombstones than fit into memory at a time. */
  private void dropTombstones() {
    Store store = state.store();
    if (limits != null
        && store.tombstones() > collectionThreshold
        && limits.excessTombstones(store) > 0) {
      state.dropTombstones();
      collectionThreshold = 2 * store.tombstones();
    }
  }

  /**
   * The log does not record when a receipt expires, so it may have many more than the node ever
   * held at one time. Drops those that had expired when the newest one was written.
   */
  private void dropReceipts() {
    Receipts receipts = state.store().receipts();
    if (limits != null
        && receipts.sizeBytes() > Math.max(receiptThresholdBytes, limits.receiptReserveBytes())) {
      new ReceiptTimes(receipts, limits.receiptMillis(), 0).forget(0);
      receiptThresholdBytes = receipts.sizeBytes() + receipts.sizeBytes() / 8;
    }
  }

  @Override
  public void head(StateHead head) {
    state.load(head);
  }

  @Override
  public void checkpointEntry(Mutation mutation) {
    if (mutation.attributes().receiptOnly()) {
      state.store().addReceipt(mutation);
    } else {
      state.store().put(mutation);
      dropTombstones();
    }
  }

  @Override
  public void stored(Mutation mutation) {
    if (!state.incoming().supersedes(mutation.version())) {
      state.apply(mutation);
      dropTombstones();
      dropReceipts();
    }
  }

  @Override
  public void storedBatch(List<Mutation> write) {
    if (!state.incoming().supersedes(write.get(0).version())) {
      state.apply(write);
      dropTombstones();
      dropReceipts();
    }
  }

  @Override
  public void skipped(long version) {
    if (!state.incoming().supersedes(version)) {
      state.skip(version);
    }
  }

  @Override
  public void voted(Leadership leadership) {
    state.recordVote(leadership);
  }

  /** The tombstones are removed at the end of the replay, when all of them are known. */
  @Override
  public void tombstonesCollected(long tombstoneFloor) {
    state.recordTombstoneFloor(tombstoneFloor);
  }

  @Override
  public void installStarted(SnapshotHead head) {
    state.incoming().begin(head);
  }

  @Override
  public void snapshotMutation(Mutation mutation) {
    state.capacity().evictFor(List.of(mutation));
    state.incoming().addMutation(mutation);
  }

  @Override
  public void switchedToInPlace() {
    state.incoming().switchToInPlace();
  }

  @Override
  public void chunkReceived(int number) {
    state.incoming().endChunk(number);
  }

  @Override
  public void installed() {
    state.incoming().complete();
  }

  @Override
  public void entered(EpochState epochState) {
    state.enterEpoch(epochState);
  }

  @Override
  public void membership(Membership membership) {
    state.storeMembership(membership);
  }
}
