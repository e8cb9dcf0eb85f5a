package io.quorate.http.forward;

import java.util.concurrent.TimeUnit;

/**
 * Where a request stands among those that wait for a connection.
 *
 * @param keepsLock whether the request renews or releases a lock, and so overtakes all others
 * @param freshUntilNanos from then on, the request has too little time left to be confirmed by a
 *     busy leader, and lets others go first
 */
record Urgency(boolean keepsLock, long freshUntilNanos) {

  /** A busy leader confirms a write well within this time, once it has left the leader's queue. */
  private static final long CONFIRMATION_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** For a request that only takes its turn. */
  static final Urgency IN_TURN = new Urgency(false, Long.MAX_VALUE);

  static Urgency of(boolean keepsLock, long startNanos, long deadlineNanos) {
    long neededNanos = Math.min((deadlineNanos - startNanos) / 2, CONFIRMATION_NANOS);
    return new Urgency(keepsLock, deadlineNanos - neededNanos);
  }
}
