package io.quorate.core.state;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.RequestId;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.store.Entry;
import io.quorate.core.store.MarkedKeys;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A snapshot that a node is receiving. The snapshot takes effect only when it is complete. Until
 * then its mutations are staged here, so that the store never holds part of a batch.
 *
 * <p>A snapshot is installed <em>in place</em>, directly into the store, only if it replaces
 * everything, if there is nothing to keep, or if it is too large to stage. Until such an install
 * completes, the node is treated as having lost its data.
 */
public final class SnapshotInstall {

  /**
   * The node's state when the snapshot began.
   *
   * @param intact whether the node had everything that it ever acknowledged
   * @param uninitialised whether the node had never entered an epoch
   * @param empty whether the node held nothing
   */
  record PriorState(boolean intact, boolean uninitialised, boolean empty) {}

  /** The objects of a staged mutation, beyond its {@link Mutation#sizeBytes}. */
  private static final int STAGED_OVERHEAD_BYTES = 100;

  private final SnapshotHead head;
  private final boolean entering;
  private final PriorState priorState;
  private boolean inPlace;

  /** Number of the next chunk. */
  private int nextNumber;

  /** The newest version received. */
  private long newestReceived;

  /**
   * The newest mutation received for each key, put into the store when the snapshot is complete.
   */
  private final Map<Key, Mutation> staged = new LinkedHashMap<>();

  /** The received mutations with a receipt, which is kept when the snapshot is complete. */
  private final List<Mutation> stagedReceipts = new ArrayList<>();

  private long stagedBytes;

  /**
   * For a full snapshot: the stored keys that it covers and has not sent yet. Those that remain are
   * dropped at the end, or evicted earlier if the store is full.
   */
  private final MarkedKeys unseen;

  private boolean hasEvicted;

  private final Set<RequestId> receivedReceiptIds = new HashSet<>();

  /**
   * @param entering whether the stored data belongs to another leadership
   */
  SnapshotInstall(SnapshotHead head, Store store, boolean entering, PriorState priorState) {
    this.head = head;
    this.entering = entering;
    this.priorState = priorState;
    this.inPlace = head.isFull() && (entering || !priorState.intact() || priorState.empty());
    this.unseen = head.isFull() ? store.keysThrough(newestCovered()) : MarkedKeys.none();
  }

  /**
   * Whether the entry survives only if the snapshot contains it: true for entries of another
   * leadership, and for those at or below the snapshot's version.
   */
  private boolean covers(Entry held) {
    return held.version() <= newestCovered();
  }

  private long newestCovered() {
    return entering ? Long.MAX_VALUE : head.version();
  }

  /** Whether every stored entry that the snapshot does not contain is dropped. */
  boolean replacesAll() {
    return entering && head.isFull();
  }

  boolean isInPlace() {
    return inPlace;
  }

  PriorState priorState() {
    return priorState;
  }

  /**
   * Whether the node was initialised and had everything that it acknowledged when the install
   * began.
   */
  boolean wasComplete() {
    return priorState.intact() && !priorState.uninitialised();
  }

  long newestReceived() {
    return newestReceived;
  }

  /**
   * Whether the snapshot has nothing new for a node that has applied all versions through this one
   * in the same leadership.
   */
  boolean isObsolete(long appliedVersion) {
    return appliedVersion >= (inPlace ? Math.max(newestReceived, head.version()) : head.version());
  }

  public SnapshotHead head() {
    return head;
  }

  public int nextNumber() {
    return nextNumber;
  }

  boolean is(SnapshotHead other) {
    return head.leadership().equals(other.leadership()) && head.attempt() == other.attempt();
  }

  public boolean expects(SnapshotChunk chunk) {
    return is(chunk.head()) && chunk.number() == nextNumber;
  }

  public boolean hasReceived(SnapshotChunk chunk) {
    return is(chunk.head()) && chunk.number() < nextNumber;
  }

  void onChunkReceived(int number) {
    nextNumber = number + 1;
  }

