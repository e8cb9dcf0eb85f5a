package io.quorate.core.store;

import io.quorate.core.data.Key;
import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A set of keys in byte order. One owner changes the set; any thread may walk a consistent snapshot
 * of it.
 *
 * <p>A copy-on-write B-tree: a change creates new nodes from the leaf up to the root, and shares
 * all others with the previous tree. Arrays are exactly as long as their content. So a key takes
 * four bytes for its reference plus its share of the nodes, at most eight bytes in all but the
 * smallest trees.
 */
final class KeyIndex {

  /** The maximum number of children or keys in a node. */
  static final int MAX_FANOUT = 64;

  private static final Leaf EMPTY = new Leaf(new Key[0]);

  /** Written by the owner. */
  private volatile Node root = EMPTY;

  /** Adds a key, which must be absent. Only the owner may call this method. */
  void add(Key key) {
    Node[] grown = root.with(key);
    root = grown.length == 1 ? grown[0] : Inner.of(grown);
  }

  /** Removes a key, which must be present. Only the owner may call this method. */
  void remove(Key key) {
    Node left = root.without(key);
    while (left instanceof Inner inner && inner.size() == 1) {
      left = inner.children[0];
    }
    root = left == null ? EMPTY : left;
  }

  /** The index's instance of this key, which must be present. */
  Key intern(Key key) {
    return root.intern(key);
  }

  /**
   * Visits the keys at or after a bound in order, as they are at the time of the call.
   *
   * @param from the bound, which need not be a key of the index or of a store
   * @param visitor returns whether to continue
   */
  void walk(Key from, Predicate<Key> visitor) {
    root.walk(from, visitor);
  }

  /**
   * Invariant: at most {@link #MAX_FANOUT} children or keys, and at least one except in the root.
   */
  private sealed interface Node {

    /** The number of children or keys. */
    int size();

    /** The first key. */
    Key low();

    /** The stored instance of this key. */
    Key intern(Key key);

    /** The replacement for this node with one more key: one node, or two about half as large. */
    Node[] with(Key key);

    /** The replacement for this node with one key less; null if it was the only one. */
    @Nullable Node without(Key key);

    /** This node and the one after it, merged. */
    Node followedBy(Node next);

    /**
     * Returns whether the visitor wants to continue.
     *
     * @param from null for all keys
     */
    boolean walk(@Nullable Key from, Predicate<Key> visitor);
  }

  /** The last position whose key is at or before this one; 0 if there is none. */
  private static int floorIndex(Key[] lows, Key key) {
    int found = Arrays.binarySearch(lows, key);
    return found >= 0 ? found : Math.max(0, -found - 2);
  }

  private static final class Leaf implements Node {

    private final Key[] keys;

    Leaf(Key[] keys) {
      this.keys = keys;
    }

    @Override
    public int size() {
      return keys.length;
    }

    @Override
    public Key low() {
      return keys[0];
    }

    @Override
    public Key intern(Key key) {
      return keys[floorIndex(keys, key)];
    }

    @Override
    public Node[] with(Key key) {
      int at = -Arrays.binarySearch(keys, key) - 1;
      Key[] grown = new Key[keys.length + 1];
      System.arraycopy(keys, 0, grown, 0, at);
      grown[at] = key;
      System.arraycopy(keys, at, grown, at + 1, keys.length - at);
      if (grown.length <= MAX_FANOUT) {
        return new Node[] {new Leaf(grown)};
      }
      int half = grown.length / 2;
      return new Node[] {
        new Leaf(Arrays.copyOf(grown, half)),
        new Leaf(Arrays.copyOfRange(grown, half, grown.length))
      };
    }

    @Override
    public @Nullable Node without(Key key) {
      if (keys.length == 1) {
        return null;
      }
      int at = Arrays.binarySearch(keys, key);
      Key[] left = Arrays.copyOf(keys, keys.length - 1);
      System.arraycopy(keys, at + 1, left, at, left.length - at);
      return new Leaf(left);
    }

