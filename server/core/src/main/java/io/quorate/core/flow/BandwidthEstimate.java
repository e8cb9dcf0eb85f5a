package io.quorate.core.flow;

import io.quorate.core.state.Backlog;

/**
 * Estimates how much a link could take, from the time that its latest <em>round</em> has taken:
 * from one acknowledgement until the follower has all writes that were assigned by then. Without
 * it, a burst on a distant link or a slow disk could only double with each round trip.
 */
final class BandwidthEstimate {

  /** A link that shapes its traffic passes the first bytes at any speed, so growth has a limit. */
  private static final int MAX_GROWTH = 8;

  /**
   * After a round has outlasted its period, there is no growth for this many periods. A link that
   * others keep full can be free for a moment, and a burst would then hold up renewals for long.
   */
  private static final int PERIODS_WITHOUT_GROWTH = 4;

  private static final long NO_ROUND = 0;

  /** The version that ends the current round. */
  private long endVersion = NO_ROUND;

  private long startBase;
  private long startNanos;

  private long capacityBytes;
  private long validUntilNanos;
  private long fullUntilNanos = Long.MIN_VALUE;

  /**
   * @param baseNanos when the follower reached this base, or last lacked nothing
   * @param roundTripNanos the part of a round that no bandwidth can shorten
   * @param periodNanos for how long the writes in flight may last
   */
  void tick(
      Backlog backlog,
      long base,
      long baseNanos,
      long roundTripNanos,
      long periodNanos,
      long nowNanos) {
    if (nowNanos > validUntilNanos) {
      capacityBytes = 0;
    }
    if (endVersion == NO_ROUND && base < backlog.last()) {
      endVersion = backlog.last();
      startBase = base;
      startNanos = baseNanos;
    } else if (endVersion != NO_ROUND && base >= endVersion) {
      // The next round begins at the next tick, and so includes the writes that this one admits.
      long transferNanos = Math.max(1, nowNanos - startNanos - roundTripNanos);
      int maxGrowth = nowNanos < fullUntilNanos ? 1 : MAX_GROWTH;
      double growth = Math.min(maxGrowth, (double) (periodNanos - roundTripNanos) / transferNanos);
      if (growth < 1) {
        fullUntilNanos = nowNanos + PERIODS_WITHOUT_GROWTH * periodNanos;
      }
      capacityBytes = (long) (growth * backlog.bytesBetween(startBase, base));
      validUntilNanos = nowNanos + periodNanos;
      endVersion = NO_ROUND;
    }
  }

  /**
   * Forgets all rounds, because the follower's base no longer shows what the link has delivered.
   */
  void restart() {
    endVersion = NO_ROUND;
    capacityBytes = 0;
  }

  /** How many bytes may be in flight; 0 without a recent round. */
  long capacityBytes() {
    return capacityBytes;
  }
}
