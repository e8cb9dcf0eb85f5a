package io.quorate.core.state;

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
 * Watches that have seen everything and wait for more. A new write wakes only watches whose prefix
 * its key has, and looks at no others. Owned by {@link Feed}.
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
   * Wakes the watches that want a new write.
   *
   * @param key the write's key
   * @param token the write's token
   * @param behind the token before it, which the watches continue after
   */
  void tell(Key key, Revision token, Revision behind) {
    byte[] bytes = key.bytes();
    for (int length : List.copyOf(byLength.headMap(bytes.length, true).keySet())) {
      Map<Key, Set<Waiting>> ofLength = byLength.get(length);
      Key prefix = length == bytes.length ? key : new Key(Arrays.copyOf(bytes, length));
      tell(ofLength == null ? null : ofLength.get(prefix), token, behind);
    }
  }

  private static void tell(@Nullable Set<Waiting> those, Revision token, Revision behind) {
    for (Waiting each : those == null ? List.<Waiting>of() : List.copyOf(those)) {
      if (token.compareTo(each.after) > 0) {
        tell(each, behind);
      }
    }
  }

  private static void tell(Waiting each, Revision behind) {
    each.cancel();
    each.callback.accept(Feed.later(each.after, behind));
  }

  /** Wakes all watches; they continue after this token. */
  void tellAll(Revision behind) {
    List<Waiting> all = new ArrayList<>();
    byLength.values().forEach(ofLength -> ofLength.values().forEach(all::addAll));
    all.forEach(each -> tell(each, behind));
  }
}
