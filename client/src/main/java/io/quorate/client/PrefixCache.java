package io.quorate.client;

import io.quorate.client.call.Calls;
import io.quorate.client.watch.CopyEntries;
import io.quorate.client.watch.Subscription;
import io.quorate.client.watch.WatchFilter;
import io.quorate.client.watch.Watches;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * A local copy of all keys with a prefix, which a watch keeps current. Reads never wait for the
 * network or for a listener, and may be {@linkplain #staleSince stale}. Thread-safe.
 *
 * <p>The cache never shows part of a batch. It never goes back in time, unless the cluster itself
 * has lost writes, as in a restore. If the cluster no longer has the writes that the cache has
 * missed, or if a new leader may lack writes that the cache has, the cache loads all keys again,
 * and shows the old ones meanwhile.
 */
public final class PrefixCache implements AutoCloseable {
  private final String prefix;
  private final CopyEntries entries = new CopyEntries();
  private final Subscription subscription;
  private final Watch watch;

  PrefixCache(QuorateClient client, Watches watches, String prefix) {
    this.prefix = prefix;
    this.subscription =
        watches.openCopy(
            WatchFilter.prefix(prefix),
            after -> client.page(prefix, after, Calls.MAX_PAGE, /* values= */ true),
            entries);
    this.watch = new Watch(subscription);
  }

  /** The local entry for a whole key; empty if the key is absent, or lacks the prefix. */
  public Optional<KeyValue> get(String key) {
    return Optional.ofNullable(entries.get(key));
  }

  /**
   * The local entries of a range at one moment, in the listing's order. Copies only those.
   *
   * <pre>{@code
   * List<KeyValue> page = cache.list(Listing.of("packages/").after(lastKey).limit(50));
   * }</pre>
   *
   * @throws IllegalArgumentException if the listing has a delimiter, a minimum version or no values
   */
  public List<KeyValue> list(Listing listing) {
    return entries.list(listing.toRange());
  }

  /** A copy of all entries at one moment. For some of them, use {@link #list}. */
  public SortedMap<String, KeyValue> entries() {
    return entries.toSortedMap();
  }

  /**
   * Calls the listener before this method returns, with a put for each current key, even if there
   * is none. From then on, the listener gets each write or batch in one call, in order, after the
   * cache has changed. After a reload, it gets the differences in one call: a put for each key that
   * has changed, and a delete with the cache's position for each that is gone.
   *
   * <p>Calls never overlap, and the cache does not change during one. A listener may call the
   * client and the cache. While it blocks, this cache falls behind. If it throws, the exception is
   * logged, and the listener still gets the later changes.
   */
  public void addListener(Consumer<List<Event>> listener) {
    Objects.requireNonNull(listener, "listener");
    addChangeListener(changes -> listener.accept(changes.stream().map(Change::event).toList()));
  }

  /** As {@link #addListener}, but each event comes with its key's previous entry. */
  public void addChangeListener(Consumer<List<Change>> listener) {
    Objects.requireNonNull(listener, "listener");
    entries.addListener(changes -> call(listener, changes));
  }

  private void call(Consumer<List<Change>> listener, List<Change> changes) {
    try {
      listener.accept(changes);
    } catch (Throwable failure) {
      System.getLogger("io.quorate.client")
          .log(Level.WARNING, "a listener of the cache of '" + prefix + "' has failed", failure);
    }
  }

  /** Whether {@link #staleSince} is empty. */
  public boolean isCurrent() {
    return staleSince().isEmpty();
  }

  /**
   * Empty while the cache follows the cluster, and otherwise when it was last known to do so. The
   * cache is stale from the loss of its stream until it has caught up with a leader. It is also
   * stale while its token is refused, while it is held up for more than four seconds by a listener
   * or an unconfirmed write, while it is ten seconds behind the leader, and once it is closed.
   */
  public Optional<Instant> staleSince() {
    return subscription.staleSince();
  }

  /** The watch that feeds the cache. It has the cache's position, and why the cache has failed. */
  public Watch watch() {
    return watch;
  }

  /** Stops the updates. The entries stay readable. */
  @Override
  public void close() {
    watch.close();
  }
}
