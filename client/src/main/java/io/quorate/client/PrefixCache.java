package io.quorate.client;

import io.quorate.client.watch.WatchFilter;
import io.quorate.client.watch.Watches;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A local copy of all keys with a prefix, which a watch keeps current. Reads never wait for the
 * network, and may be stale. Thread-safe.
 *
 * <p>If the cluster no longer has the writes that the cache has missed, or has a new leader, the
 * cache loads all keys again. A batch becomes visible at once, except while the cache catches up
 * with the writes made during a load.
 */
public final class PrefixCache implements AutoCloseable {
  /** The entries, without the watch that feeds them. */
  private static final class Entries {
    private final QuorateClient client;
    private final Listing listing;
    private Map<String, KeyValue> byKey = new HashMap<>();

    Entries(QuorateClient client, Listing listing) {
      this.client = client;
      this.listing = listing;
    }

    /** Replaces all entries, and returns the revision after which to watch. */
    Revision load() {
      ListingPage first = client.page(listing);
      Map<String, KeyValue> loaded = new HashMap<>();
      Consumer<KeyValue> keep = entry -> loaded.put(entry.key(), entry);
      first.entries().forEach(keep);
      first.next().ifPresent(rest -> client.list(rest).forEach(keep));
      synchronized (this) {
        byKey = loaded;
      }
      return first.revision();
    }

    synchronized void apply(List<Event> events) {
      for (Event event : events) {
        KeyValue written = event.entry();
        KeyValue held = byKey.get(written.key());
        if (held != null && !written.revision().isAfter(held.revision())) {
          continue;
        }
        if (event.type() == Event.Type.PUT) {
          byKey.put(written.key(), written);
        } else {
          byKey.remove(written.key());
        }
      }
    }

    synchronized Optional<KeyValue> get(String key) {
      return Optional.ofNullable(byKey.get(key));
    }

    synchronized SortedMap<String, KeyValue> copy() {
      return new TreeMap<>(byKey);
    }
  }

  private final Entries entries;
  private final Watch watch;

  PrefixCache(QuorateClient client, Watches watches, String prefix) {
    entries = new Entries(client, Listing.of(prefix));
    watch =
        new Watch(watches.loadAndOpen(WatchFilter.prefix(prefix), entries::load, entries::apply));
  }

  /** The local entry for a whole key; empty if the key is absent, or lacks the prefix. */
  public Optional<KeyValue> get(String key) {
    return entries.get(key);
  }

  /** A copy of all entries at one moment. */
  public SortedMap<String, KeyValue> entries() {
    return entries.copy();
  }

  /**
   * The watch that feeds the cache. It tells how current the cache is, and whether it has failed.
   */
  public Watch watch() {
    return watch;
  }

  /** Stops the updates. The entries stay readable. */
  @Override
  public void close() {
    watch.close();
  }
}
