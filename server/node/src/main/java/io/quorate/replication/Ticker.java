package io.quorate.replication;

import io.netty.channel.EventLoop;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs a node's timers every few milliseconds, except while the node is idle. Each tick schedules
 * the next. Owned by the core's loop.
 */
final class Ticker {
  static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** A tick that is less late was only delayed by other work. */
  private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final EventLoop loop;
  private final Runnable tick;

  /** Null before the start and after the stop. */
  private @Nullable Future<?> task;

  private long dueNanos;

  /** Whether the last tick has scheduled the next one later than usual. */
  private boolean idle;

  Ticker(EventLoop loop, Runnable tick) {
    this.loop = loop;
    this.tick = tick;
  }

  void start() {
    schedule(System.nanoTime(), 0);
  }

  /** For how long the loop was paused before this tick; 0 if the tick is about on time. */
  long pausedBefore(long tickNanos) {
    long lateNanos = tickNanos - dueNanos;
    return lateNanos > MIN_PAUSE_NANOS ? lateNanos : 0;
  }

  boolean isRunning() {
    return task != null;
  }

  boolean isIdle() {
    return idle;
  }

  /**
   * Ends a tick, after whose start the node has nothing to do for this long. A pause within the
   * tick makes the next one late.
   */
  void scheduleNext(long tickNanos, long idleNanos) {
    idle = idleNanos > INTERVAL_NANOS;
    reschedule(tickNanos, Math.max(idleNanos, INTERVAL_NANOS));
  }

  /** Something has happened, so the next tick comes no later than on a busy node. */
  void wake() {
    if (idle) {
      long nowNanos = System.nanoTime();
      if (dueNanos - nowNanos > INTERVAL_NANOS) {
        reschedule(nowNanos, INTERVAL_NANOS);
      }
    }
  }

  private void reschedule(long fromNanos, long delayNanos) {
    if (task != null) {
      task.cancel(false);
      schedule(fromNanos, delayNanos);
    }
  }

  private void schedule(long fromNanos, long delayNanos) {
    dueNanos = fromNanos + delayNanos;
    task = loop.schedule(tick, delayNanos, TimeUnit.NANOSECONDS);
  }

  void stop() {
    if (task != null) {
      task.cancel(false);
    }
    task = null;
    idle = false;
  }
}
