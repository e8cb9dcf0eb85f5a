package io.quorate.core.role;

import io.quorate.core.message.LeaderHealth;
import io.quorate.core.state.NodeSettings;

/**
 * Tracks whether the cluster has a working leader, from that leader's own reports. Owned by {@link
 * RoleManager}.
 */
final class LeaderMonitor {
  /**
   * After this many link timeouts or full read leases without a working leader, this node's data is
   * presumed stale.
   */
  private static final int TIMEOUTS_UNTIL_STALE = 3;

  /**
   * Link timeouts between takeover attempts, which fail for as long as the missing followers are
   * down.
   */
  private static final int TIMEOUTS_BETWEEN_TAKEOVERS = 5;

  private final NodeSettings settings;
  private long workingNanos;
  private boolean shortOfQuorum;

  /** As in the latest heartbeat. */
  private boolean stalled;

  /** Whether the leader has extended its read lease because round trips are long. */
  private boolean distant;

  /** Whether the connection has closed since the latest heartbeat and the latest early pre-vote. */
  private boolean disconnected;

  private long nextTakeoverNanos = Long.MIN_VALUE;

  LeaderMonitor(NodeSettings settings) {
    this.settings = settings;
  }

  void onHeartbeat(LeaderHealth health, long nowNanos) {
    shortOfQuorum = health.shortOfQuorum();
    stalled = health.stalled();
    distant = health.readLeaseNanos() > settings.availability().shortReadLeaseNanos();
    disconnected = false;
    if (!health.stalled()) {
      workingNanos = nowNanos;
    }
  }

  /** This node starts, or is a working leader itself. */
  void reset(long nowNanos) {
    shortOfQuorum = false;
    workingNanos = nowNanos;
  }

  /** The latest report is obsolete, because its leader is being replaced. */
  void forgetReport() {
    shortOfQuorum = false;
    distant = false;
  }

  void onDisconnected() {
    disconnected = true;
  }

  /**
   * Whether to start the pre-vote before the election timeout, so that its connections open while
   * the read leases run out. True at most once after a distant leader's connection has closed.
   */
  boolean tryEarlyPreVote() {
    boolean due = distant && disconnected;
    disconnected = false;
    return due;
  }

  /**
   * Whether this node should try to take over now. If so, the next attempt is not due for a while.
   */
  boolean tryTakeover(long nowNanos) {
    if (!shortOfQuorum || nowNanos < nextTakeoverNanos) {
      return false;
    }
    nextTakeoverNanos =
        nowNanos + TIMEOUTS_BETWEEN_TAKEOVERS * settings.limits().linkTimeoutNanos();
    return true;
  }

  boolean isStalled() {
    return stalled;
  }

  boolean isStale(long nowNanos) {
    return (nowNanos - workingNanos) / TIMEOUTS_UNTIL_STALE
        > Math.max(settings.limits().linkTimeoutNanos(), settings.readLeaseNanos());
  }
}
