package io.quorate.core.store;

import io.quorate.core.data.Key;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.NoSuchElementException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A set of keys that fits beside a full store. It refers to the store's slots from one array with
 * linear probing, where a hash set would take 48 bytes for each key. Only the store's owner uses
 * it.
 */
public final class KeySet implements Iterable<Key> {

  /** One and a half references. */
  static final long BYTES_PER_KEY = 6;

  /** A key is at most this far from its place, so that colliding keys cause no long searches. */
  private static final int MAX_PROBES = 16;

  /** Spreads similar hash codes: 2^32 divided by the golden ratio. */
  private static final int SPREAD = 0x9E3779B9;

  private static final int ABSENT = -1;

  private final @Nullable Slot[] table;

  /** The keys that are not in the table, because their places were taken or they came later. */
  private final Set<Slot> others = new LinkedHashSet<>();

  /** Invariant: the table is empty below this index. */
  private int firstUsed;

  /**
   * @param slots how many of the store's slots are added
   */
  public KeySet(long slots) {
    this.table = new Slot[Math.toIntExact(slots + slots / 2)];
  }

  /** Adds a slot whose key is not in the set. Call it before any other method. */
  void add(Slot slot) {
    int home = homeOf(slot);
    for (int index = home; index < endOfProbes(home); index++) {
      if (table[index] == null) {
        table[index] = slot;
        return;
      }
    }
    others.add(slot);
  }

  public void add(Key key) {
    Slot wanted = new Slot(key);
    if (indexOf(wanted) == ABSENT) {
      others.add(wanted);
    }
  }

  public void remove(Key key) {
    Slot wanted = new Slot(key);
    int index = indexOf(wanted);
    if (index == ABSENT) {
      others.remove(wanted);
    } else {
      table[index] = null;
    }
  }

  /** An empty place does not end the search, because a removed key may have had it. */
  private int indexOf(Slot wanted) {
    int home = homeOf(wanted);
    for (int index = home; index < endOfProbes(home); index++) {
      if (wanted.equals(table[index])) {
        return index;
      }
    }
    return ABSENT;
  }

  private int homeOf(Slot slot) {
    return (int)
        ((Integer.toUnsignedLong(slot.hashCode() * SPREAD) * table.length) >>> Integer.SIZE);
  }

  private int endOfProbes(int home) {
    return Math.min(home + MAX_PROBES, table.length);
  }

  private int nextUsed(int from) {
    int index = from;
    while (index < table.length && table[index] == null) {
      index++;
    }
    return index;
  }

  /** Supports {@link Iterator#remove}. */
  @Override
  public Iterator<Key> iterator() {
    firstUsed = nextUsed(firstUsed);
    return new Keys();
  }

  /** Returns the keys of the table, and then the others. */
  private final class Keys implements Iterator<Key> {

    private final Iterator<Slot> remainingOthers = others.iterator();
    private int nextIndex = firstUsed;

    /** The place of the latest key; {@link #ABSENT} if that is one of the others. */
    private int latestIndex = ABSENT;

    @Override
    public boolean hasNext() {
      return nextIndex < table.length || remainingOthers.hasNext();
    }

    @Override
    public Key next() {
      if (nextIndex == table.length) {
        latestIndex = ABSENT;
        return remainingOthers.next().key();
      }
      Slot slot = table[nextIndex];
      if (slot == null) {
        throw new NoSuchElementException("the key was removed during the iteration");
      }
      latestIndex = nextIndex;
      nextIndex = nextUsed(nextIndex + 1);
      return slot.key();
    }

    @Override
    public void remove() {
      if (latestIndex == ABSENT) {
        remainingOthers.remove();
      } else {
        table[latestIndex] = null;
      }
    }
  }
}
