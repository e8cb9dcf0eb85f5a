package io.quorate.core.replicate;

import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.ReadLease;
import org.jspecify.annotations.Nullable;

/** The leader's heartbeats to one follower, and the contact and the read lease that they yield. */
final class FollowerHeartbeats {

  /** With each reply, the longest recent round trip shrinks by one part in this many. */
  private static final int ROUND_TRIP_DECAY = 4;

  /** Number of the latest heartbeat. Replies to earlier ones are ignored. */
  long number;

  boolean inFlight;
  long sentNanos;

  /** When the next heartbeat is due. */
  long nextNanos;

  /** The backoff after the next failure. */
  long retryNanos;

  /** The longest recent round trip. */
  long roundTripNanos;

  /** The read lease that the latest heartbeat requested. */
  long requestedReadLeaseNanos;

  /** The wall clock's offset before the latest heartbeat was sent, see {@link ReadLease}. */
  long offsetMillis;

  /**
   * The send time of the latest heartbeat to which the follower replied with its data intact. Null
   * before the first.
   */
  private @Nullable Long readLeaseFromNanos;

  private ReadLease readLease = ReadLease.NONE;

  boolean contacted;
  long lastContactNanos;

  /** How long the leader itself has been paused since the last contact. */
  long pausedNanos;

  FollowerHeartbeats(long retryNanos) {
    this.retryNanos = retryNanos;
  }

  boolean isDue(long nowNanos) {
    return !inFlight && nowNanos >= nextNanos;
  }

  void onSent(long newNumber, long wallOffsetMillis, LeaderLimits limits, long nowNanos) {
    inFlight = true;
    number = newNumber;
    sentNanos = nowNanos;
    offsetMillis = wallOffsetMillis;
    nextNanos = nowNanos + limits.heartbeatNanos();
  }

  /** Delays the next heartbeat, and doubles the delay after the next failure. */
  void backOff(LeaderLimits limits, long nowNanos) {
    nextNanos = nowNanos + retryNanos;
    retryNanos = Math.min(2 * retryNanos, limits.heartbeatMaxNanos());
  }

  /** The reply to the latest heartbeat has arrived. */
  void recordRoundTrip(long nowNanos) {
    roundTripNanos =
        Math.max(nowNanos - sentNanos, roundTripNanos - roundTripNanos / ROUND_TRIP_DECAY);
  }

  void recordContact(long nowNanos) {
    contacted = true;
    lastContactNanos = nowNanos;
    pausedNanos = 0;
  }

  boolean isSilent(long nowNanos, long timeoutNanos) {
    return nowNanos - lastContactNanos > timeoutNanos;
  }

  /**
   * With its reply, the follower has promised not to vote for another node during the read lease.
   */
  void recordReadLease() {
    readLeaseFromNanos = sentNanos;
    readLease =
        readLease.renewedBy(new ReadLease(sentNanos + requestedReadLeaseNanos, offsetMillis));
  }

  /** The follower has lost its disk, and its promise with it. */
  void forgetReadLease() {
    readLeaseFromNanos = null;
    readLease = ReadLease.NONE;
  }

  /** Whether the follower has given a read lease for a heartbeat sent at this time or later. */
  boolean hasRespondedSince(long sinceNanos) {
    return readLeaseFromNanos != null && readLeaseFromNanos >= sinceNanos;
  }

  /**
   * When the follower's read lease expires; {@link Long#MIN_VALUE} if it has given none. Not before
   * the read lease began, so that reads wait for its renewal however far the wall clock was set.
   */
  long readLeaseUntilNanos(long wallOffsetMillis) {
    return readLeaseFromNanos == null
        ? Long.MIN_VALUE
        : Math.max(readLeaseFromNanos, readLease.endNanos(wallOffsetMillis));
  }
}
