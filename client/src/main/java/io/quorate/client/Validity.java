package io.quorate.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * The time during which a lock or a {@link Lease} is certainly held, by this machine's monotonic
 * clock. Thread-safe.
 */
final class Validity {
  /**
   * The last tenth of the time to live is left for the holder to stop, and for clocks that drift.
   */
  private static final int MARGIN_DIVISOR = 10;

  private final long validNanos;
  private final CompletableFuture<Void> lost = new CompletableFuture<>();
  private long endNanos;

  /** Begins when the write that created the key was first sent. */
  Validity(Duration ttl, long sentNanos) {
    validNanos = ttl.minus(ttl.dividedBy(MARGIN_DIVISOR)).toNanos();
    endNanos = sentNanos + validNanos;
  }

  /** Extends the validity by a write that was first sent at this time, unless it has ended. */
  synchronized void extend(long sentNanos) {
    if (isValid()) {
      endNanos = sentNanos + validNanos;
    }
  }

  synchronized long remainingNanos() {
    return endNanos - System.nanoTime();
  }

  /** Once false, this stays false. */
  boolean isValid() {
    return !lost.isDone() && remainingNanos() > 0;
  }

  void end() {
    lost.complete(null);
  }

  /** Completes at {@link #end}, which the {@link Renewer} calls on time. */
  CompletableFuture<Void> ended() {
    return lost.copy();
  }
}
