package io.quorate.core.health;

import io.quorate.core.data.Invariants;

/**
 * The wait before a hand-over for one reason. A switchover holds all writes, so each attempt
 * doubles the wait for this node's next one. Owned by {@code Handover}.
 */
public final class HandoverPause {

  private final HandoverReason reason;
  private final long linkTimeoutNanos;

  /** The followers that were suitable targets at the latest tick: bit f is follower f. */
  private long suitableMask;

  /** Since when each follower in {@link #suitableMask} has been suitable without interruption. */
  private final long[] suitableSinceNanos = new long[Long.SIZE];

  /** The recent attempts. Invariant: not negative. */
  private int attempts;

  private long attemptNanos;

  public HandoverPause(HandoverReason reason, long linkTimeoutNanos) {
    this.reason = reason;
    this.linkTimeoutNanos = linkTimeoutNanos;
  }

  /** Records the followers that are suitable now, and returns those whose wait is over. */
  public long update(long suitable, long nowNanos) {
    if (nowNanos - attemptNanos > reason.forgetTimeouts() * linkTimeoutNanos) {
      forgetAttempts();
    }
    long waitNanos = reason.waitTimeouts(attempts) * linkTimeoutNanos;
    long due = 0;
    for (long rest = suitable; rest != 0; rest &= rest - 1) {
      int follower = Long.numberOfTrailingZeros(rest);
      long bit = 1L << follower;
      if ((suitableMask & bit) == 0) {
        suitableSinceNanos[follower] = nowNanos;
      }
      if (nowNanos - suitableSinceNanos[follower] >= waitNanos) {
        due |= bit;
      }
    }
    suitableMask = suitable;
    return due;
  }

  /** Makes every follower begin its wait again. */
  public void restart() {
    suitableMask = 0;
  }

  public void onAttempt(int target, long nowNanos) {
    Invariants.check((suitableMask & (1L << target)) != 0, "a hand-over has a suitable target");
    attempts++;
    attemptNanos = nowNanos;
    restart();
  }

  public void forgetAttempts() {
    attempts = 0;
  }
}
