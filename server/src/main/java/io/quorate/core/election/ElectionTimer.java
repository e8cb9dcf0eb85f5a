package io.quorate.core.election;

import io.quorate.core.state.Lease;

/**
 * The election timeout: measures how long neither a leader nor a candidate has contacted this node.
 * Owned by {@code RoleManager}.
 */
public final class ElectionTimer {

  /** After all nodes have restarted, the last leader may be the slowest to start. */
  private static final int LEASES_AT_START = 5;

  private final long timeoutNanos;
  private long lastContactNanos;

  /**
   * @param leaseNanos the minimum timeout, since a leader may rely on this node's lease until then
   */
  public ElectionTimer(long leaseNanos) {
    this.timeoutNanos = Lease.withMargin(leaseNanos);
  }

  /** Starts the timer with the longer timeout that applies after startup. */
  public void start(long nowNanos) {
    lastContactNanos = nowNanos + (LEASES_AT_START - 1) * timeoutNanos;
  }

  /** A leader or a candidate has made contact. */
  public void reset(long nowNanos) {
    lastContactNanos = nowNanos;
  }

  /** Whether the leader is presumed to have failed. */
  public boolean hasExpired(long nowNanos) {
    return nowNanos - lastContactNanos > timeoutNanos;
  }
}
