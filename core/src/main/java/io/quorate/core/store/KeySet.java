package io.quorate.core.store;

import io.quorate.core.data.Key;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * A set of keys, in the order they were added. It refers to a store's slots instead of copying
 * their keys, so that a set of all keys fits beside a full store. Only the store's owner uses it.
 */
public final class KeySet implements Iterable<Key> {

  private final Set<Slot> slots = new LinkedHashSet<>();

  void add(Slot slot) {
    slots.add(slot);
  }

  public void add(Key key) {
    slots.add(new Slot(key));
  }

  public void remove(Key key) {
    slots.remove(new Slot(key));
  }

  /** Supports {@link Iterator#remove}. */
  @Override
  public Iterator<Key> iterator() {
    Iterator<Slot> remaining = slots.iterator();
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return remaining.hasNext();
      }

      @Override
      public Key next() {
        return remaining.next().key();
      }

      @Override
      public void remove() {
        remaining.remove();
      }
    };
  }
}
