package io.quorate.admin.undo;

import io.quorate.admin.undo.SortedMerge.Cursor;
import io.quorate.client.KeyValue;
import io.quorate.command.CommandException;
import io.quorate.command.Progress;
import io.quorate.core.data.Key;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Walks once through wanted keys and a listing of the present ones together. Both are sorted. */
final class KeyMerge {
  private static final int KEYS_PER_UPDATE = 5_000;

  interface Visitor {
    /** Receives each key of either side once, with its present entry; null if it is absent. */
    void visit(Key key, @Nullable KeyValue current) throws CommandException, IOException;
  }

  private final Iterator<KeyValue> present;
  private final Progress progress;
  private long visited;
  private long remaining;

  KeyMerge(Iterator<KeyValue> present, Progress progress) {
    this.present = present;
    this.progress = progress;
  }

  void walk(List<Key> wanted, Visitor visitor) throws CommandException, IOException {
    walk(
        new Cursor<>(wanted.iterator(), key -> key),
        wanted.size(),
        (key, unused, current) -> visitor.visit(key, current));
  }

  /** As {@link #walk(List, Visitor)}, for this many elements that need not fit in memory. */
  <T> void walk(Cursor<T> wanted, long count, SortedMerge.Visitor<T, KeyValue> visitor)
      throws CommandException, IOException {
    remaining = count;
    SortedMerge.walk(
        wanted,
        new Cursor<>(present, entry -> Key.of(entry.key())),
        (key, element, current) -> {
          visitor.visit(key, element, current);
          if (element != null) {
            remaining--;
          }
          if (++visited % KEYS_PER_UPDATE == 0) {
            progress.update(visited, remaining, "keys");
          }
        });
  }
}
