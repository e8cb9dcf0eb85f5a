package io.quorate.client;

import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Issues idempotency keys, except just after the leader has had no space for one. Thread-safe. */
final class IdempotencyKeys {
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final boolean enabled;
  private volatile long resumeNanos = System.nanoTime();

  IdempotencyKeys(boolean enabled) {
    this.enabled = enabled;
  }

  /** A new key; null if the write has to do without. */
  @Nullable String next() {
    return enabled && System.nanoTime() - resumeNanos >= 0 ? UUID.randomUUID().toString() : null;
  }

  void onRefused() {
    resumeNanos = System.nanoTime() + PAUSE_NANOS;
  }
}
