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
  /** The capacity of each client's lane bounds the number of threads. */
  private static final Executor THREADS =
      Executors.newCachedThreadPool(task -> Threads.daemon("call", task));

  private final Callable<T> job;

  /** Null unless the job is running. Guarded by this. */
  private @Nullable Thread thread;

  JobTask(Scheduler scheduler, Callable<T> job, Origin origin) {
    super(scheduler, Lane.JOBS, origin);
    this.job = job;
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
