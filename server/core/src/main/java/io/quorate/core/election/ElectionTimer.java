package io.quorate.core.election;

import io.quorate.core.state.ReadLeasePromise;

/**
 * The election timeout: measures how long neither a leader nor a candidate has contacted this node.
 * The timeout is somewhat longer than the read lease that the leader requests, and at most the
 * cluster's full read lease. Owned by {@code RoleManager}.
 */
public final class ElectionTimer {
  /**
   * After all nodes have restarted, none votes for one read lease. The last leader gets another
   * half to go first, but may never return.
   */
  private static final double READ_LEASES_AT_START = 1.5;

  /** With a heartbeat every half read lease, the timeout tolerates the loss of two. */
  private static final double READ_LEASES_PER_TIMEOUT = 1.6;

  /** This node's own disk extends the wait to at most this many of the longest timeouts. */
  private static final int TIMEOUTS_FOR_DISK = 3;

  /** Buffers still deliver a transfer after its sender has failed, so its effect is limited. */
  private static final int TIMEOUTS_FOR_TRANSFER = 5;

  private final long maxTimeoutNanos;
  private long deadlineNanos;

  /**
   * The timeout that the leader's latest heartbeat set; 0 unless this node is waiting for the next
   * one.
   */
  private long timeoutNanos;

  /** Whether the latest contact came from a candidate that has this node's vote. */
  private boolean awaitsCandidate;

  private long contactNanos;
  private long readLeaseEndNanos;

  /**
   * @param readLeaseNanos the cluster's full read lease
   */
  public ElectionTimer(long readLeaseNanos) {
    this.maxTimeoutNanos = ReadLeasePromise.withMargin(readLeaseNanos);
  }

  /** Starts the timer with the longer timeout that applies after startup. */
  public void start(long nowNanos) {
    deadlineNanos = nowNanos + Math.round(READ_LEASES_AT_START * maxTimeoutNanos);
  }

  /** This node no longer waits for its leader's heartbeats, and gives a candidate time to win. */
  public void reset(long nowNanos) {
    awaitsCandidate = false;
    timeoutNanos = 0;
    deadlineNanos = nowNanos + maxTimeoutNanos;
  }

  /** A candidate that has this node's vote has made contact. */
  public void onCandidate(long nowNanos) {
    reset(nowNanos);
    awaitsCandidate = true;
    contactNanos = nowNanos;
  }

  /** The leader has made contact, and has requested this read lease. */
  public void onHeartbeat(long readLeaseNanos, long nowNanos) {
    timeoutNanos = Math.min(Math.round(READ_LEASES_PER_TIMEOUT * readLeaseNanos), maxTimeoutNanos);
    awaitsCandidate = false;
    contactNanos = nowNanos;
    readLeaseEndNanos = nowNanos + ReadLeasePromise.withMargin(readLeaseNanos);
    deadlineNanos = nowNanos + timeoutNanos;
  }

  /** The next heartbeat is late, but not because the leader has failed. */
  public void postpone(long nowNanos) {
    if (timeoutNanos > 0 && !hasExpired(nowNanos)) {
      extendTo(Math.min(nowNanos + timeoutNanos, contactNanos + maxTimeoutNanos));
    }
  }

  /** A reply waits for this node's disk, and the next request does not come before it is sent. */
  public void onReplyHeld(long nowNanos) {
    if (!hasExpired(nowNanos)) {
      long waitNanos = awaitsCandidate ? maxTimeoutNanos : timeoutNanos;
      extendTo(Math.min(nowNanos + waitNanos, contactNanos + TIMEOUTS_FOR_DISK * maxTimeoutNanos));
    }
  }

  /** A large request is arriving, and the network may have queued the next heartbeat behind it. */
  public void onTransfer(long nowNanos) {
    if (timeoutNanos > 0 && !hasExpired(nowNanos)) {
      extendTo(
          Math.min(
              nowNanos + timeoutNanos, contactNanos + TIMEOUTS_FOR_TRANSFER * maxTimeoutNanos));
    }
  }

  private void extendTo(long nanos) {
    deadlineNanos = Math.max(deadlineNanos, nanos);
  }

  /**
   * The leader's connection has closed. The leader may still be alive and rely on its read lease,
   * so that is not cut short.
   */
  public void onDisconnected() {
    if (timeoutNanos > 0) {
      timeoutNanos = 0;
      deadlineNanos = Math.min(deadlineNanos, readLeaseEndNanos);
    }
  }

  /** How much longer this node waits for its leader's next heartbeat; 0 if it waits for none. */
  public long leaderLeftNanos(long nowNanos) {
    return timeoutNanos == 0 ? 0 : Math.max(0, deadlineNanos - nowNanos);
  }

  /** How much longer this node waits for its candidate; 0 if it waits for none. */
  public long candidateLeftNanos(long nowNanos) {
    return awaitsCandidate ? Math.max(0, deadlineNanos - nowNanos) : 0;
  }

  /** Whether the leader is presumed to have failed. */
  public boolean hasExpired(long nowNanos) {
    return nowNanos > deadlineNanos;
  }
}
