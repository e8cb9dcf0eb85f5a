package io.quorate.core.election;

import io.quorate.core.state.Lease;

/**
 * For how long neither a leader nor a candidate has made contact with this node. Owned by {@code
 * RoleManager}.
 */
 public final class ElectionTimer {

  /** After all nodes have restarted, the last leader may be the slowest to start. */
  private static final int LEASES_AT_START = 5;

  private final long mostNanos;
  private long heardNanos;

  /**
   * @param leaseNanos after a shorter silence, a leader may still rely on this node's lease
   */
   public ElectionTimer(long leaseNanos) {
    this.mostNanos = Lease.withMargin(leaseNanos);
  }

  /** This node has just started. */
   public void start(long nowNanos) {
    heardNanos = nowNanos + (LEASES_AT_START - 1) * mostNanos;
  }

  /** A leader or a candidate has made contact. */
   public void reset(long nowNanos) {
    heardNanos = nowNanos;
  }

  /** Whether the leader must be taken for lost. */
   public boolean hasExpired(long nowNanos) {
    return nowNanos - heardNanos > mostNanos;
  }
}
