package io.quorate.core.feed;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Watches that are caught up and wait for more. A new write wakes the watches of its key, without
 * scanning the others. Owned by {@link Feed}.
 *
 * <p>A write removes only the index entries that it matches, and the watch's next wait restores
 * those. So waiting again does not cost more with more keys, and a watch that is behind costs
 * further writes of the same key nothing.
 */
public final class FeedWaits {

  /** Stands for the length of a prefix if only the key itself matches. */
  private static final int EXACT = -1;

  private record IndexEntry(int length, Key key) {}

  /** One watch, from its start to its end. */
  public final class Waiter {
    private final WatchedKeys keys;
    private final Consumer<Revision> callback;

    /** The entries that the index lacks. Invariant: empty while the watch waits. */
    private final Deque<IndexEntry> unindexed = new ArrayDeque<>();

    private Revision after = Revision.NONE;

    private Waiter(WatchedKeys keys, Consumer<Revision> callback) {
      this.keys = keys;
      this.callback = callback;
      forEachEntry(unindexed::add);
    }

    private void forEachEntry(Consumer<IndexEntry> action) {
      keys.keys.forEach(key -> action.accept(new IndexEntry(EXACT, key)));
      keys.prefixes.forEach(prefix -> action.accept(new IndexEntry(prefix.bytes().length, prefix)));
    }

    Revision after() {
      return after;
    }

    /**
     * Calls back once, when there may be a matching write after this revision. Call it only right
     * after {@link Feed#next} has returned {@link FeedBatch.Kind#CAUGHT_UP}.
     */
    public void await(Revision reached) {
      after = reached;
      while (!unindexed.isEmpty()) {
        index(unindexed.remove(), this);
      }
      waiting.add(this);
    }

    public boolean isWaiting() {
      return waiting.contains(this);
    }

    /** Stops waiting without a callback. */
    public void cancel() {
      waiting.remove(this);
    }

    /** Stops waiting for good. */
    public void close() {
      cancel();
      forEachEntry(entry -> unindex(entry, this));
    }
  }

  /** By the length of the prefix, then by the prefix. */
  private final TreeMap<Integer, Map<Key, Set<Waiter>>> byLength = new TreeMap<>();

  private final Set<Waiter> waiting = new LinkedHashSet<>();

  FeedWaits() {}

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  int size() {
    return waiting.size();
  }

  Waiter add(WatchedKeys keys, Consumer<Revision> callback) {
    return new Waiter(keys, callback);
  }

  private void index(IndexEntry entry, Waiter watch) {
    byLength
        .computeIfAbsent(entry.length(), length -> new HashMap<>())
        .computeIfAbsent(entry.key(), key -> new LinkedHashSet<>(2))
        .add(watch);
  }

  private void unindex(IndexEntry entry, Waiter watch) {
    Map<Key, Set<Waiter>> ofLength = byLength.get(entry.length());
    Set<Waiter> same = ofLength == null ? null : ofLength.get(entry.key());
    if (ofLength != null && same != null && same.remove(watch) && same.isEmpty()) {
      ofLength.remove(entry.key());
      if (ofLength.isEmpty()) {
        byLength.remove(entry.length());
      }
    }
  }

  /**
   * Wakes the watches that match a new write.
   *
   * @param key the write's key
   * @param revision the write's revision
   * @param previous the revision before it, after which the watches continue
   */
  void wake(Key key, Revision revision, Revision previous) {
    byte[] bytes = key.bytes();
    for (int length : List.copyOf(byLength.headMap(bytes.length, true).keySet())) {
      Map<Key, Set<Waiter>> ofLength = byLength.get(length);
      Key start =
          length == EXACT || length == bytes.length ? key : new Key(Arrays.copyOf(bytes, length));
      Set<Waiter> watches = ofLength == null ? null : ofLength.get(start);
      if (watches != null) {
        wake(watches, new IndexEntry(length, start), revision, previous);
      }
    }
  }

  private void wake(Set<Waiter> watches, IndexEntry entry, Revision revision, Revision previous) {
    for (Waiter watch : List.copyOf(watches)) {
      if (revision.compareTo(watch.after) > 0) {
        unindex(entry, watch);
        watch.unindexed.add(entry);
        wake(watch, previous);
      }
    }
  }

  private void wake(Waiter watch, Revision previous) {
    if (waiting.remove(watch)) {
      watch.callback.accept(Feed.later(watch.after, previous));
    }
  }

  /** Wakes all watches, which continue after this revision. */
  void wakeAll(Revision previous) {
    List.copyOf(waiting).forEach(watch -> wake(watch, previous));
  }
}
