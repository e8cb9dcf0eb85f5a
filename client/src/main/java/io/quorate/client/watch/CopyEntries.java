package io.quorate.client.watch;

import io.quorate.client.Change;
import io.quorate.client.Event;
import io.quorate.client.KeyValue;
import io.quorate.client.Revision;
import io.quorate.client.call.Access;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The entries that a {@link LiveCopy} shows, and the listeners of their changes. Thread-safe. */
public final class CopyEntries {
  private static final Comparator<Change> BY_KEY =
      Comparator.comparing(change -> change.event().entry().key());

  /** Held for a change and the calls of its listeners. Readers do not take it. */
  private final Object turn = new Object();

  private final List<Consumer<List<Change>>> listeners = new CopyOnWriteArrayList<>();

  /** Changed under both locks, and read under either. */
  private Map<String, KeyValue> byKey = new HashMap<>();

  /** Invariant: has the entries of {@link #byKey}, which is much faster for a single key. */
  private NavigableMap<String, KeyValue> inOrder = new TreeMap<>(KeyRange.ORDER);

  public synchronized @Nullable KeyValue get(String key) {
    return byKey.get(key);
  }

  public synchronized List<KeyValue> list(KeyRange range) {
    return range.select(inOrder);
  }

  /** A copy in the natural order of strings. */
  public SortedMap<String, KeyValue> toSortedMap() {
    List<KeyValue> entries;
    synchronized (this) {
      entries = new ArrayList<>(inOrder.values());
    }
    SortedMap<String, KeyValue> copy = new TreeMap<>();
    entries.forEach(entry -> copy.put(entry.key(), entry));
    return copy;
  }

  /** Calls the listener with the current keys on this thread, and from then on with each change. */
  public void addListener(Consumer<List<Change>> listener) {
    synchronized (turn) {
      listener.accept(differences(Map.of(), inOrder, Revision.NONE));
      listeners.add(listener);
    }
  }

  /** Shows one write or batch, which has each key once. */
  void apply(List<Event> events) {
    synchronized (turn) {
      List<Change> changes =
          listeners.isEmpty() ? List.of() : events.stream().map(this::toChange).toList();
      synchronized (this) {
        write(byKey, events);
        write(inOrder, events);
      }
      listeners.forEach(listener -> listener.accept(changes));
    }
  }

  private Change toChange(Event event) {
    return new Change(event, Optional.ofNullable(byKey.get(event.entry().key())));
  }

  /** Shows these entries instead, and keeps the map, which is in {@link KeyRange#ORDER}. */
  void replace(NavigableMap<String, KeyValue> entries, Revision position) {
    Map<String, KeyValue> hashed = new HashMap<>(entries);
    synchronized (turn) {
      List<Change> changes = listeners.isEmpty() ? List.of() : differences(byKey, hashed, position);
      synchronized (this) {
        byKey = hashed;
        inOrder = entries;
      }
      if (!changes.isEmpty()) {
        listeners.forEach(listener -> listener.accept(changes));
      }
    }
  }

  static void write(Map<String, KeyValue> entries, List<Event> events) {
    for (Event event : events) {
      if (event.type() == Event.Type.PUT) {
        entries.put(event.entry().key(), event.entry());
      } else {
        entries.remove(event.entry().key());
      }
    }
  }

  private static List<Change> differences(
      Map<String, KeyValue> before, Map<String, KeyValue> after, Revision position) {
    List<Change> changes = new ArrayList<>();
    for (KeyValue entry : after.values()) {
      KeyValue previous = before.get(entry.key());
      if (!Objects.equals(entry, previous)) {
        changes.add(new Change(new Event(Event.Type.PUT, entry), Optional.ofNullable(previous)));
      }
    }
    for (KeyValue previous : before.values()) {
      if (!after.containsKey(previous.key())) {
        KeyValue deleted = Access.get().newEntry(previous.key(), new byte[0], position);
        changes.add(new Change(new Event(Event.Type.DELETE, deleted), Optional.of(previous)));
      }
    }
    changes.sort(BY_KEY);
    return List.copyOf(changes);
  }
}
