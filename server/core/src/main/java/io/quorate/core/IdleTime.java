package io.quorate.core;

import io.quorate.core.leader.Leader;
import io.quorate.core.queue.WriteQueue;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState.FollowerRole;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.NodeState;

/**
 * Decides for how long a node can do without ticks. That is only while it does nothing but exchange
 * heartbeats. Its other timers then last seconds, and no client waits for one.
 */
record IdleTime(
    NodeState state,
    ClusterClock clock,
    RoleManager roles,
    PendingResponses responses,
    WriteQueue queue,
    long linkTimeoutNanos) {

  /** Half of the gap between two ticks that a leader takes for an outage. */
  private static final long MAX_LEADER_MILLIS = 250;

  private static final long MAX_FOLLOWER_MILLIS = 1_000;
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** How long after a tick the next one is due; 0 or less if the node is not idle. */
  long nanos(long nowNanos) {
    if (!responses.isEmpty() || !queue.isEmpty() || state.store().tombstones() > 0) {
      return 0;
    }
    if (roles.current() instanceof LeaderRole leading) {
      return ofLeader(leading.leader(), nowNanos);
    }
    return roles.current() instanceof FollowerRole
        ? Math.min(roles.nanosUntilElection(nowNanos), MAX_FOLLOWER_MILLIS * NANOS_PER_MILLI)
        : 0;
  }

  private long ofLeader(Leader leader, long nowNanos) {
    // A value with a grace period needs recent evidence that writes were possible.
    long soonMillis = clock.millis(nowNanos) + 2 * MAX_LEADER_MILLIS;
    boolean idle =
        leader.isServing()
            && leader.confirmedVersion() == leader.lastVersion()
            && !state.store().expiries().anyDue(soonMillis)
            && !leader.writes().expirer().isSearching();
    // A shorter link timeout also shortens the gap that counts as an outage.
    long maxNanos = Math.min(MAX_LEADER_MILLIS * NANOS_PER_MILLI, linkTimeoutNanos / 2);
    return idle ? Math.min(leader.followers().nanosUntilHeartbeat(nowNanos), maxNanos) : 0;
  }
}
