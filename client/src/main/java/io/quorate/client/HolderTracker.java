package io.quorate.client;

import io.quorate.client.watch.CopyEntries;
import io.quorate.client.watch.WatchFilter;
import io.quorate.client.watch.Watches;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports the changes of a lock's holder, and hides its renewals. Listens to a live copy of the
 * lock's key, which makes one call at a time.
 */
final class HolderTracker {
  private final Consumer<Optional<String>> listener;

  /** The text of the key; null while the lock is free. */
  private @Nullable String current;

  private boolean reported;

  private HolderTracker(Consumer<Optional<String>> listener) {
    this.listener = listener;
  }

  static Watch watch(
      QuorateClient client, Watches watches, String name, Consumer<Optional<String>> listener) {
    CopyEntries entries = new CopyEntries();
    Watch watch =
        new Watch(watches.openCopy(WatchFilter.key(name), after -> read(client, name), entries));
    try {
      entries.addListener(new HolderTracker(listener)::onChange);
      return watch;
    } catch (RuntimeException | Error failure) {
      watch.close();
      throw failure;
    }
  }

  /** Reads the key with a listing, which names a revision to watch after even if there is none. */
  private static Page read(QuorateClient client, String name) {
    Page page = client.page(name, "", 1, true);
    List<KeyValue> own = page.entries().stream().filter(each -> each.key().equals(name)).toList();
    return new Page(own, Optional.empty(), page.revision());
  }

  private void onChange(List<Change> changes) {
    if (changes.isEmpty()) {
      update(null);
    }
    for (Change change : changes) {
      Event event = change.event();
      update(event.type() == Event.Type.PUT ? event.entry() : null);
    }
  }

  private void update(@Nullable KeyValue entry) {
    String next = entry == null ? null : entry.text();
    if (!reported || !Objects.equals(next, current)) {
      reported = true;
      current = next;
      listener.accept(Optional.ofNullable(entry).map(LockClaim::valueOf));
    }
  }
}
