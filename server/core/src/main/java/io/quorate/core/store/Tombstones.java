package io.quorate.core.store;

import io.quorate.core.data.Mutation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tombstones of a store, as an intrusive linked list in the order they were applied. They are
 * collected once no late put can resurrect their keys. Only the store's owner uses the list.
 */
public final class Tombstones {

  private Entry.@Nullable Tombstone oldest;
  private Entry.@Nullable Tombstone newest;
  private int size;

  /** The store now holds {@code now} in this slot instead of {@code before}. */
  void replaced(Slot slot, @Nullable Entry before, @Nullable Entry now) {
    if (before instanceof Entry.Tombstone gone) {
      remove(gone);
    }
    if (now instanceof Entry.Tombstone delete) {
      delete.slot = slot;
      add(delete);
    }
  }

  private void add(Entry.Tombstone delete) {
    Entry.Tombstone before = newest;
    delete.older = before;
    if (before == null) {
      oldest = delete;
    } else {
      before.newer = delete;
    }
    newest = delete;
    size++;
  }

  private void remove(Entry.Tombstone gone) {
    Entry.Tombstone before = gone.older;
    Entry.Tombstone after = gone.newer;
    if (before == null) {
      oldest = after;
    } else {
      before.newer = after;
    }
    if (after == null) {
      newest = before;
    } else {
      after.older = before;
    }
    gone.older = null;
    gone.newer = null;
    size--;
  }

  /** Sorts the tombstones by epoch and version. */
  public void sort() {
    List<Entry.Tombstone> all = new ArrayList<>(size);
    for (Entry.Tombstone each = oldest; each != null; each = each.newer) {
      all.add(each);
    }
    all.sort(Comparator.comparingLong(Entry::epoch).thenComparingLong(Entry::version));
    oldest = null;
    newest = null;
    size = 0;
    for (Entry.Tombstone each : all) {
      each.newer = null;
      add(each);
    }
  }

  /** Copies the tombstones above this version. Walks the whole list. */
  public List<Mutation> above(long version) {
    List<Mutation> found = new ArrayList<>();
    for (Entry.Tombstone each = oldest; each != null; each = each.newer) {
      if (each.version() > version) {
        found.add(each.toMutation(each.key()));
      }
    }
    return found;
  }

  int size() {
    return size;
  }

  /**
   * Removes tombstones at or below {@code floor} from the store, from the head of the list. A
   * tombstone above the floor blocks those after it until the floor passes it.
   *
   * @param epoch the floor's epoch; tombstones of a later epoch stay
   * @param max the maximum number to remove
   * @return how many were removed
   */
  public int collectThrough(long floor, long epoch, int max, Store store) {
    int collected = 0;
    for (Entry.Tombstone next = oldest;
        next != null && next.version() <= floor && next.epoch() <= epoch && collected < max;
        next = oldest) {
      store.markDropped(epoch, next.version());
      store.remove(next.key(), next.epoch(), next.version());
      collected++;
    }
    return collected;
  }

  /** The first tombstone in the list, or null if there is none. */
  public Entry.@Nullable Tombstone oldest() {
    return oldest;
  }
}
