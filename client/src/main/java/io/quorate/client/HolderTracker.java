package io.quorate.client;

import io.quorate.client.watch.Subscription;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports the changes of a lock's holder, and hides its renewals. Its {@link Subscription} makes
 * one call at a time.
 */
final class HolderTracker {

  private final QuorateClient client;
  private final String name;
  private final Consumer<Optional<String>> listener;

  private final Thread creator = Thread.currentThread();

  /** Null while the lock is free. */
  private @Nullable KeyValue current;

  /** The last load's result, which counts if {@link #loadUnreported}. */
  private @Nullable KeyValue loaded;

  private boolean loadUnreported;
  private boolean reported;

  HolderTracker(QuorateClient client, String name, Consumer<Optional<String>> listener) {
    this.client = client;
    this.name = name;
    this.listener = listener;
  }

  /**
   * Reads the holder with a listing, which names a revision to watch after even if there is none.
   */
  Revision load() {
    Page page = client.page(name, "", 1, true);
    loaded = page.entries().stream().filter(each -> each.key().equals(name)).findAny().orElse(null);
    loadUnreported = true;
    // A later load runs on a thread that all caches share, and is followed by a call of apply.
    if (Thread.currentThread().equals(creator)) {
      apply(List.of());
    }
    return page.revision();
  }

  void apply(List<Event> events) {
    if (loadUnreported) {
      loadUnreported = false;
      update(loaded);
    }
    for (Event event : events) {
      if (current == null || event.entry().revision().isAfter(current.revision())) {
        update(event.type() == Event.Type.PUT ? event.entry() : null);
      }
    }
  }

  private void update(@Nullable KeyValue entry) {
    Optional<KeyValue> next = Optional.ofNullable(entry);
    boolean same =
        next.map(KeyValue::text).equals(Optional.ofNullable(current).map(KeyValue::text));
    current = entry;
    if (!same || !reported) {
      reported = true;
      listener.accept(next.map(LockClaim::valueOf));
    }
  }
}
