package io.quorate.http.wire;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Limits a warning that clients can cause at will to one a minute. Thread-safe. */
final class LogThrottle {

  private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final AtomicLong nextNanos;

  LogThrottle(long nowNanos) {
    this.nextNanos = new AtomicLong(nowNanos);
  }

  /** Whether the caller may log now. If so, nobody may for the next minute. */
  boolean tryAcquire(long nowNanos) {
    long next = nextNanos.get();
    return nowNanos - next >= 0 && nextNanos.compareAndSet(next, nowNanos + INTERVAL_NANOS);
  }
}
