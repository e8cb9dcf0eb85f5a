package io.quorate.core.state;

import io.quorate.core.data.Leadership;

/**
 * The follower's side of a read lease (Ongaro's dissertation, section 6.4.1): with each reply to a
 * heartbeat, the follower promises not to vote for another node for a fixed time. The leader
 * measures that time from when it sent the heartbeat. The follower measures the read lease from its
 * reply, and adds a margin. So the read lease expires at the leader first, as long as the clock
 * drift stays within the margin.
 */
public final class ReadLeasePromise {

  /** The rates of two nodes' clocks may differ by at most one part in this many. */
  private static final int DRIFT_DIVISOR = 20;

  private Leadership holder = Leadership.NONE;
  private long untilNanos;

  /**
   * Assumes that an earlier process of this node renewed the read lease just before this one
   * started.
   *
   * @param mayBeGiven whether there was an earlier process that could have replied to a leader
   */
  public ReadLeasePromise(long readLeaseNanos, long startNanos, boolean mayBeGiven) {
    untilNanos = mayBeGiven ? startNanos + withMargin(readLeaseNanos) : startNanos;
  }

  /** The duration after which, on any node's clock, the read lease has expired for the leader. */
  public static long withMargin(long readLeaseNanos) {
    return readLeaseNanos + readLeaseNanos / DRIFT_DIVISOR;
  }

  public void renew(Leadership leader, long readLeaseNanos, long nowNanos) {
    holder = leader;
    untilNanos = Math.max(untilNanos, nowNanos + withMargin(readLeaseNanos));
  }

  /** Ends the read lease, on which no leader relies any more. */
  public void end(long nowNanos) {
    holder = Leadership.NONE;
    untilNanos = nowNanos;
  }

  /**
   * Whether the read lease has expired, or its holder is {@code resigned} and so has given it up.
   */
  public boolean isOver(Leadership resigned, long nowNanos) {
    return leftNanos(nowNanos) == 0
        || (!resigned.equals(Leadership.NONE) && resigned.equals(holder));
  }

  /** The time until the read lease expires; 0 if it has. */
  public long leftNanos(long nowNanos) {
    return Math.max(0, untilNanos - nowNanos);
  }
}
