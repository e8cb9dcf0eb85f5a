package io.quorate.core.flow;

import io.quorate.core.health.VersionAges;
import io.quorate.core.state.Backlog;

/**
 * Remembers the most bytes that were both sent to a follower and acknowledged within one period. So
 * a burst after idle time takes one round trip on a link that has delivered such a burst before.
 * Light traffic does not lower the figure, because it says nothing about what the link could take.
 */
final class ProvenCapacity {

  /** A link may have become narrow while it was idle. It then queues at most this much, once. */
  private static final long MAX_BYTES = 2 << 20;

  /**
   * After a write was late, nothing is proven for this many periods. A link that others keep full
   * can be free for a moment.
   */
  private static final int PERIODS_WITHOUT_PROOF = 4;

  /** The assigned versions. Old ones were assigned more than a period ago. */
  private final VersionAges assigned = new VersionAges();

  private long bytes;
  private long lateUntilNanos = Long.MIN_VALUE;

  void tick(Backlog backlog, long base, long periodNanos, long nowNanos) {
    assigned.tick(backlog.last(), periodNanos, nowNanos);
    if (base < assigned.oldThrough()) {
      bytes = 0;
      lateUntilNanos = nowNanos + PERIODS_WITHOUT_PROOF * periodNanos;
    } else if (nowNanos >= lateUntilNanos) {
      long deliveredBytes = backlog.bytesBetween(assigned.oldThrough(), base);
      bytes = Math.max(bytes, Math.min(deliveredBytes, MAX_BYTES));
    }
  }

  /** A new session may take another route. The versions through this one prove nothing about it. */
  void restartAt(long version) {
    assigned.restartAt(version);
    bytes = 0;
  }

  /** How many bytes may be in flight. */
  long bytes() {
    return bytes;
  }
}
