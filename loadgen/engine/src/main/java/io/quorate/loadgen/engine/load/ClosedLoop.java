package io.quorate.loadgen.engine.load;

import io.netty.channel.EventLoop;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A closed loop: each worker sends its next request when the previous one has completed. The rate
 * measures the nodes' capacity; a stall affects at most one request of each worker.
 */
final class ClosedLoop implements Pacer {
  /** Pause of a worker whose request was rejected or lost, to avoid a busy loop of failures. */
  private static final long FAILED_PAUSE_MILLIS = 20;

  private final Traffic traffic;
  private final EventLoop loop;
  private final Quota quota;
  private final CompletableFuture<RunResult> done = new CompletableFuture<>();
  private long startNanos;

  /** Workers with a request in flight, or in a pause. */
  private int activeWorkers;

  /** The workers that have had a response, and the sum of the times of their first ones. */
  private final Set<Worker> responded = new HashSet<>();

  private long firstResponsesNanos;

  /** The sum of the times of these workers' last responses. */
  private long lastResponsesNanos;

  private long responses;
  private boolean ending;
  private @Nullable String cutShort;

  ClosedLoop(Traffic traffic, EventLoop loop, Quota quota) {
    this.traffic = traffic;
    this.loop = loop;
    this.quota = quota;
  }

  @Override
  public void start(List<Worker> workers) {
    startNanos = traffic.nanoTime();
    activeWorkers = workers.size();
    workers.forEach(this::next);
  }

  private void next(Worker worker) {
    if (traffic.log().isFull()) {
      cutShort = "more than " + WriteLog.MAX_UNCONFIRMED + " writes failed";
      ending = true;
    }
    long nowNanos = traffic.nanoTime();
    if (!ending && !quota.isUsedUp(traffic.writesBegun(), nowNanos - startNanos)) {
      worker.send(Worker.WHEN_SENT);
      return;
    }
    if (responded.contains(worker)) {
      lastResponsesNanos += nowNanos - startNanos;
    }
    activeWorkers--;
    if (activeWorkers == 0) {
      done.complete(new RunResult(busyNanos(nowNanos - startNanos) / 1e9, null, cutShort));
    }
  }

  /**
   * How long the requests would have taken in the middle of a long run. Counting the time in which
   * workers idle at the end would understate the throughput of a short one. Counting the first
   * requests, which find no queue, as they are would overstate it.
   */
  private double busyNanos(long elapsedNanos) {
    int workers = responded.size();
    if (responses == workers) {
      return (double) elapsedNanos;
    }
    double worked = (double) lastResponsesNanos / workers;
    double steady = (double) (lastResponsesNanos - firstResponsesNanos) / workers;
    return Math.min(
        (double) elapsedNanos, Math.max(worked, steady * responses / (responses - workers)));
  }

  @Override
  public void onIdle(Worker worker, boolean succeeded) {
    responses++;
    if (responded.add(worker)) {
      firstResponsesNanos += traffic.nanoTime() - startNanos;
    }
    if (succeeded) {
      next(worker);
    } else {
      nextAfterPause(worker);
    }
  }

  /** The pause is never cancelled: the code after it checks whether the connections were closed. */
  private void nextAfterPause(Worker worker) {
    loop.schedule(
        () -> {
          if (!traffic.isStopped()) {
            next(worker);
          }
        },
        FAILED_PAUSE_MILLIS,
        TimeUnit.MILLISECONDS);
  }

  /** The workers account for the requests in flight, and no other requests wait to be sent. */
  @Override
  public void stopped() {
    ending = true;
  }

  @Override
  public CompletableFuture<RunResult> done() {
    return done;
  }
}