    @Override
    public Node followedBy(Node next) {
      return new Leaf(joined(keys, ((Leaf) next).keys));
    }

    @Override
    public boolean walk(@Nullable Key from, Predicate<Key> visitor) {
      int at = from == null ? 0 : Arrays.binarySearch(keys, from);
      for (int i = at < 0 ? -at - 1 : at; i < keys.length; i++) {
        if (!visitor.test(keys[i])) {
          return false;
        }
      }
      return true;
    }
  }

  /** A node whose children are all on the same level. */
  private static final class Inner implements Node {

    /** The first key of each child. */
    private final Key[] lows;

    private final Node[] children;

    Inner(Key[] lows, Node[] children) {
      this.lows = lows;
      this.children = children;
    }

    static Inner of(Node[] children) {
      Key[] lows = new Key[children.length];
      for (int i = 0; i < lows.length; i++) {
        lows[i] = children[i].low();
      }
      return new Inner(lows, children);
    }

    @Override
    public int size() {
      return children.length;
    }

    @Override
    public Key low() {
      return lows[0];
    }

    @Override
    public Key intern(Key key) {
      return children[floorIndex(lows, key)].intern(key);
    }

    @Override
    public Node[] with(Key key) {
      int at = floorIndex(lows, key);
      Inner grown = replacing(at, at + 1, children[at].with(key));
      if (grown.size() <= MAX_FANOUT) {
        return new Node[] {grown};
      }
      int half = grown.size() / 2;
      return new Node[] {grown.part(0, half), grown.part(half, grown.size())};
    }

    @Override
    public @Nullable Node without(Key key) {
      int at = floorIndex(lows, key);
      Node left = children[at].without(key);
      if (left == null) {
        return size() == 1 ? null : replacing(at, at + 1);
      }
      if (at > 0 && shouldMerge(children[at - 1], left)) {
        return replacing(at - 1, at + 1, children[at - 1].followedBy(left));
      }
      if (at + 1 < size() && shouldMerge(left, children[at + 1])) {
        return replacing(at, at + 2, left.followedBy(children[at + 1]));
      }
      return replacing(at, at + 1, left);
    }

    /**
     * Neighbours merge if they fill at most half a node, so any two together fill more than half.
     */
    private static boolean shouldMerge(Node node, Node next) {
      return node.size() + next.size() <= MAX_FANOUT / 2;
    }

    @Override
    public Node followedBy(Node next) {
      Inner following = (Inner) next;
      return new Inner(joined(lows, following.lows), joined(children, following.children));
    }

    /** A copy of this node with some consecutive children replaced by others. */
    private Inner replacing(int start, int end, Node... others) {
      if (others.length == 1 && end - start == 1 && others[0].low().equals(lows[start])) {
        Node[] changed = children.clone();
        changed[start] = others[0];
        return new Inner(lows, changed);
      }
      Inner middle = of(others);
      return new Inner(
          joined(joined(Arrays.copyOf(lows, start), middle.lows), rest(lows, end)),
          joined(joined(Arrays.copyOf(children, start), others), rest(children, end)));
    }

    private Inner part(int start, int end) {
      return new Inner(
          Arrays.copyOfRange(lows, start, end), Arrays.copyOfRange(children, start, end));
    }

    @Override
    public boolean walk(@Nullable Key from, Predicate<Key> visitor) {
      int at = from == null ? 0 : floorIndex(lows, from);
      for (int i = at; i < children.length; i++) {
        if (!children[i].walk(i == at ? from : null, visitor)) {
          return false;
        }
      }
      return true;
    }
  }

  private static <T> T[] rest(T[] all, int start) {
    return Arrays.copyOfRange(all, start, all.length);
  }

  private static <T> T[] joined(T[] first, T[] second) {
    T[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }
}
