package io.quorate.core.store;

import io.quorate.core.data.Key;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The slots of a store in the byte order of their keys, as a B+ tree of {@link IndexNode}s. One
 * owner changes the index; any thread may walk it, and holds the lock only to copy one leaf.
 */
final class KeyIndex {
  /**
   * The heap of a key: four bytes in the table, and eight in a leaf. Keys in random order fill the
   * leaves to about 70 %. Half-full leaves take about five bytes more for each key. They are left
   * by keys in descending order, and by ascending ones that are not the last of the index.
   */
  static final long BYTES_PER_KEY = 17;

  private static final byte[] BEFORE_ALL = {};

  private final SlotTable table = new SlotTable();
  private IndexNode root = new IndexLeaf(table, BEFORE_ALL);

  /** Adds a slot, whose key must be absent. */
  synchronized void add(Slot slot) {
    byte[] key = slot.key().bytes();
    if (root.isFull()) {
      root = IndexBranch.above(root);
    }
    IndexNode node = root;
    while (node instanceof IndexBranch branch) {
      node = branch.admit(key);
    }
    ((IndexLeaf) node).add(key, table.add(slot));
  }

  /** Removes a slot, which must be present. */
  synchronized void remove(Slot slot) {
    int number = root.remove(slot.key().bytes());
    while (root instanceof IndexBranch branch && branch.size() == 1) {
      root = branch.child(0);
    }
    int last = table.size() - 1;
    if (number != last) {
      leafOf(table.get(last).key().bytes()).renumber(last, number);
    }
    table.remove(number);
  }

  private IndexLeaf leafOf(byte[] key) {
    IndexNode node = root;
    while (node instanceof IndexBranch branch) {
      node = branch.childOf(key);
    }
    return (IndexLeaf) node;
  }

  /**
   * Reads the slots in order: once each that stays in the index, and perhaps others.
   *
   * <p>A slow reader would never end if it followed keys that are added ahead of it. A slot's
   * number never rises, so the iterator leaves out the numbers that are not in use yet.
   */
  synchronized <T> Iterator<T> iterator(Function<Slot, T> read) {
    return new Ascending<>(BEFORE_ALL, table.size(), read);
  }

  /**
   * Visits keys in order: each one that is in the index throughout, and perhaps others.
   *
   * @param from the lower bound, which need not be a key of the index
   * @param visitor returns whether to continue
   */
  void walk(Key from, Predicate<Key> visitor) {
    Iterator<Key> keys = new Ascending<>(from.bytes(), Integer.MAX_VALUE, Slot::key);
    while (keys.hasNext()) {
      if (!visitor.test(keys.next())) {
        return;
      }
    }
  }

  /** As {@link #walk}, in descending order from an exclusive upper bound. */
  void walkDown(Key below, Predicate<Key> visitor) {
    Queue<Slot> slots = new ArrayDeque<>();
    byte[] bound = below.bytes();
    while (bound.length > 0) {
      bound = copyLeafBelow(bound, slots);
      while (!slots.isEmpty()) {
        if (!visitor.test(slots.remove().key())) {
          return;
        }
      }
    }
  }

  /** How many keys have {@code from <= key < below}. */
  synchronized long count(Key from, Key below) {
    return Math.max(0, root.keysBelow(below.bytes()) - root.keysBelow(from.bytes()));
  }

  /** Copies a leaf in descending order from this bound on. Returns the leaf's lower bound. */
  private synchronized byte[] copyLeafBelow(byte[] below, Queue<Slot> into) {
    IndexNode node = root;
    while (node instanceof IndexBranch branch) {
      node = branch.childBelow(below);
    }
    IndexLeaf leaf = (IndexLeaf) node;
    for (int at = leaf.keysBelow(below) - 1; at >= 0; at--) {
      into.add(table.get(leaf.numberAt(at)));
    }
    return leaf.lower();
  }

  /** Copies the rest of a leaf from this bound on. Returns the next leaf's bound, if any. */
  private synchronized byte @Nullable [] copyLeaf(byte[] from, int numberLimit, Queue<Slot> into) {
    IndexLeaf leaf = leafOf(from);
    for (int at = leaf.keysBelow(from); at < leaf.size(); at++) {
      if (leaf.numberAt(at) < numberLimit) {
        into.add(table.get(leaf.numberAt(at)));
      }
    }
    return leaf.upper();
  }

  /** Reads the slots whose numbers are below a limit, one leaf at a time. */
  private final class Ascending<T> implements Iterator<T> {
    private final int numberLimit;
    private final Function<Slot, T> read;
    private final Queue<Slot> slots = new ArrayDeque<>();

    /** Where the keys after {@link #slots} begin; null if there are none. */
    private byte @Nullable [] rest;

    Ascending(byte[] from, int numberLimit, Function<Slot, T> read) {
      this.rest = from;
      this.numberLimit = numberLimit;
      this.read = read;
    }

    @Override
    public boolean hasNext() {
      while (slots.isEmpty() && rest != null) {
        rest = copyLeaf(rest, numberLimit, slots);
        slots.forEach(Slot::prefetch);
      }
      return !slots.isEmpty();
    }

    @Override
    public T next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return read.apply(slots.remove());
    }
  }
}
