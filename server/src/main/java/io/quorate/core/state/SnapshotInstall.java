package io.quorate.core.state;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.SnapshotChunk;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A snapshot that a node is receiving. It takes effect only when it is complete. Until then, its
 * mutations are staged here, so that no write of several keys is ever held in part.
 *
 * <p>It is installed <em>in place</em>, directly into the store, only if it replaces all that is
 * held, if there is nothing to keep, or if it is too large to stage. Until it is complete, the node
 * then counts as one that has lost its data.
 */
public final class SnapshotInstall {

  /**
   * The node's state when the snapshot began.
   *
   * @param complete whether it held all that it ever acknowledged
   * @param uninitialised whether it had never entered an epoch
   * @param empty whether it held nothing
   */
  record Over(boolean complete, boolean uninitialised, boolean empty) {}

  private final SnapshotHead head;
  private final boolean entering;
  private final Over over;
  private boolean inPlace;

  /** Number of the next chunk. */
  private int nextNumber;

  /** Newest version shown. */
  private long newestShown;

  /** The newest mutation shown of each key, put into the store when the snapshot is complete. */
  private final Map<Key, Mutation> staged = new LinkedHashMap<>();

  /** Mutations shown with a receipt, which is kept when the snapshot is complete. */
  private final List<Mutation> stagedReceipts = new ArrayList<>();

  private long stagedBytes;

  /**
   * For a full snapshot: keys that it decides on and has not shown yet. Those left at its end are
   * dropped, or earlier if there is no room.
   */
  private final Set<Key> unseen = new LinkedHashSet<>();

  private boolean hasDropped;

  private final Set<String> receiptsShown = new HashSet<>();

  /**
   * @param entering whether the data held is of another leadership
   */
  SnapshotInstall(SnapshotHead head, Store store, boolean entering, Over over) {
    this.head = head;
    this.entering = entering;
    this.over = over;
    this.inPlace = head.isFull() && (entering || !over.complete() || over.empty());
    if (head.isFull()) {
      for (var held : store.entries()) {
        if (decidesOn(held.getValue())) {
          unseen.add(held.getKey());
        }
      }
    }
  }

  /** Entries of another leadership, or at or below its version, stay only if it shows them. */
  private boolean decidesOn(Entry held) {
    return entering || held.version() <= head.version();
  }

  /** Whether it drops everything held that it does not show. */
  boolean replacesAll() {
    return entering && head.isFull();
  }

  boolean isInPlace() {
    return inPlace;
  }

  Over over() {
    return over;
  }

  /** Whether the node was initialised and held all that it ever acknowledged when this began. */
  boolean isOverComplete() {
    return over.complete() && !over.uninitialised();
  }

  long newestShown() {
    return newestShown;
  }

  /**
   * Whether it has nothing new for a node that has applied all versions through this one in the
   * same leadership.
   */
  boolean isLate(long appliedVersion) {
    return appliedVersion >= (inPlace ? Math.max(newestShown, head.version()) : head.version());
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

  public boolean awaits(SnapshotChunk chunk) {
    return is(chunk.head()) && chunk.number() == nextNumber;
  }

  public boolean hasTaken(SnapshotChunk chunk) {
    return is(chunk.head()) && chunk.number() < nextNumber;
  }

  void taken(int number) {
    nextNumber = number + 1;
  }

  /** Keeps a mutation until the snapshot is complete; only the newest one of each key. */
  void stage(Mutation mutation) {
    stagedBytes += mutation.sizeBytes();
    if (mutation.attributes().receipt() != null) {
      stagedReceipts.add(mutation);
    }
    if (!mutation.attributes().receiptOnly()) {
      noteShown(mutation);
      staged.merge(mutation.key(), mutation, SnapshotInstall::newer);
    }
  }

  private static Mutation newer(Mutation one, Mutation other) {
    return one.revision().compareTo(other.revision()) > 0 ? one : other;
  }

  long stagedBytes() {
    return stagedBytes;
  }

  /** Puts all staged mutations into the store at once. */
  void putStaged(Store store) {
    store.applyTogether(List.copyOf(staged.values()));
    stagedReceipts.forEach(store.receipts()::add);
    staged.clear();
    stagedReceipts.clear();
  }

  /** Later mutations go directly into the store. {@link #putStaged} must follow. */
  void goInPlace() {
    inPlace = true;
  }

  /**
   * Puts a mutation into the store. A snapshot that replaces everything overwrites entries even if
   * they are newer, because they are of other leaderships. Otherwise newer entries stay.
   */
  void put(Mutation mutation, Store store) {
    Receipt receipt = mutation.attributes().receipt();
    if (receipt != null) {
      receiptsShown.add(receipt.id());
      if (replacesAll()) {
        store.receipts().put(mutation);
      } else {
        store.receipts().add(mutation);
      }
    }
    if (mutation.attributes().receiptOnly()) {
      return;
    }
    noteShown(mutation);
    if (replacesAll()) {
      store.put(mutation);
    } else {
      store.apply(mutation);
    }
  }

  private void noteShown(Mutation mutation) {
    unseen.remove(mutation.key());
    newestShown = Math.max(newestShown, mutation.version());
  }

  /**
   * A mutation was applied while the snapshot arrives. If it is at or below the snapshot's version,
   * the snapshot decides whether it stays.
   */
  void applied(Mutation mutation) {
    boolean decided = mutation.version() <= head.version() && !staged.containsKey(mutation.key());
    if (head.isFull() && decided) {
      unseen.add(mutation.key());
    }
  }

  /** Ids of the receipts that it showed. */
  Set<String> receiptsShown() {
    return receiptsShown;
  }

  /** The snapshot is complete: drops from the store what it did not show. */
  void dropUnseen(Store store) {
    unseen.forEach(key -> drop(key, store));
  }

  private void drop(Key key, Store store) {
    Entry held = store.newest(key);
    if (held != null && decidesOn(held)) {
      store.remove(key, held.epoch(), held.version());
    }
  }

  /** Whether it is installed in place and has begun, so that old entries may be dropped early. */
  boolean mayMakeRoom() {
    return inPlace && nextNumber > 0;
  }

  /**
   * Drops keys not shown yet until the store takes no more than this or no such keys are left. The
   * snapshot brings back those it still shows.
   */
  void makeRoom(Store store, long mostBytes) {
    Iterator<Key> next = unseen.iterator();
    while (store.sizeBytes() > mostBytes && next.hasNext()) {
      drop(next.next(), store);
      next.remove();
      hasDropped = true;
    }
    if (store.sizeBytes() > mostBytes && replacesAll()) {
      store.receipts().retain(receiptsShown);
    }
  }

  /** Whether entries were dropped before its end. */
  boolean hasDropped() {
    return hasDropped;
  }
}
