package io.quorate.core.store;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A node of the {@link KeyIndex}: the items of a range of keys, in order. Nodes are changed in
 * place, because copies of them would outlive the young generation.
 *
 * <p>All keys of the range begin with the common prefix of its bounds. The node keeps the four
 * bytes after that prefix of each item's key, its <em>fragment</em>, padded with zeros. A search
 * reads an item's key only if the fragments are equal. In a large store, each such read misses the
 * CPU's caches.
 */
abstract sealed class IndexNode permits IndexLeaf, IndexBranch {
  /** The maximum number of items. */
  static final int CAPACITY = 128;

  /** The inclusive bound of the range. */
  private final byte[] lower;

  /** The exclusive bound of the range; null for the last node of its level. */
  private byte @Nullable [] upper;

  private int prefixLength;
  private final int[] fragments = new int[CAPACITY];
  private int size;

  IndexNode(byte[] lower) {
    this.lower = lower;
  }

  /** How many slots are in this node or below it. */
  abstract int keys();

  /** How many of them have a smaller key. The bound must be in the node's range. */
  abstract int keysBelow(byte[] bound);

  /** Removes a key, which must be present, and returns the number of its slot. */
  abstract int remove(byte[] key);

  abstract byte[] keyAt(int at);

  /** Compares an item's key with this key. */
  abstract int compareAt(int at, byte[] key);

  /** The array of the items, which parallels the fragments. */
  abstract Object items();

  /** A node of the same kind without items. */
  abstract IndexNode emptySibling(byte[] lowerBound);

  /** Called after items have moved between this node and a sibling. */
  void onItemsMoved() {}

  final byte[] lower() {
    return lower;
  }

  final byte @Nullable [] upper() {
    return upper;
  }

  final int size() {
    return size;
  }

  final boolean isFull() {
    return size == CAPACITY;
  }

  /** As {@link Arrays#binarySearch}. The key must be in the node's range, or its upper bound. */
  final int search(byte[] key) {
    if (appends(key)) {
      return -size - 1;
    }
    int wanted = fragmentOf(key);
    int low = 0;
    int high = size - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = Integer.compareUnsigned(fragments[middle], wanted);
      if (order == 0) {
        order = compareAt(middle, key);
      }
      if (order == 0) {
        return middle;
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -low - 1;
  }

  /** Whether the key follows all items of this level, as each key of a snapshot does. */
  private boolean appends(byte[] key) {
    return upper == null && size > 0 && compareAt(size - 1, key) < 0;
  }

  private int fragmentOf(byte[] key) {
    int fragment = 0;
    for (int at = prefixLength; at < prefixLength + Integer.BYTES; at++) {
      fragment = (fragment << Byte.SIZE) | (at < key.length ? Byte.toUnsignedInt(key[at]) : 0);
    }
    return fragment;
  }

  /** Makes a place for an item with this key, which the caller fills. */
  final void open(int at, byte[] key) {
    copy(at, this, at + 1, size - at);
    fragments[at] = fragmentOf(key);
    size++;
  }

  /** Removes an item. */
  final void close(int at) {
    size--;
    copy(at + 1, this, at, size - at);
  }

  /**
   * Moves the upper items to a new node, and returns that. Keys that arrive in order leave full
   * nodes behind, and other keys half-full ones.
   *
   * @param arriving the key that needs a place
   */
  final IndexNode split(byte[] arriving) {
    int kept = appends(arriving) ? size - 1 : size / 2;
    IndexNode next = emptySibling(keyAt(kept));
    next.prefixLength = prefixLength;
    next.size = size - kept;
    copy(kept, next, 0, next.size);
    size = kept;
    next.setUpper(upper);
    setUpper(next.lower);
    next.onItemsMoved();
    onItemsMoved();
    return next;
  }

  /** Takes over the range and the items of the next sibling, which must fit. */
  void absorb(IndexNode next) {
    setUpper(next.upper);
    int first = size;
    next.copy(0, this, first, next.size);
    size += next.size;
    if (next.prefixLength != prefixLength) {
      readFragmentsFrom(first);
    }
    onItemsMoved();
  }

  private void setUpper(byte @Nullable [] bound) {
    upper = bound;
    int length = bound == null ? 0 : Arrays.mismatch(lower, bound);
    if (length != prefixLength) {
      prefixLength = length;
      readFragmentsFrom(0);
    }
  }

  private void readFragmentsFrom(int first) {
    for (int at = first; at < size; at++) {
      fragments[at] = fragmentOf(keyAt(at));
    }
  }

  private void copy(int from, IndexNode target, int to, int count) {
    System.arraycopy(fragments, from, target.fragments, to, count);
    System.arraycopy(items(), from, target.items(), to, count);
  }
}