  /** Stages a mutation until the snapshot is complete. Only the newest one of each key is kept. */
  void stage(Mutation mutation) {
    stagedBytes += mutation.sizeBytes();
    if (mutation.attributes().receipt() != null) {
      stagedReceipts.add(mutation);
    }
    if (!mutation.attributes().receiptOnly()) {
      markReceived(mutation);
      staged.merge(mutation.key(), mutation, SnapshotInstall::newer);
    }
  }

  private static Mutation newer(Mutation one, Mutation other) {
    return one.revision().compareTo(other.revision()) > 0 ? one : other;
  }

  long stagedBytes() {
    return stagedBytes;
  }

  long stagedHeapBytes() {
    return stagedBytes + (long) STAGED_OVERHEAD_BYTES * (staged.size() + stagedReceipts.size());
  }

  /** Puts all staged mutations into the store at once. */
  void putStaged(Store store) {
    store.applyBatch(List.copyOf(staged.values()));
    stagedReceipts.forEach(store::addReceipt);
    staged.clear();
    stagedReceipts.clear();
  }

  /** Later mutations go directly into the store. {@link #putStaged} must follow. */
  void switchToInPlace() {
    inPlace = true;
  }

  /**
   * Puts a mutation into the store. A snapshot that replaces everything overwrites entries even if
   * they are newer, because they are of other leaderships. Otherwise newer entries stay.
   */
  void put(Mutation mutation, Store store) {
    Receipt receipt = mutation.attributes().receipt();
    if (mutation.attributes().sequence() != null) {
      if (replacesAll()) {
        stagedReceipts.add(mutation); // until the slots of the replaced state are cleared
      } else {
        store.clientSlots().add(mutation);
      }
    } else if (receipt != null) {
      receivedReceiptIds.add(receipt.id());
      if (replacesAll()) {
        store.receipts().put(mutation);
      } else {
        store.receipts().add(mutation);
      }
    }
    if (mutation.attributes().receiptOnly()) {
      return;
    }
    markReceived(mutation);
    if (replacesAll()) {
      store.put(mutation);
    } else {
      store.apply(mutation);
    }
  }

  private void markReceived(Mutation mutation) {
    unseen.remove(mutation.key());
    newestReceived = Math.max(newestReceived, mutation.version());
  }

  /**
   * A mutation was applied while the snapshot arrives. If it is at or below the snapshot's version,
   * the snapshot decides whether it stays.
   */
  void applied(Mutation mutation) {
    boolean covered = mutation.version() <= head.version() && !staged.containsKey(mutation.key());
    if (head.isFull() && covered) {
      unseen.add(mutation.key());
    }
  }

  /** The ids of the receipts in the snapshot. */
  Set<RequestId> receivedReceiptIds() {
    return receivedReceiptIds;
  }

  /** Drops the keys that the completed snapshot did not contain. */
  void dropUnseen(Store store) {
    for (Key key = unseen.poll(); key != null; key = unseen.poll()) {
      drop(key, store);
    }
  }

  private void drop(Key key, Store store) {
    Entry held = store.newest(key);
    if (held != null && covers(held)) {
      store.remove(key, held.epoch(), held.version());
    }
  }

  /** Whether an in-place install is past its first chunk, so that old entries may be evicted. */
  boolean mayEvict() {
    return inPlace && nextNumber > 0;
  }

  /**
   * Evicts keys that the snapshot has not sent yet, until the store is within this size or no such
   * key is left. The snapshot restores those that it contains.
   */
  void evict(Store store, long maxBytes) {
    while (store.sizeBytes() > maxBytes) {
      Key key = unseen.poll();
      if (key == null) {
        break;
      }
      drop(key, store);
      hasEvicted = true;
    }
    if (store.sizeBytes() > maxBytes && replacesAll()) {
      store.receipts().retain(receivedReceiptIds);
    }
  }

  /** This install takes the place of one that has evicted entries. */
  void markEvicted() {
    hasEvicted = true;
  }

  /** Whether entries were evicted before the install completed. */
  boolean hasEvicted() {
    return hasEvicted;
  }
}
