package io.quorate.peer.link;

import java.util.concurrent.TimeUnit;

/**
 * How much earlier than its due time a link's timer is set, learnt from how late its timers fire:
 * the kernel takes some time to wake a thread, most of all on a machine that had gone idle. A loop
 * that wakes early spins until the due time, so the lead has two bounds: a maximum length, and a
 * share of one core's CPU time.
 *
 * <p>The lead follows a quantile of the lateness by stochastic approximation (Robbins and Monro,
 * 1951): up by a fraction of a fixed step after each timer that was later than the lead, down by
 * the rest of it after each that was not. One outlier, however large, moves it by less than a step.
 *
 * <p>Pure arithmetic; owned by the code that sets the timers.
 */
final class TimerLead {

  static final long MAX_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

  /** At most one part in this many of one core's CPU time may be spent spinning. */
  static final int SPIN_SHARE = 50;

  /** The maximum spin budget that can accumulate in a quiet period. */
  static final long MAX_BUDGET_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** Share of the timers that should fire before the lead is over. */
  private static final double QUANTILE = 0.6;

  private static final double STEP_NANOS = 1_000;

  /** Estimate of the lateness. Invariant: 0 to {@link #MAX_NANOS}. */
  private double latenessNanos;

  /** Time that may still be spent spinning; one wait may overdraw it. */
  private long budgetNanos = MAX_BUDGET_NANOS;

  private long refilledAtNanos;

  TimerLead(long nowNanos) {
    refilledAtNanos = nowNanos;
  }

  /** How much earlier to set a timer now: 0 to {@link #MAX_NANOS}. */
  long nanos(long nowNanos) {
    refill(nowNanos);
    return budgetNanos > 0 ? (long) latenessNanos : 0;
  }

  /**
   * A timer fired.
   *
   * @param lateNanos how long after the moment that it was set for
   * @param spinNanos time left until the write is due; 0 or less if it is due already
   */
  void fired(long lateNanos, long spinNanos) {
    double step = lateNanos > latenessNanos ? QUANTILE : QUANTILE - 1;
    latenessNanos = Math.min(Math.max(latenessNanos + step * STEP_NANOS, 0), (double) MAX_NANOS);
    budgetNanos -= Math.max(spinNanos, 0);
  }

  private void refill(long nowNanos) {
    long earned = (nowNanos - refilledAtNanos) / SPIN_SHARE;
    refilledAtNanos += earned * SPIN_SHARE;
    budgetNanos = Math.min(budgetNanos + earned, MAX_BUDGET_NANOS);
  }
}
