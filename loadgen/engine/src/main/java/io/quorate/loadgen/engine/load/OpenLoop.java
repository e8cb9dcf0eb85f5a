package io.quorate.loadgen.engine.load;

import io.netty.channel.EventLoop;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An open loop: requests start on schedule, whether or not earlier ones have completed, and their
 * latency is measured from the scheduled start. A request that is due while every worker is busy
 * waits for one, and this wait is part of its latency.
 *
 * <p>The queue of waiting requests is the schedule itself, from {@link #nextNanos} to now. It takes
 * no memory, leaves out no request, and keeps their order. A request that has waited {@link
 * #MAX_WAIT} ends the run.
 */
final class OpenLoop implements Pacer {
  static final Duration MAX_WAIT = Duration.ofSeconds(30);

  /** Time from the start of the run to the start of its schedule. */
  private static final long LEAD_NANOS = 1_000_000;

  private final Traffic traffic;
  private final EventLoop loop;
  private final ResumableSchedule schedule;
  private final Quota quota;
  private final RateCheck rate = new RateCheck();
  private final CompletableFuture<RunResult> done = new CompletableFuture<>();
  private final ArrayDeque<Worker> idle = new ArrayDeque<>();
  private int workers;
  private long originNanos;

  /** When the next request is to start, by {@link Traffic#nanoTime}. */
  private long nextNanos;

  /** Whether no further request is to start. */
  private boolean finished;

  /** When the latest request was due, and when it completed. */
  private long lastStartNanos;

  private long lastResponseNanos;

  private boolean timerSet;
  private @Nullable String cutShort;

  OpenLoop(Traffic traffic, EventLoop loop, ResumableSchedule schedule, Quota quota) {
    this.traffic = traffic;
    this.loop = loop;
    this.schedule = schedule;
    this.quota = quota;
  }

  @Override
  public void start(List<Worker> all) {
    originNanos = traffic.nanoTime() + LEAD_NANOS - schedule.backlogNanos();
    lastStartNanos = originNanos;
    lastResponseNanos = originNanos + schedule.backlogNanos();
    workers = all.size();
    idle.addAll(all);
    readSchedule();
    setTimer();
  }

  private void advance() {
    lastStartNanos = nextNanos;
    schedule.advance();
    readSchedule();
  }

  private void readSchedule() {
    long fromOriginNanos = schedule.nextNanos();
    nextNanos = originNanos + fromOriginNanos;
    if (quota.isUsedUp(traffic.writesBegun(), fromOriginNanos)) {
      finish(null);
    }
  }

  private void finish(@Nullable String reason) {
    finished = true;
    cutShort = reason;
  }

  /** Counts requests that are due but will not be sent as failed. */
  private void dropDue(long nowNanos) {
    while (!finished && nextNanos <= nowNanos) {
      rate.started();
      traffic.drop();
      advance();
    }
  }

  private void setTimer() {
    if (finished) {
      endWhenAllAreIdle();
    } else if (!timerSet && !idle.isEmpty()) {
      timerSet = true;
      loop.schedule(this::due, nextNanos - traffic.nanoTime(), TimeUnit.NANOSECONDS);
    }
  }

  private void due() {
    timerSet = false;
    if (traffic.isStopped()) {
      return;
    }
    for (Worker worker = idle.peek(); worker != null && !finished; worker = idle.peek()) {
      long nowNanos = traffic.nanoTime();
      if (nextNanos > nowNanos) {
        break;
      }
      idle.remove();
      sendNext(worker, nowNanos, nowNanos - nextNanos);
    }
    setTimer();
  }

  /**
   * @param lateNanos how long the request was due while a worker was free for it
   */
  private void sendNext(Worker worker, long nowNanos, long lateNanos) {
    traffic.recording().late().succeeded(lateNanos);
    rate.started();
    worker.send(nextNanos);
    advance();
    if (finished) {
      return;
    }
    if (nowNanos - nextNanos > MAX_WAIT.toNanos()) {
      dropDue(nowNanos);
      finish("requests waited " + MAX_WAIT.toSeconds() + " s for a connection");
    } else if (traffic.log().isFull()) {
      dropDue(nowNanos);
      finish("more than " + WriteLog.MAX_UNCONFIRMED + " writes failed");
    }
  }

  @Override
  public void onIdle(Worker worker, boolean succeeded) {
    long nowNanos = traffic.nanoTime();
    if (succeeded) {
      rate.succeeded(worker.intendedNanos() - originNanos, nowNanos - originNanos);
      schedule.succeeded(nowNanos - worker.intendedNanos());
    }
    if (worker.intendedNanos() == lastStartNanos) {
      lastResponseNanos = nowNanos;
    }
    if (!finished && idle.isEmpty() && nextNanos <= nowNanos) {
      sendNext(worker, nowNanos, 0);
      return;
    }
    idle.add(worker);
    setTimer();
  }

  /** A run that is limited by time lasts until its end, even if no further request is due. */
  private void endWhenAllAreIdle() {
    if (idle.size() < workers || done.isDone()) {
      return;
    }
    long elapsedNanos = traffic.nanoTime() - originNanos;
    long lengthNanos = quota.isCounted() ? lastStartNanos - originNanos : quota.nanos();
    if (cutShort != null) {
      complete(elapsedNanos - schedule.backlogNanos());
    } else if (elapsedNanos >= lengthNanos) {
      complete(schedule.pause(lengthNanos, lastResponseNanos - originNanos));
    } else if (!timerSet) {
      timerSet = true;
      loop.schedule(this::due, lengthNanos - elapsedNanos, TimeUnit.NANOSECONDS);
    }
  }

  private void complete(long nanos) {
    done.complete(new RunResult(nanos / 1e9, rate.isReached(), cutShort));
  }

  @Override
  public void stopped() {
    if (!finished) {
      dropDue(traffic.nanoTime());
      finish(StopSignal.STOPPED);
    }
  }

  @Override
  public CompletableFuture<RunResult> done() {
    return done;
  }
}
