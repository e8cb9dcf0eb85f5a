package io.quorate.client;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** The deadline of one call, and the timing of its attempts. */
final class Retries {
  private static final long FIRST_ATTEMPT_MILLIS = 2_000;
  private static final long FIRST_PAUSE_MILLIS = 10;
  private static final long MAX_PAUSE_MILLIS = 250;

  private final long deadlineNanos;
  private long attemptMillis = FIRST_ATTEMPT_MILLIS;
  private long pauseMillis = FIRST_PAUSE_MILLIS;

  Retries(Duration timeout) {
    this.deadlineNanos = System.nanoTime() + timeout.toNanos();
  }

  /** What is left until the deadline, but at least a millisecond. */
  Duration remaining() {
    return Duration.ofMillis(
        Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime())));
  }

  boolean isOver() {
    return deadlineNanos - System.nanoTime() <= 0;
  }

  /** How long the next attempt may take. It is short at first, to get away from a frozen node. */
  Duration attemptTimeout() {
    return Duration.ofMillis(Math.min(attemptMillis, remaining().toMillis()));
  }

  /** Gives later attempts more time, in case the node or the link is only slow. */
  void onTimeout() {
    attemptMillis = Math.min(2 * attemptMillis, TimeUnit.MINUTES.toMillis(1));
  }

  /**
   * Pauses before the next attempt. Returns false at once if there is no time for one, or the
   * thread is interrupted.
   */
  boolean pause() {
    long millis = ThreadLocalRandom.current().nextLong(pauseMillis / 2, pauseMillis + 1);
    pauseMillis = Math.min(2 * pauseMillis, MAX_PAUSE_MILLIS);
    if (remaining().toMillis() <= 2 * millis) {
      return false;
    }
    try {
      Thread.sleep(millis);
      return true;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
