package io.quorate.log;

import java.util.function.LongSupplier;

/**
 * Tracks whether the last write failed because the disk was full, and when to retry. One thread.
 */
final class DiskFullBackoff {

  private static final long RETRY_NANOS = 1_000_000_000;

  private final LongSupplier nanoTime;
  private boolean active;
  private long retryAtNanos;

  DiskFullBackoff(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  boolean isActive() {
    return active;
  }

  void start() {
    active = true;
    retryAtNanos = nanoTime.getAsLong() + RETRY_NANOS;
  }

  void reset() {
    active = false;
  }

  /** Time until the next retry; 0 if there is no need to wait. */
  long waitNanos() {
    return active ? Math.max(0, retryAtNanos - nanoTime.getAsLong()) : 0;
  }
}
