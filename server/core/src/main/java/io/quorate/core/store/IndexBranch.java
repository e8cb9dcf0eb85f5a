package io.quorate.core.store;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An {@link IndexNode} whose items are nodes, each with its lower bound as its key. Invariant: the
 * children's ranges divide this node's range without gaps.
 */
final class IndexBranch extends IndexNode {
  /** Siblings merge if they have at most so many items, which leaves space for some new ones. */
  private static final int MAX_MERGED = CAPACITY / 8 * 7;

  /** Invariant: null from {@link #size} on. */
  private final @Nullable IndexNode[] children = new IndexNode[CAPACITY];

  /** Invariant between two calls of the index: the sum of the children's keys. */
  private int keys;

  private IndexBranch(byte[] lower) {
    super(lower);
  }

  /** A new root, whose only child is the old one. */
  static IndexBranch above(IndexNode root) {
    IndexBranch branch = new IndexBranch(root.lower());
    branch.insert(0, root);
    branch.keys = root.keys();
    return branch;
  }

  IndexNode child(int at) {
    return Objects.requireNonNull(children[at]);
  }

  /** The child whose range has the key. */
  IndexNode childOf(byte[] key) {
    return child(placeOf(key));
  }

  /** The last child whose range begins below the bound, as this node's range must. */
  IndexNode childBelow(byte[] bound) {
    int at = search(bound);
    return child(at < 0 ? -at - 2 : at - 1);
  }

  private int placeOf(byte[] key) {
    int at = search(key);
    return at < 0 ? -at - 2 : at;
  }

  /** Counts a new key, and returns its child, which is not full. This node must not be full. */
  IndexNode admit(byte[] key) {
    keys++;
    int at = placeOf(key);
    IndexNode child = child(at);
    if (!child.isFull()) {
      return child;
    }
    insert(at + 1, child.split(key));
    return childOf(key);
  }

  private void insert(int at, IndexNode child) {
    open(at, child.lower());
    children[at] = child;
  }

  @Override
  int remove(byte[] key) {
    keys--;
    int at = placeOf(key);
    int number = child(at).remove(key);
    mergeIfSmall(at);
    mergeIfSmall(at - 1);
    return number;
  }

  /** Merges the child at this place with the next one. */
  private void mergeIfSmall(int at) {
    if (at >= 0 && at + 1 < size() && child(at).size() + child(at + 1).size() <= MAX_MERGED) {
      child(at).absorb(child(at + 1));
      close(at + 1);
      children[size()] = null;
    }
  }

  @Override
  void absorb(IndexNode next) {
    int lastOwn = size() - 1;
    super.absorb(next);
    mergeIfSmall(lastOwn); // these two were no siblings so far
  }

  @Override
  void onItemsMoved() {
    Arrays.fill(children, size(), CAPACITY, null);
    keys = keysOfFirst(size());
  }

  @Override
  int keys() {
    return keys;
  }

  @Override
  int keysBelow(byte[] bound) {
    int at = placeOf(bound);
    return keysOfFirst(at) + child(at).keysBelow(bound);
  }

  private int keysOfFirst(int count) {
    int sum = 0;
    for (int at = 0; at < count; at++) {
      sum += child(at).keys();
    }
    return sum;
  }

  @Override
  byte[] keyAt(int at) {
    return child(at).lower();
  }

  @Override
  int compareAt(int at, byte[] key) {
    return Arrays.compareUnsigned(keyAt(at), key);
  }

  @Override
  Object items() {
    return children;
  }

  @Override
  IndexNode emptySibling(byte[] lowerBound) {
    return new IndexBranch(lowerBound);
  }
}
