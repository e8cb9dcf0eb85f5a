package io.quorate.admin.undo;

import io.quorate.client.KeyValue;
import io.quorate.command.CommandException;
import io.quorate.command.Progress;
import io.quorate.core.data.Key;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Walks through earlier keys and a listing of the present ones together. Both are sorted. */
record KeyMerge(Iterator<KeyValue> present, Progress progress) {
  private static final int KEYS_PER_UPDATE = 5_000;

  interface Visitor {
    /** Receives each key of either side once, with its present entry; null if it is absent. */
    void visit(Key key, @Nullable KeyValue current) throws CommandException, IOException;
  }

  void walk(List<Key> earlier, Visitor visitor) throws CommandException, IOException {
    int next = 0;
    for (long listed = 1; present.hasNext(); listed++) {
      KeyValue entry = present.next();
      Key key = Key.of(entry.key());
      for (; next < earlier.size() && earlier.get(next).compareTo(key) <= 0; next++) {
        if (!earlier.get(next).equals(key)) {
          visitor.visit(earlier.get(next), null);
        }
      }
      visitor.visit(key, entry);
      if (listed % KEYS_PER_UPDATE == 0) {
        progress.update(listed, earlier.size() - next, "keys");
      }
    }
    for (Key key : earlier.subList(next, earlier.size())) {
      visitor.visit(key, null);
    }
  }
}
