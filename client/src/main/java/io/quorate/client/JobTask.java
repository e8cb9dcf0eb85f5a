package io.quorate.client;

import io.quorate.client.http.Threads;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Runs a blocking method of the client on a pooled thread. This serves the asynchronous calls that
 * make several requests, run the application's code or read a stream.
 */
final class JobTask<T> extends Task<T> {
  /** The capacity of each client's lanes bounds the number of threads. */
  private static final Executor THREADS =
      Executors.newCachedThreadPool(task -> Threads.daemon("call", task));

  /** Deeper calls share a lane and a budget, so that both stay bounded. */
  static final int MAX_DEPTH = 4;

  private static final ThreadLocal<Integer> DEPTH = ThreadLocal.withInitial(() -> 0);

  private final Callable<T> job;
  private final int depth;

  /** Null unless the job is running. Guarded by this. */
  private @Nullable Thread thread;

  JobTask(Scheduler scheduler, Callable<T> job, Origin origin) {
    super(scheduler, Lane.ofJob(callerDepth()), origin);
    this.job = job;
    this.depth = callerDepth();
  }

  /** The fallback of a task that was submitted at this {@link #callerDepth}. */
  JobTask(Task<T> replaced, Callable<T> job, int depth) {
    super(replaced, Lane.ofJob(depth));
    this.job = job;
    this.depth = depth;
  }

  /** In how many jobs and callbacks a call from the current thread is nested. */
  static int callerDepth() {
    return Callbacks.isCurrentThread() ? 1 : DEPTH.get();
  }

  @Override
  void start() {
    if (new Retries(scheduler.timeout, startNanos).isOver()) {
      scheduler.finish(this, null, UnavailableException.waitedTooLong());
      return;
    }
    result.whenComplete((value, failure) -> interrupt());
    try {
      THREADS.execute(this::run);
    } catch (OutOfMemoryError noThread) {
      scheduler.finish(this, null, noThread);
    }
  }

  private void run() {
    DEPTH.set(Math.min(depth + 1, MAX_DEPTH));
    try {
      T value = callUnlessCancelled();
      scheduler.loop.execute(() -> scheduler.finish(this, value, null));
    } catch (Exception | Error failure) {
      scheduler.loop.execute(() -> scheduler.finish(this, null, failure));
    }
  }

  private T callUnlessCancelled() throws Exception {
    setThread(Thread.currentThread());
    try {
      if (result.isDone()) {
        throw UnavailableException.interrupted();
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
