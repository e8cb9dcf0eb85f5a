package io.quorate.core.membership;

/**
 * Begins the switchovers that a leader decides on by itself. A switchover holds all writes, so each
 * attempt, successful or not, doubles the wait before this node's next one.
 */
final class SwitchoverBackoff {

  private static final int SWITCHOVER_TIMEOUTS = 2;

  private final Switchover switchover;
  private final long linkTimeoutNanos;
  private final int firstWaitTimeouts;
  private final int maxDoublings;
  private final int forgetTimeouts;
  private int doublings;
  private long attemptNanos;

  /**
   * @param firstWaitTimeouts the wait before the first attempt, in link timeouts
   * @param forgetTimeouts earlier attempts are forgotten this many link timeouts after the last
   */
  SwitchoverBackoff(
      Switchover switchover,
      long linkTimeoutNanos,
      int firstWaitTimeouts,
      int maxDoublings,
      int forgetTimeouts) {
    this.switchover = switchover;
    this.linkTimeoutNanos = linkTimeoutNanos;
    this.firstWaitTimeouts = firstWaitTimeouts;
    this.maxDoublings = maxDoublings;
    this.forgetTimeouts = forgetTimeouts;
  }

  /** For how long the reason for the next attempt must have lasted. */
  long waitNanos(long nowNanos) {
    if (nowNanos - attemptNanos > forgetTimeouts * linkTimeoutNanos) {
      reset();
    }
    return (firstWaitTimeouts * linkTimeoutNanos) << doublings;
  }

  void reset() {
    doublings = 0;
  }

  void attempt(int target, long nowNanos) {
    doublings = Math.min(doublings + 1, maxDoublings);
    attemptNanos = nowNanos;
    switchover.begin(
        target, nowNanos + SWITCHOVER_TIMEOUTS * linkTimeoutNanos, outcome -> {}, nowNanos);
  }
}
