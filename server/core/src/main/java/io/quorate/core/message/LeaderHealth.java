package io.quorate.core.message;

/**
 * What a heartbeat reports about the leader's contact with its followers.
 *
 * @param readLeaseNanos the read lease that the leader requests with this heartbeat; 0 for the
 *     cluster's full read lease
 * @param stalled whether the leader does not serve, or so few followers respond that another node
 *     may lead
 * @param shortOfQuorum whether too few followers respond for a write with the default quorum
 * @param receiverLags whether the follower that gets this heartbeat is too far behind to confirm a
 *     write soon
 */
public record LeaderHealth(
    long readLeaseNanos, boolean stalled, boolean shortOfQuorum, boolean receiverLags) {
  /** The shortest read lease, which leaves the follower free to vote. */
  public static final long NO_READ_LEASE_NANOS = 1;

  /** Assumed if the sender reports nothing. */
  public static final LeaderHealth UNREPORTED = requesting(0);

  /** Requests this read lease, and reports no problem. */
  public static LeaderHealth requesting(long readLeaseNanos) {
    return new LeaderHealth(readLeaseNanos, false, false, false);
  }

  public LeaderHealth withStalled(boolean isStalled) {
    return new LeaderHealth(readLeaseNanos, isStalled, shortOfQuorum, receiverLags);
  }

  public LeaderHealth withShortOfQuorum(boolean isShort) {
    return new LeaderHealth(readLeaseNanos, stalled, isShort, receiverLags);
  }

  public LeaderHealth withReceiverLagging(boolean lags) {
    return new LeaderHealth(readLeaseNanos, stalled, shortOfQuorum, lags);
  }
}
