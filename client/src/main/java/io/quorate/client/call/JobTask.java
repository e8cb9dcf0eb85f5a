package io.quorate.client.call;

import io.quorate.client.thread.Callbacks;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a blocking method of the client on a pooled thread. This serves the asynchronous calls that
 * make several requests, run the application's code or read a stream.
 */
final class JobTask<T> extends Task<T> {
  /**
   * Each level has its own group and budget. Deeper calls are refused, so that both stay bounded.
   */
  static final int MAX_DEPTH = 16;

  private static final ThreadLocal<Integer> DEPTH = ThreadLocal.withInitial(() -> 0);

  /** When the cluster last served a request of the job. Null unless the job reports that. */
  @Nullable LongSupplier servedNanos;

  private final Callable<T> job;
  private final int depth;

  /** Whether the job runs a function of the application. */
  private final boolean hasFunction;

  /** Null unless the job may deadlock. */
  private @Nullable Future<?> watchdog;

  /** Null unless the job is running. Guarded by this. */
  private @Nullable Thread thread;

  private volatile boolean returned;

  JobTask(Scheduler scheduler, Callable<T> job, boolean hasFunction, Origin origin) {
    super(scheduler, CallGroup.ofJob(callerDepth()), origin);
    this.job = job;
    this.depth = callerDepth();
    this.hasFunction = hasFunction;
  }

  /** The fallback of a task that was submitted at this {@link #callerDepth}. */
  JobTask(Task<T> replaced, Callable<T> job, int depth) {
    super(replaced, CallGroup.ofJob(depth));
    this.job = job;
    this.depth = depth;
    this.hasFunction = false;
  }

  /** In how many jobs and callbacks a call from the current thread is nested. */
  static int callerDepth() {
    return Callbacks.isCurrentThread() ? 1 : DEPTH.get();
  }

  @Override
  void start() {
    if (new Retries(scheduler.timeout, startNanos).isOver()) {
      scheduler.finish(this, null, Failures.waitedTooLong());
      return;
    }
    result.whenComplete((value, failure) -> interrupt());
    try {
      scheduler.jobThreads.execute(this::run);
    } catch (OutOfMemoryError noThread) {
      scheduler.finish(this, null, Failures.noThread());
      return;
    }
    if (hasFunction && origin == Origin.NESTED) {
      long nanos = scheduler.timeout.toNanos();
      watchdog =
          scheduler.loop.scheduleWithFixedDelay(
              scheduler.guarded(() -> scheduler.expireWaitersOf(this)),
              nanos,
              nanos,
              TimeUnit.NANOSECONDS);
    }
  }

  @Override
  boolean isOverdue(long nowNanos) {
    return returned;
  }

  @Override
  void stop() {
    if (watchdog != null) {
      watchdog.cancel(false);
    }
  }

  @Override
  boolean writes() {
    return order != null;
  }

  private void finish(@Nullable T value, @Nullable Throwable failure) {
    stop();
    if (aborted) {
      scheduler.callbacks.execute(() -> discard(value));
      return;
    }
    if (servedNanos != null) {
      scheduler.onServed(this, servedNanos.getAsLong());
    }
    scheduler.finish(this, value, failure);
  }

  private void run() {
    DEPTH.set(depth + 1);
    try {
      T value = callUnlessCancelled();
      scheduler.loop.execute(scheduler.guarded(() -> finish(value, null)));
    } catch (Throwable failure) {
      scheduler.loop.execute(scheduler.guarded(() -> finish(null, failure)));
    } finally {
      returned = true;
    }
  }

  private T callUnlessCancelled() throws Exception {
    setThread(Thread.currentThread());
    try {
      if (result.isDone()) {
        throw Failures.interrupted();
      }
      return job.call();
    } finally {
      setThread(null);
    }
  }

  private synchronized void setThread(@Nullable Thread running) {
    thread = running;
  }

  private synchronized void interrupt() {
    if (thread != null) {
      thread.interrupt();
    }
  }
}
