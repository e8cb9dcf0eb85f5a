package io.quorate.core.election;

import io.quorate.core.state.LeaderLimits;

/**
 * A random pause after an election that has used up an epoch without giving the cluster a working
 * leader. Its range doubles each time. Pre-votes do not count, so waiting for a quorum during an
 * outage does not delay the recovery. Owned by {@link ElectionSchedule}.
 */
final class ElectionBackoff {
  private static final int MAX_LINK_TIMEOUTS = 2;

  private final LeaderLimits limits;

  /** The range of the latest pause; 0 while the cluster has a working leader. */
  private long rangeNanos;

  private long pauseNanos;

  ElectionBackoff(LeaderLimits limits) {
    this.limits = limits;
  }

  /**
   * @param roundTripNanos how long a vote takes, which two candidates must be apart
   */
  void onEpochUsed(long roundTripNanos, long random) {
    long wantedNanos = Math.max(limits.heartbeatNanos(), 2 * Math.max(rangeNanos, roundTripNanos));
    rangeNanos = Math.min(wantedNanos, MAX_LINK_TIMEOUTS * limits.linkTimeoutNanos());
    pauseNanos = Math.floorMod(random, rangeNanos + 1);
  }

  long pauseNanos() {
    return pauseNanos;
  }

  void reset() {
    rangeNanos = 0;
    pauseNanos = 0;
  }
}
