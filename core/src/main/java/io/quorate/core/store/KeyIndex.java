package io.quorate.core.store;

import io.quorate.core.data.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The slots of a store in the byte order of their keys. One owner changes the index; any thread may
 * walk it, and holds the lock only to copy one leaf.
 *
 * <p>A key takes four bytes for its reference plus its share of a leaf, about eight bytes in all.
 * Leaves are changed in place, because copies of them would outlive the young generation.
 */
@SuppressWarnings("NonApiType") // leaves need ArrayList.trimToSize
final class KeyIndex {
  /** The maximum number of slots in a leaf. */
  static final int MAX_SLOTS = 256;

  /** A shrinking leaf gives up its spare capacity at multiples of this size. */
  private static final int TRIM_STEP = 32;

  /**
   * Sorted leaves by their lower bound. Invariants: the first bound is the empty key, and any two
   * neighbours together are more than half of {@link #MAX_SLOTS}.
   */
  private final TreeMap<Slot, ArrayList<Slot>> leaves =
      new TreeMap<>(Map.of(new Slot(Key.of("")), new ArrayList<>()));

  /** Adds a slot, whose key must be absent. */
  synchronized void add(Slot slot) {
    ArrayList<Slot> leaf = leafOf(slot).getValue();
    leaf.add(-Collections.binarySearch(leaf, slot) - 1, slot);
    if (leaf.size() > MAX_SLOTS) {
      List<Slot> upper = leaf.subList(leaf.size() / 2, leaf.size());
      leaves.put(new Slot(upper.get(0).key()), new ArrayList<>(upper));
      upper.clear();
      leaf.trimToSize();
    }
  }

  /** Removes a slot, which must be present. */
  synchronized void remove(Slot slot) {
    Map.Entry<Slot, ArrayList<Slot>> found = leafOf(slot);
    ArrayList<Slot> leaf = found.getValue();
    leaf.remove(Collections.binarySearch(leaf, slot));
    if (leaf.size() % TRIM_STEP == 0) {
      leaf.trimToSize();
    }
    if (leaf.size() <= MAX_SLOTS / 2) {
      mergeIfSmall(found, leaves.higherEntry(found.getKey()));
      mergeIfSmall(leaves.lowerEntry(found.getKey()), found);
    }
  }

  private void mergeIfSmall(
      Map.@Nullable Entry<Slot, ArrayList<Slot>> lower,
      Map.@Nullable Entry<Slot, ArrayList<Slot>> upper) {
    if (lower != null
        && upper != null
        && lower.getValue().size() + upper.getValue().size() <= MAX_SLOTS / 2) {
      lower.getValue().addAll(upper.getValue());
      leaves.remove(upper.getKey());
    }
  }

  private Map.Entry<Slot, ArrayList<Slot>> leafOf(Slot slot) {
    return Objects.requireNonNull(leaves.floorEntry(slot));
  }

  /**
   * Visits keys in order: each one that is in the index throughout, and perhaps others.
   *
   * @param from the lower bound, which need not be a key of the index
   * @param visitor returns whether to continue
   */
  void walk(Key from, Predicate<Key> visitor) {
    List<Slot> slots = new ArrayList<>();
    Slot bound = new Slot(from);
    while (bound != null) {
      slots.clear();
      bound = copyLeaf(bound, slots);
      for (Slot slot : slots) {
        if (!visitor.test(slot.key())) {
          return;
        }
      }
    }
  }

  /** As {@link #walk}, in descending order from an exclusive upper bound. */
  void walkDown(Key below, Predicate<Key> visitor) {
    List<Slot> slots = new ArrayList<>();
    Slot bound = new Slot(below);
    while (bound != null) {
      slots.clear();
      bound = copyLeafBelow(bound, slots);
      for (int i = slots.size() - 1; i >= 0; i--) {
        if (!visitor.test(slots.get(i).key())) {
          return;
        }
      }
    }
  }

  /** How many keys have {@code from <= key < below}. Takes a step for each leaf, not each key. */
  synchronized long count(Key from, Key below) {
    if (from.compareTo(below) >= 0) {
      return 0;
    }
    Slot lower = new Slot(from);
    Slot upper = new Slot(below);
    Map.Entry<Slot, ArrayList<Slot>> first = leafOf(lower);
    Map.Entry<Slot, ArrayList<Slot>> last = leafOf(upper);
    long count = 0;
    for (List<Slot> leaf : leaves.subMap(first.getKey(), last.getKey()).values()) {
      count += leaf.size();
    }
    return count - countBelow(first.getValue(), lower) + countBelow(last.getValue(), upper);
  }

  private static int countBelow(List<Slot> leaf, Slot bound) {
    int at = Collections.binarySearch(leaf, bound);
    return at < 0 ? -at - 1 : at;
  }

  /** Copies a leaf up to this bound. Returns that leaf's own bound; null if there is no leaf. */
  private synchronized @Nullable Slot copyLeafBelow(Slot below, List<Slot> into) {
    Map.Entry<Slot, ArrayList<Slot>> found = leaves.lowerEntry(below);
    if (found == null) {
      return null;
    }
    int at = Collections.binarySearch(found.getValue(), below);
    into.addAll(found.getValue().subList(0, at < 0 ? -at - 1 : at));
    return found.getKey();
  }

  /**
   * Copies the rest of a leaf from this bound on. Returns the next leaf's bound, if there is one.
   */
  private synchronized @Nullable Slot copyLeaf(Slot from, List<Slot> into) {
    Map.Entry<Slot, ArrayList<Slot>> found = leafOf(from);
    List<Slot> leaf = found.getValue();
    int at = Collections.binarySearch(leaf, from);
    into.addAll(leaf.subList(at < 0 ? -at - 1 : at, leaf.size()));
    return leaves.higherKey(found.getKey());
  }
}
