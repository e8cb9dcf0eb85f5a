package io.quorate.core.store;

import io.quorate.core.data.Key;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A set of keys that fits beside a full store, because it consists of a mark in each of their
 * slots. So a store has one such set at a time, and a marked key leaves the set when it leaves the
 * store. Only the store's owner uses it.
 */
public final class MarkedKeys {
  private final Function<Key, @Nullable Slot> slotOf;

  /** Invariant: every marked slot is still to come. */
  private final Iterator<Slot> remaining;

  /** The keys that were added later. The iterator may have passed their slots. */
  private final Set<Key> added = new LinkedHashSet<>();

  MarkedKeys(Function<Key, @Nullable Slot> slotOf, Iterator<Slot> slots) {
    this.slotOf = slotOf;
    this.remaining = slots;
  }

  /** An empty set that uses no marks. */
  public static MarkedKeys none() {
    return new MarkedKeys(key -> null, Collections.emptyIterator());
  }

  public void add(Key key) {
    unmark(key);
    added.add(key);
  }

  public void remove(Key key) {
    unmark(key);
    if (!added.isEmpty()) { // spares the key's hash
      added.remove(key);
    }
  }

  private void unmark(Key key) {
    Slot slot = slotOf.apply(key);
    if (slot != null) {
      slot.setMarked(false);
    }
  }

  /** Removes a key and returns it; null if the set is empty. */
  public @Nullable Key poll() {
    while (remaining.hasNext()) {
      Slot slot = remaining.next();
      if (slot.isMarked()) {
        return slot.key();
      }
    }
    Iterator<Key> later = added.iterator();
    if (!later.hasNext()) {
      return null;
    }
    Key key = later.next();
    later.remove();
    return key;
  }
}
