package io.quorate.loadgen.load;

import io.netty.channel.EventLoop;
import java.util.List;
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

  /** The workers that have sent a request and finished, and the sum of their working times. */
  private int finishedWorkers;

  private long workedNanos;

  private boolean started;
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
    started = true;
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
    if (started) {
      finishedWorkers++;
      workedNanos += nowNanos - startNanos;
    }
    activeWorkers--;
    if (activeWorkers == 0) {
      // Workers idle while the last requests complete. Counting that time would understate the
      // throughput of a short run.
      done.complete(
          new RunResult(workedNanos / 1e9 / Math.max(1, finishedWorkers), null, cutShort));
    }
  }

  @Override
  public void onIdle(Worker worker, boolean succeeded) {
    if (succeeded) {
      next(worker);
    } else {
      nextAfterPause(worker);
    }
  }

  /** The pause is never cancelled: the code after it checks whether the connections were closed. */
  @SuppressWarnings("FutureReturnValueIgnored")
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

  @Override
  public void end() {
    ending = true;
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
