package io.quorate.activity;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Counts the most frequent items of a stream in a table of fixed size. This is Space-Saving
 * (Metwally et al., 2005), except that a full table evicts half of its items at once. A count omits
 * what came before an eviction, so it is never too high. Not thread-safe.
 */
final class HeavyHitters<T> {
  /** The count of a group of items, with the latest of them. */
  record Count<T>(T latest, long count) {}

  private static final class Counter<T> {
    /** How often the item may have occurred before it got this counter. */
    final long missed;

    T latest;
    long count;

    Counter(T latest, long missed) {
      this.latest = latest;
      this.missed = missed;
    }

    long upperBound() {
      return missed + count;
    }
  }

  private final int capacity;
  private final Function<T, ?> groupOf;
  private final Map<Object, Counter<T>> counters = new HashMap<>();

  /** No item outside the table has occurred more often. New items start here, so they can stay. */
  private long evictedBound;

  /**
   * @param capacity at least 2
   * @param groupOf items share a counter if this function returns equal values for them
   */
  HeavyHitters(int capacity, Function<T, ?> groupOf) {
    this.capacity = capacity;
    this.groupOf = groupOf;
  }

  void add(T item, long weight) {
    Object group = groupOf.apply(item);
    Counter<T> counter = counters.get(group);
    if (counter == null) {
      if (counters.size() == capacity) {
        evictLowerHalf();
      }
      counter = new Counter<>(item, evictedBound);
      counters.put(group, counter);
    }
    counter.latest = item;
    counter.count += weight;
  }

  private void evictLowerHalf() {
    long[] bounds = new long[capacity];
    int next = 0;
    for (Counter<T> counter : counters.values()) {
      bounds[next++] = counter.upperBound();
    }
    Arrays.sort(bounds);
    evictedBound = bounds[capacity / 2 - 1];
    counters.values().removeIf(counter -> counter.upperBound() <= evictedBound);
  }

  boolean hasEvicted() {
    return evictedBound > 0;
  }

  List<Count<T>> counts() {
    return counters.values().stream()
        .map(counter -> new Count<>(counter.latest, counter.count))
        .toList();
  }
}
