package io.quorate.client.http;

import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Ends a connection's request at its deadline. A socket's own timeout does not cover writes.
 * Thread-safe.
 *
 * <p>Scheduling a task wakes the timer's thread. So the task of one request stays, and checks the
 * deadline of whichever request is open when it runs.
 */
final class Watchdog {
  /** Runs tasks on another thread. */
  interface Timer {
    Future<?> schedule(Runnable task, long dueNanos);
  }

  private final Timer timer;
  private final LongSupplier receivedBytes;
  private final Runnable onExpired;

  /** Invariant: while a request is open, the check is due no later than its deadline. */
  private @Nullable Future<?> check;

  private long checkNanos;
  private long deadlineNanos;
  private long cutoffNanos;
  private @Nullable BooleanSupplier keepWaiting;

  /** The received bytes when the deadline was set. */
  private long creditedBytes;

  private boolean armed;
  private boolean expired;

  Watchdog(Timer timer, LongSupplier receivedBytes, Runnable onExpired) {
    this.timer = timer;
    this.receivedBytes = receivedBytes;
    this.onExpired = onExpired;
  }

  /** A response that keeps arriving moves the deadline up to the cutoff, as does the condition. */
  synchronized void arm(long nanos, long cutoff, @Nullable BooleanSupplier condition) {
    keepWaiting = condition;
    cutoffNanos = cutoff;
    creditedBytes = receivedBytes.getAsLong();
    setDeadline(nanos);
  }

  private void setDeadline(long nanos) {
    deadlineNanos = nanos;
    if (check == null || nanos - checkNanos < 0) {
      cancel();
      checkNanos = nanos;
      check = timer.schedule(() -> check(nanos), nanos);
    }
    armed = true;
  }

  synchronized void disarm() {
    armed = false;
  }

  /** Disarms, and leaves no task with the timer. */
  synchronized void cancel() {
    armed = false;
    if (check != null) {
      check.cancel(false);
      check = null;
    }
  }

  synchronized boolean hasExpired() {
    return expired;
  }

  private void check(long dueNanos) {
    if (expiresAt(dueNanos)) {
      onExpired.run();
    }
  }

  private synchronized boolean expiresAt(long dueNanos) {
    if (dueNanos != checkNanos) {
      return false; // the check was replaced just as it started
    }
    check = null;
    if (armed && deadlineNanos - dueNanos > 0) {
      setDeadline(deadlineNanos);
    } else if (armed) {
      extendOrExpire();
    }
    return expired;
  }

  private void extendOrExpire() {
    long earnedNanos =
        SlowResponses.extensionNanos(receivedBytes.getAsLong() - creditedBytes, keepWaiting);
    long extensionNanos = Math.min(earnedNanos, cutoffNanos - deadlineNanos);
    if (extensionNanos > 0) {
      arm(deadlineNanos + extensionNanos, cutoffNanos, keepWaiting);
    } else {
      expired = true;
    }
  }
}
