package io.quorate.log;

import java.util.function.LongSupplier;

/** Whether the last write found no room, and when to try it again. One thread. */
final class DiskFullBackoff {

  private static final long RETRY_NANOS = 1_000_000_000;

  private final LongSupplier nanoTime;
  private boolean now;
  private long retryAtNanos;

  DiskFullBackoff(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  boolean isNow() {
    return now;
  }

  void begins() {
    now = true;
    retryAtNanos = nanoTime.getAsLong() + RETRY_NANOS;
  }

  void ends() {
    now = false;
  }

  /** How long until it is time to try again; 0 when there is no need to wait. */
  long waitNanos() {
    return now ? Math.max(0, retryAtNanos - nanoTime.getAsLong()) : 0;
  }
}
