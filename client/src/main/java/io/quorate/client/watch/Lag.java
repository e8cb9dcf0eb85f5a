package io.quorate.client.watch;

import io.quorate.client.Revision;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Compares a live copy with the leader's recent positions. Events keep arriving from a node that
 * lags, or over a narrow link, so their arrival alone does not show that the copy is up to date.
 * Guarded by the lock of its {@link Watches}.
 */
final class Lag {
  /** How long a position vouches for later events: until the next is requested, and can arrive. */
  static final long TRUST_NANOS = LeaderPoller.INTERVAL_NANOS + TimeUnit.SECONDS.toNanos(2);

  /** A node that takes longer to reach a position leaves the copy stale. */
  private static final long MAX_LAG_NANOS = TimeUnit.SECONDS.toNanos(6);

  /** An older position than these could not make the copy current. */
  private static final int MAX_AWAITED = 3;

  /** The positions that the copy has yet to reach, oldest first. */
  private final Deque<LeaderPositions.Position> awaited = new ArrayDeque<>(MAX_AWAITED);

  private long trustedUntilNanos;

  /** Starts from a position that the copy must reach before any event counts. */
  Lag(LeaderPositions.Position start) {
    trustedUntilNanos = start.requestedNanos() + TRUST_NANOS;
  }

  void await(LeaderPositions.Position leader) {
    if (awaited.size() == MAX_AWAITED) {
      awaited.remove();
    }
    awaited.add(leader);
  }

  /** Whether a node that has sent this position is too far behind the leader to stay with. */
  boolean isExcessive(Revision position, long arrivalNanos) {
    return awaited.stream()
        .filter(leader -> leader.lastVersion() > position.version())
        .anyMatch(leader -> arrivalNanos - leader.requestedNanos() > MAX_LAG_NANOS);
  }

  /** When a copy at this position was last up to date, given the arrival of its last event. */
  long freshNanos(Revision position, long arrivalNanos) {
    while (!awaited.isEmpty() && awaited.element().lastVersion() <= position.version()) {
      trustedUntilNanos = awaited.remove().requestedNanos() + TRUST_NANOS;
    }
    return arrivalNanos - trustedUntilNanos > 0 ? trustedUntilNanos : arrivalNanos;
  }
}
