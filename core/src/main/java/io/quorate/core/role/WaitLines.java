package io.quorate.core.role;

import io.quorate.core.data.Key;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The waiting writes of each key, in ticket order. A batch is in the line of each of its keys. */
final class WaitLines {

  private static final Comparator<WaitingWrite> ORDER =
      Comparator.<WaitingWrite>comparingLong(write -> write.ticket)
          .thenComparingLong(write -> write.arrival);

  /** Invariant: no line is empty. */
  private final Map<Key, SortedSet<WaitingWrite>> byKey = new HashMap<>();

  boolean contains(Key key) {
    return !byKey.isEmpty() && byKey.containsKey(key);
  }

  void add(WaitingWrite write) {
    for (Key key : write.keys) {
      byKey.computeIfAbsent(key, first -> new TreeSet<>(ORDER)).add(write);
    }
  }

  void remove(WaitingWrite write) {
    for (Key key : write.keys) {
      SortedSet<WaitingWrite> line = byKey.get(key);
      if (line != null && line.remove(write) && line.isEmpty()) {
        byKey.remove(key);
      }
    }
  }

  /** The first write in the key's line that passes the test. */
  @Nullable WaitingWrite first(Key key, Predicate<WaitingWrite> test) {
    SortedSet<WaitingWrite> line = byKey.get(key);
    if (line != null) {
      for (WaitingWrite write : line) {
        if (test.test(write)) {
          return write;
        }
      }
    }
    return null;
  }

  /**
   * The write that has to go for the key's line to move: its first ready one, or an earlier ready
   * one in another line of that write, and so on. Null if none of the line is ready.
   */
  @Nullable WaitingWrite next(Key key, Predicate<WaitingWrite> isReady) {
    WaitingWrite next = first(key, isReady);
    for (int i = 0; next != null && i < next.keys.size(); ) {
      WaitingWrite ahead = first(next.keys.get(i), isReady);
      i = next.equals(ahead) ? i + 1 : 0;
      next = ahead;
    }
    return next;
  }
}
