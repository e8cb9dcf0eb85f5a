package io.quorate.node;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Makes the {@link FailoverRehearsal} give way to clients, by a pause after each step that had to
 * wait for a CPU. Java's thread priorities would not do: Linux ignores them by default. With a CPU
 * to spare, there are no pauses.
 */
final class RehearsalThrottle {
  /** The limit of all pauses together, so that a node under constant load also gets prepared. */
  static final long MAX_PAUSED_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Shorter waits also occur on an idle machine. */
  private static final long MIN_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final int PAUSE_FACTOR = 15;

  private final Supplier<RehearsalPace> pace;
  private final LongConsumer sleepNanos;

  /** Invariant: at most {@link #MAX_PAUSED_NANOS}. */
  private long pausedNanos;

  RehearsalThrottle(Supplier<RehearsalPace> pace, LongConsumer sleepNanos) {
    this.pace = pace;
    this.sleepNanos = sleepNanos;
  }

  /** Pauses the rehearsal's event loop, which calls this with each step's wait for a CPU. */
  void pauseAfter(long waitedNanos) {
    if (waitedNanos < MIN_WAIT_NANOS) {
      return;
    }
    long targetNanos = Math.min(pausedNanos + PAUSE_FACTOR * waitedNanos, MAX_PAUSED_NANOS);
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
