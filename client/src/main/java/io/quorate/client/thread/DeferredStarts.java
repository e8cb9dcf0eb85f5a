package io.quorate.client.thread;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Repeats the starts of threads that have failed because the process was at its limit. A start is
 * an action that either succeeds or has no effect. Thread-safe.
 */
final class DeferredStarts {
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Supplier<ScheduledThreadPoolExecutor> timer;

  /** Guarded by this, like the next field. The callers bound the size. */
  private final Set<Runnable> waiting = new LinkedHashSet<>();

  private boolean scheduled;

  /** Once set, the timer takes no further tasks. */
  private volatile boolean closed;

  DeferredStarts(Supplier<ScheduledThreadPoolExecutor> timer) {
    this.timer = timer;
  }

  /** Returns false if there is no thread to be had. */
  static boolean tryOnce(Runnable start) {
    try {
      start.run();
      return true;
    } catch (OutOfMemoryError noThread) {
      return false;
    }
  }

  /** Runs a start now, or as soon as it succeeds. Blocks only after {@link #close}. */
  void run(Runnable start) {
    if (!tryOnce(start)) {
      defer(start);
      if (closed) {
        drain();
      }
    }
  }

  private synchronized void defer(Runnable start) {
    waiting.add(start);
    schedule();
  }

  private synchronized void schedule() {
    if (!scheduled) {
      scheduled = true;
      // If the timer lacks a thread as well, the starts wait for another caller of retry.
      tryOnce(() -> timer.get().schedule(this::onTimer, RETRY_NANOS, TimeUnit.NANOSECONDS));
    }
  }

  private synchronized void onTimer() {
    scheduled = false;
    if (!retry()) {
      schedule();
    }
  }

  /** Repeats each start once. Returns whether all have succeeded. */
  synchronized boolean retry() {
    for (Runnable start : List.copyOf(waiting)) {
      if (tryOnce(start)) {
        waiting.remove(start);
      }
    }
    if (waiting.isEmpty()) {
      scheduled = false;
    }
    return waiting.isEmpty();
  }

  private void drain() {
    while (!retry()) {
      LockSupport.parkNanos(RETRY_NANOS);
    }
  }

  /** Precedes the timer's shutdown, which drops delayed tasks, but not those that are due. */
  void close() {
    closed = true;
    if (!retry()) {
      tryOnce(() -> timer.get().execute(this::drain));
    }
  }
}
