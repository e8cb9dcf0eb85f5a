package io.quorate.client.watch;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a live copy is current, from when it was last known to be up to date. Guarded by
 * the lock of its {@link Watches}.
 */
final class Freshness {
  /** Only a later sign of life makes the copy current. */
  private long interruptedNanos;

  /** The last result, which must not jitter with the two clocks. Null before the first. */
  private @Nullable Instant staleSince;

  private long staleSinceNanos;

  Freshness(long loadedNanos) {
    this.interruptedNanos = loadedNanos - 1;
  }

  void onInterrupted() {
    interruptedNanos = System.nanoTime();
  }

  /** Empty if the copy is current. */
  Optional<Instant> staleSince(long freshNanos) {
    long ageNanos = System.nanoTime() - freshNanos;
    if (freshNanos - interruptedNanos > 0 && ageNanos <= WatchConnector.MAX_SILENCE.toNanos()) {
      return Optional.empty();
    }
    if (staleSince == null || staleSinceNanos != freshNanos) {
      staleSince = Instant.now().minusNanos(ageNanos);
      staleSinceNanos = freshNanos;
    }
    return Optional.of(staleSince);
  }
}
