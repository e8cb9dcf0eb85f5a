package io.quorate.core.feed;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Watches that are caught up and wait for more. A new write wakes the watches whose prefix matches
 * its key, without scanning the others. Owned by {@link Feed}.
 */
public final class FeedWaits {

  /** One watch. */
  public static final class Waiting {
    private final FeedWaits waits;
    private final Revision after;
    private final Key prefix;
    private final Consumer<Revision> callback;

    private Waiting(FeedWaits waits, Revision after, Key prefix, Consumer<Revision> callback) {
      this.waits = waits;
      this.after = after;
      this.prefix = prefix;
      this.callback = callback;
    }

    Revision after() {
      return after;
    }

    /** Stops waiting without a callback. No effect after the callback. */
    public void cancel() {
      waits.remove(this);
    }
  }

  /** By the length of the prefix, then by the prefix. */
  private final TreeMap<Integer, Map<Key, Set<Waiting>>> byLength = new TreeMap<>();

  FeedWaits() {}

  boolean isEmpty() {
    return byLength.isEmpty();
  }

  Waiting add(Revision after, Key prefix, Consumer<Revision> callback) {
    Waiting waiting = new Waiting(this, after, prefix, callback);
    byLength
        .computeIfAbsent(prefix.bytes().length, length -> new HashMap<>())
        .computeIfAbsent(prefix, key -> new LinkedHashSet<>())
        .add(waiting);
    return waiting;
  }

  private void remove(Waiting waiting) {
    int length = waiting.prefix.bytes().length;
    Map<Key, Set<Waiting>> ofLength = byLength.get(length);
    Set<Waiting> same = ofLength == null ? null : ofLength.get(waiting.prefix);
    if (ofLength != null && same != null && same.remove(waiting) && same.isEmpty()) {
      ofLength.remove(waiting.prefix);
      if (ofLength.isEmpty()) {
        byLength.remove(length);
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
      Map<Key, Set<Waiting>> ofLength = byLength.get(length);
      Key prefix = length == bytes.length ? key : new Key(Arrays.copyOf(bytes, length));
      wake(ofLength == null ? null : ofLength.get(prefix), revision, previous);
    }
  }

  private static void wake(@Nullable Set<Waiting> watches, Revision revision, Revision previous) {
    for (Waiting watch : watches == null ? List.<Waiting>of() : List.copyOf(watches)) {
      if (revision.compareTo(watch.after) > 0) {
        wake(watch, previous);
      }
    }
  }

  private static void wake(Waiting watch, Revision previous) {
    watch.cancel();
    watch.callback.accept(Feed.later(watch.after, previous));
  }

  /** Wakes all watches, which continue after this revision. */
  void wakeAll(Revision previous) {
    List<Waiting> all = new ArrayList<>();
    byLength.values().forEach(ofLength -> ofLength.values().forEach(all::addAll));
    all.forEach(watch -> wake(watch, previous));
  }
}
