package io.quorate.client.call;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** The deadline of one call, and the timing of its attempts. */
public final class Retries {
  private static final long FIRST_ATTEMPT_MILLIS = 2_000;
  private static final long FIRST_PAUSE_MILLIS = 10;
  private static final long MAX_PAUSE_MILLIS = 250;

  /** How long after a node's own timeout its response may arrive. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private static final Duration MIN_FINAL_GRACE = Duration.ofMillis(250);

  private final long deadlineNanos;
  private final long finalGraceNanos;
  private long attemptMillis = FIRST_ATTEMPT_MILLIS;
  private long pauseMillis = FIRST_PAUSE_MILLIS;

  public Retries(Duration timeout) {
    this(timeout, System.nanoTime());
  }

  Retries(Duration timeout, long startNanos) {
    this.deadlineNanos = startNanos + timeout.toNanos();
    this.finalGraceNanos =
        Math.min(GRACE.toNanos(), Math.max(MIN_FINAL_GRACE.toNanos(), timeout.toNanos() / 10));
  }

  /** Goes on with the same pauses until a later deadline. */
  public Retries extendedBy(Duration time) {
    Retries extended = new Retries(remaining().plus(time));
    extended.pauseMillis = pauseMillis;
    return extended;
  }

  /** When the wait for the last response ends. That response may settle a write's outcome. */
  long cutoffNanos() {
    return deadlineNanos + finalGraceNanos;
  }

  /** How long to wait for a node that has been given this timeout. */
  Duration responseTimeout(Duration nodeTimeout) {
    return untilCutoff(nodeTimeout.plus(GRACE));
  }

  /** Shortens a wait so that it ends by {@link #cutoffNanos}. */
  Duration untilCutoff(Duration wait) {
    return Duration.ofNanos(Math.min(wait.toNanos(), cutoffNanos() - System.nanoTime()));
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

  /** How long a long attempt has to connect, and waits before its node is first checked. */
  Duration unmonitoredTimeout() {
    return untilCutoff(Duration.ofMillis(attemptMillis / 2));
  }

  /** Gives later attempts more time, in case the node or the link is only slow. */
  void onTimeout() {
    attemptMillis = Math.min(2 * attemptMillis, TimeUnit.MINUTES.toMillis(1));
  }

  /** The pause before the next attempt; negative if there is no time for one. */
  long nextPauseMillis() {
    long millis = ThreadLocalRandom.current().nextLong(pauseMillis / 2, pauseMillis + 1);
    pauseMillis = Math.min(2 * pauseMillis, MAX_PAUSE_MILLIS);
    return remaining().toMillis() <= 2 * millis ? -1 : millis;
  }

  /**
   * Pauses before the next attempt. Returns false at once if there is no time for one, or the
   * thread is interrupted.
   */
  public boolean pause() {
    return sleep(nextPauseMillis());
  }

  /** As {@link #pause}, with a result of {@link #nextPauseMillis}. */
  public static boolean sleep(long millis) {
    if (millis < 0) {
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
