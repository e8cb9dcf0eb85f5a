package io.quorate.replication;

import io.netty.channel.EventLoop;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs a node's timers, less often while the node is idle. Owned by the core's loop. */
final class Ticker {
  private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** A tick that is less late was only delayed by other work. */
  private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final EventLoop loop;
  private final Runnable tick;

  /** Null before the start and after the stop. */
  private @Nullable Future<?> task;

  private boolean idle;
  private long lastTickNanos = System.nanoTime();

  Ticker(EventLoop loop, Runnable tick) {
    this.loop = loop;
    this.tick = tick;
  }

  void start() {
    task = loop.scheduleWithFixedDelay(tick, 0, BUSY_NANOS, TimeUnit.NANOSECONDS);
  }

  /** For how long the loop was paused before this tick; 0 if the tick is about on time. */
  long pausedBefore(long tickNanos) {
    long lateNanos = tickNanos - lastTickNanos - (idle ? IDLE_NANOS : BUSY_NANOS);
    lastTickNanos = tickNanos;
    return lateNanos > MIN_PAUSE_NANOS ? lateNanos : 0;
  }

  boolean isIdle() {
    return idle;
  }

  void setIdle(boolean nowIdle) {
    if (task != null && nowIdle != idle) {
      idle = nowIdle;
      task.cancel(false);
      long intervalNanos = idle ? IDLE_NANOS : BUSY_NANOS;
      task = loop.scheduleWithFixedDelay(tick, intervalNanos, intervalNanos, TimeUnit.NANOSECONDS);
    }
  }

  void stop() {
    if (task != null) {
      task.cancel(false);
    }
    task = null;
    idle = false;
  }
}
