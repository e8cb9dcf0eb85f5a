package io.quorate.client.watch;

import io.quorate.client.Event;
import io.quorate.client.KeyValue;
import io.quorate.client.Revision;
import io.quorate.client.call.Access;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The entries that a {@link LiveCopy} shows, and the listeners of their changes. Thread-safe. */
public final class CopyEntries {
  private static final Comparator<Event> BY_KEY =
      Comparator.comparing(event -> event.entry().key());

  /** Held for a change and the calls of its listeners. Readers do not take it. */
  private final Object turn = new Object();

  private final List<Consumer<List<Event>>> listeners = new CopyOnWriteArrayList<>();

  /** Changed under both locks, and read under either. */
  private Map<String, KeyValue> byKey = new HashMap<>();

  public synchronized @Nullable KeyValue get(String key) {
    return byKey.get(key);
  }

  public synchronized SortedMap<String, KeyValue> toSortedMap() {
    return new TreeMap<>(byKey);
  }

  /** Calls the listener with the current keys on this thread, and from then on with each change. */
  public void addListener(Consumer<List<Event>> listener) {
    synchronized (turn) {
      listener.accept(differences(Map.of(), byKey, Revision.NONE));
      listeners.add(listener);
    }
  }

  /** Shows one write or batch. */
  void apply(List<Event> events) {
    synchronized (turn) {
      synchronized (this) {
        write(byKey, events);
      }
      listeners.forEach(listener -> listener.accept(events));
    }
  }

  /** Shows these entries instead, and keeps the map. */
  void replace(Map<String, KeyValue> entries, Revision position) {
    synchronized (turn) {
      List<Event> events = listeners.isEmpty() ? List.of() : differences(byKey, entries, position);
      synchronized (this) {
        byKey = entries;
      }
      if (!events.isEmpty()) {
        listeners.forEach(listener -> listener.accept(events));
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

  private static List<Event> differences(
      Map<String, KeyValue> before, Map<String, KeyValue> after, Revision position) {
    List<Event> events = new ArrayList<>();
    for (KeyValue entry : after.values()) {
      if (!Objects.equals(entry, before.get(entry.key()))) {
        events.add(new Event(Event.Type.PUT, entry));
      }
    }
    for (String key : before.keySet()) {
      if (!after.containsKey(key)) {
        events.add(new Event(Event.Type.DELETE, Access.get().newEntry(key, new byte[0], position)));
      }
    }
    events.sort(BY_KEY);
    return List.copyOf(events);
  }
}
