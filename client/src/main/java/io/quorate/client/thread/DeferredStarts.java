package io.quorate.client.thread;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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

  /** Whoever removes a start repeats it. The callers bound the size. */
  private final Set<Runnable> waiting = ConcurrentHashMap.newKeySet();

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
    while (!tryOnce(start) && !defer(start)) {
      LockSupport.parkNanos(RETRY_NANOS);
    }
  }

  private boolean defer(Runnable start) {
    if (waiting.add(start)) {
      // If the timer cannot get a thread either, it keeps the task until wakeTimer.
      tryOnce(() -> schedule(start));
    }
    return !closed || !waiting.remove(start);
  }

  private void schedule(Runnable start) {
    timer.get().schedule(() -> resume(start), RETRY_NANOS, TimeUnit.NANOSECONDS);
  }

  private void resume(Runnable start) {
    if (waiting.remove(start)) {
      run(start);
    }
  }

  /** Gives the timer a thread, if a start waits for that. */
  void wakeTimer() {
    if (!waiting.isEmpty()) {
      tryOnce(timer.get()::prestartCoreThread);
    }
  }

  /** Precedes the timer's shutdown, which drops delayed tasks, but not those that are due. */
  void close() {
    closed = true;
    if (!waiting.isEmpty()) {
      tryOnce(() -> timer.get().execute(() -> waiting.forEach(this::resume)));
    }
  }
}
