package io.quorate.client.call;

import io.quorate.client.CallReport;
import io.quorate.client.ClientListener;
import io.quorate.client.cluster.Router;
import io.quorate.client.thread.ClientThreads;
import io.quorate.client.thread.FailureLog;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Delivers reports to the application's {@link ClientListener}. Thread-safe. */
public final class Reporter {
  private static final int MAX_QUEUED = 65_536;

  /** A call that has begun. */
  final class Observation {
    private final CallReport.Kind kind;
    private final Optional<Object> context;
    private final Instant start = Instant.now();
    private final long startNanos = System.nanoTime();

    private Observation(CallReport.Kind kind, Optional<Object> context) {
      this.kind = kind;
      this.context = context;
    }

    /** Gives the calls of a job this call's context. */
    <T> Callable<T> continueIn(Callable<T> job) {
      return withContext(job, context);
    }

    void end(int attempts, @Nullable Throwable failure) {
      Duration duration = Duration.ofNanos(System.nanoTime() - startNanos);
      var report =
          new CallReport(kind, start, duration, attempts, Optional.ofNullable(failure), context);
      deliver(() -> listener.onCall(report));
    }
  }

  private final ClientListener listener;
  private final Executor thread;
  private final FailureLog log;
  private final Semaphore capacity = new Semaphore(MAX_QUEUED);

  /** While a thread runs a job: the context of the thread that has submitted the job. */
  @SuppressWarnings("ThreadLocalUsage") // each client has its own listener
  private final ThreadLocal<Optional<Object>> inherited = new ThreadLocal<>();

  public Reporter(ClientListener listener, ClientThreads threads) {
    this.listener = listener;
    this.thread = threads.newPool("listener", 1);
    this.log = new FailureLog(threads.callbacks(), "the client's listener has missed a report:");
  }

  /** Begins a call of the application, on its thread. */
  Observation begin(CallReport.Kind kind) {
    return new Observation(kind, currentContext());
  }

  private Optional<Object> currentContext() {
    Optional<Object> ofJob = inherited.get();
    try {
      return ofJob != null ? ofJob : Optional.ofNullable(listener.captureContext());
    } catch (Throwable thrown) {
      log.add(thrown.toString());
      return Optional.empty();
    }
  }

  <T> Callable<T> withContext(Callable<T> job) {
    return withContext(job, currentContext());
  }

  private <T> Callable<T> withContext(Callable<T> job, Optional<Object> context) {
    return () -> {
      inherited.set(context);
      try {
        return job.call();
      } finally {
        inherited.remove();
      }
    };
  }

  /** Begins a call on a thread that must not run the application's code. */
  Observation beginInBackground(CallReport.Kind kind) {
    return new Observation(kind, Optional.empty());
  }

  public void onLeaderChange(Router.Route leader) {
    deliver(() -> listener.onLeaderChange(leader.url().toString(), leader.epoch()));
  }

  private void deliver(Runnable report) {
    if (capacity.tryAcquire()) {
      thread.execute(() -> run(report));
    } else {
      log.add("it is " + MAX_QUEUED + " reports behind");
    }
  }

  /** Synchronized, because a report that comes after the client's end has a thread of its own. */
  private synchronized void run(Runnable report) {
    capacity.release();
    try {
      report.run();
    } catch (Throwable thrown) {
      log.add(thrown.toString());
    }
  }
}
