package io.quorate.node;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Makes the {@link FailoverRehearsal} give way to clients, by a pause after each long step. Java's
 * thread priorities would not do: Linux ignores them by default. A step is timed by the wall clock,
 * so the pauses grow on a machine that lacks CPU time.
 */
final class RehearsalThrottle {
  /** The limit of all pauses together, so that a node under constant load also gets prepared. */
  static final long MAX_PAUSED_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Shorter steps have loaded few classes. Pauses after them would only fire the nodes' timers. */
  private static final long MIN_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final int PAUSE_FACTOR = 9;

  private final Supplier<RehearsalPace> pace;
  private final LongConsumer sleepNanos;

  /** Invariant: at most {@link #MAX_PAUSED_NANOS}. */
  private long pausedNanos;

  RehearsalThrottle(Supplier<RehearsalPace> pace, LongConsumer sleepNanos) {
    this.pace = pace;
    this.sleepNanos = sleepNanos;
  }

  /** Pauses the rehearsal's event loop, which calls this after a step of the given duration. */
  void pauseAfter(long stepNanos) {
    if (stepNanos < MIN_STEP_NANOS) {
      return;
    }
    long targetNanos = Math.min(pausedNanos + PAUSE_FACTOR * stepNanos, MAX_PAUSED_NANOS);
    while (pausedNanos < targetNanos && pace.get() == RehearsalPace.REDUCED) {
      long nanos = Math.min(POLL_NANOS, targetNanos - pausedNanos);
      sleepNanos.accept(nanos);
      pausedNanos += nanos;
    }
  }

  /** Does not park the thread, because each new task of an event loop would wake it. */
  static void sleep(long nanos) {
    try {
      TimeUnit.NANOSECONDS.sleep(nanos);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
