package io.quorate.core.election;

import io.quorate.core.state.Lease;

/**
 * The election timeout: measures how long neither a leader nor a candidate has contacted this node.
 * The timeout is somewhat longer than the lease that the leader requests, and at most the cluster's
 * full lease. Owned by {@code RoleManager}.
 */
public final class ElectionTimer {
  /** After all nodes have restarted, the last leader may be the slowest to start. */
  private static final int LEASES_AT_START = 5;

  /** With a heartbeat every half lease, the timeout tolerates the loss of two. */
  private static final double LEASES_PER_TIMEOUT = 1.6;

  private final long maxTimeoutNanos;
  private long deadlineNanos;

  /**
   * The timeout that the leader's latest heartbeat set; 0 unless this node is waiting for the next
   * one.
   */
  private long timeoutNanos;

  private long heartbeatNanos;
  private long leaseEndNanos;

  /**
   * @param leaseNanos the cluster's full lease
   */
  public ElectionTimer(long leaseNanos) {
    this.maxTimeoutNanos = Lease.withMargin(leaseNanos);
  }

  /** Starts the timer with the longer timeout that applies after startup. */
  public void start(long nowNanos) {
    deadlineNanos = nowNanos + LEASES_AT_START * maxTimeoutNanos;
  }

  /** This node no longer waits for its leader's heartbeats, and gives a candidate time to win. */
  public void reset(long nowNanos) {
    timeoutNanos = 0;
    deadlineNanos = nowNanos + maxTimeoutNanos;
  }

  /** The leader has made contact, and has requested this lease. */
  public void onHeartbeat(long leaseNanos, long nowNanos) {
    timeoutNanos = Math.min(Math.round(LEASES_PER_TIMEOUT * leaseNanos), maxTimeoutNanos);
    heartbeatNanos = nowNanos;
    leaseEndNanos = nowNanos + Lease.withMargin(leaseNanos);
    deadlineNanos = nowNanos + timeoutNanos;
  }

  /** The next heartbeat is late, but not because the leader has failed. */
  public void postpone(long nowNanos) {
    if (timeoutNanos > 0 && !hasExpired(nowNanos)) {
      deadlineNanos = Math.min(nowNanos + timeoutNanos, heartbeatNanos + maxTimeoutNanos);
    }
  }

  /**
   * The leader's connection has closed. The leader may still be alive and rely on its lease, so
   * that is not cut short.
   */
  public void onDisconnected() {
    if (timeoutNanos > 0) {
      timeoutNanos = 0;
      deadlineNanos = Math.min(deadlineNanos, leaseEndNanos);
    }
  }

  /** How much longer this node waits for its leader's next heartbeat; 0 if it waits for none. */
  public long leaderLeftNanos(long nowNanos) {
    return timeoutNanos == 0 ? 0 : Math.max(0, deadlineNanos - nowNanos);
  }

  /** Whether the leader is presumed to have failed. */
  public boolean hasExpired(long nowNanos) {
    return nowNanos > deadlineNanos;
  }
}
