package io.quorate.jmh;

import io.quorate.core.state.LeaderLimits;

/** Limits that no benchmark reaches. */
public final class BenchmarkLimits {

  private BenchmarkLimits() {}

  /**
   * Limits of a node that acts at these intervals.
   *
   * @param linkTimeoutNanos a follower that is silent for this long counts as lost
   * @param heartbeatNanos time between heartbeats, and between attempts to reach a follower
   */
  public static LeaderLimits limits(long linkTimeoutNanos, long heartbeatNanos) {
    return new LeaderLimits(
        /* storeBytes= */ 1L << 30,
        /* backlogBytes= */ 1L << 20,
        /* waitingWrites= */ 1024,
        /* queuedWrites= */ 1024,
        /* pendingBytes= */ 1L << 24,
        /* overdueWrites= */ 16,
        /* windowVersions= */ 1024,
        /* windowBytes= */ 1L << 24,
        /* totalWindowBytes= */ Long.MAX_VALUE,
        /* chunkBytes= */ 1 << 16,
        /* tombstones= */ 16,
        /* receipts= */ 100,
        /* receiptReserveBytes= */ 1L << 20,
        /* receiptMillis= */ 600_000,
        linkTimeoutNanos,
        heartbeatNanos,
        /* heartbeatMaxNanos= */ heartbeatNanos);
  }
}
