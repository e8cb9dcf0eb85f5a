package io.quorate.core.sim.clients;

import io.quorate.core.sim.world.Plan;

/** Splits the timeout of one call into attempts, as the Java, Python and TypeScript clients do. */
public final class CallAttempts {

  /** What a client does after {@code queue_timeout}. */
  public enum AfterQueueTimeout {
    /** Each further attempt gets all the remaining time. The clients do this. */
    KEEPS_ITS_PLACE,

    /** A planted fault: the next attempt is short again. */
    REJOINS_THE_QUEUE
  }

  /** The clients' default: 10 s with default settings. */
  public static final long CALL_TIMEOUT_NANOS = 5 * Plan.LINK_TIMEOUT_NANOS;

  private final AfterQueueTimeout rule;
  private final long deadlineNanos;
  private long limitNanos = Plan.LINK_TIMEOUT_NANOS;
  private long startedNanos;

  CallAttempts(AfterQueueTimeout rule, long nowNanos) {
    this.rule = rule;
    this.deadlineNanos = nowNanos + CALL_TIMEOUT_NANOS;
  }

  boolean isOver(long nowNanos) {
    return nowNanos >= deadlineNanos;
  }

  /** Begins an attempt, and returns its timeout. */
  long begin(long nowNanos) {
    startedNanos = nowNanos;
    return Math.min(limitNanos, deadlineNanos - nowNanos);
  }

  void onFailed(boolean queueTimeout, long nowNanos) {
    if (queueTimeout && rule == AfterQueueTimeout.KEEPS_ITS_PLACE) {
      limitNanos = CALL_TIMEOUT_NANOS;
    } else if (nowNanos - startedNanos >= limitNanos) {
      limitNanos *= 2;
    }
  }
}
