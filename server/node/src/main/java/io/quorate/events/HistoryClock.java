package io.quorate.events;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * Unix time that never steps: the wall clock at the start, plus the monotonic time since. A step of
 * the wall clock therefore changes no duration, and reorders no events. Immutable.
 */
public final class HistoryClock {

  /** A smaller difference from the wall clock is only the time between reading the two clocks. */
  private static final long MIN_DRIFT_MILLIS = 5;

  private final long offsetNanos =
      Duration.between(Instant.EPOCH, Instant.now()).toNanos() - System.nanoTime();

  /** Converts a {@link System#nanoTime}. */
  public long millisAt(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos + offsetNanos);
  }

  public long millis() {
    return millisAt(System.nanoTime());
  }

  /** How far the wall clock is ahead of this one now. */
  public long driftMillis() {
    long drift = System.currentTimeMillis() - millis();
    return Math.abs(drift) < MIN_DRIFT_MILLIS ? 0 : drift;
  }
}
