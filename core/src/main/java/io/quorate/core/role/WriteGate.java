package io.quorate.core.role;

import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.follower.Follower;
import io.quorate.core.follower.LeaderAddress;
import io.quorate.core.leader.Leader;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.ServingState;
import org.jspecify.annotations.Nullable;

/**
 * Passes a client's write to this node's leader role, or redirects it to the leader that this node
 * follows. During a change of leadership, the write is held here, and no later write with the same
 * quorum overtakes it. Owned by {@code Node}.
 */
public final class WriteGate {

  private final RoleManager roles;
  private final ClusterChangeSlot slot;
  private final Follower follower;
  private final HeldWrites held;
  private final WaitQueue queue;

  /** Whether held writes are being released. Writes that arrive meanwhile queue behind them. */
  private boolean releasing;

  public WriteGate(
      RoleManager roles,
      ClusterChangeSlot slot,
      Follower follower,
      NodeState state,
      ClusterClock clock,
      LeaderLimits limits) {
    this.roles = roles;
    this.slot = slot;
    this.follower = follower;
    this.held = new HeldWrites(limits);
    this.queue = new WaitQueue(this, state, clock, limits);
  }

  /** The writes that wait for their condition. */
  public WaitQueue queue() {
    return queue;
  }

  /** This node's leader role while it accepts writes; else null. */
  @Nullable Leader openLeader() {
    return roles.current() instanceof LeaderRole leading
            && leading.isServing()
            && !slot.isOccupied()
        ? leading.leader()
        : null;
  }

  public void propose(WriteRequest request, long nowNanos) {
    release(nowNanos);
    if (releasing || mustWait(request, nowNanos)) {
      held.hold(request);
    } else {
      dispatch(request, nowNanos);
    }
  }

  /** Passes the write to this node's leader role, or redirects it to the leader. */
  private void dispatch(WriteRequest request, long nowNanos) {
    LeaderAddress address = leaderAddress();
    if (roles.current() instanceof LeaderRole leading) {
      queue.serveBefore(request, nowNanos);
      leading.leader().propose(request, nowNanos);
    } else if (address != null) {
      request.waiter().refused(Refusal.moved(address.clientUrl()));
    } else {

      request
          .waiter()
          .refused(new Refusal(Refusal.Kind.NOT_LEADING, roles.servingState().describe()));
    }
  }

  boolean mustWait(WriteRequest request, long nowNanos) {
    return mustWait(request.writeQuorum(), request.zones(), nowNanos);
  }

  private boolean mustWait(int writeQuorum, int zones, long nowNanos) {
    return slot.isOccupied()
        || roles.isBecomingLeader(writeQuorum, zones, nowNanos)
        || awaitsElection()
        || awaitsContact(zones > 1 ? Leader.MAX_FOLLOWERS : writeQuorum, nowNanos);
  }

  /**
   * Whether this node was paused as leader, and has yet to learn if its followers are still there.
   */
  private boolean awaitsContact(int writeQuorum, long nowNanos) {
    return roles.current() instanceof LeaderRole leading
        && !roles.isStopped()
        && leading.leader().followers().isQuorumInDoubt(writeQuorum, nowNanos);
  }

  /** Whether this node does not lead, knows of no leader, and the nodes are electing one. */
  private boolean awaitsElection() {
    return !roles.current().isLeader()
        && !roles.isStopped()
        && roles.expectsLeader()
        && leaderAddress() == null;
  }

  /** The address of the leader that this node follows; null while it knows none. */
  public @Nullable LeaderAddress leaderAddress() {
    return roles.hasLostLeader() || roles.isRemoved() ? null : follower.leaderAddress();
  }

  /** Dispatches the held writes that need not wait any longer. */
  public void release(long nowNanos) {
    if (releasing
        || slot.isOccupied()
        || held.isEmpty()
        || held.allQuorumsMatch(quorum -> mustWait(quorum.followers(), quorum.zones(), nowNanos))) {
      return;
    }
    releasing = true;
    try {
      held.release(write -> mustWait(write, nowNanos), write -> dispatch(write, nowNanos));
    } finally {
      releasing = false;
    }
  }

  /** Deletes expired values, unless writes are held, which such a delete must not overtake. */
  public void deleteExpired(long nowNanos) {
    if (roles.current() instanceof LeaderRole leading
        && !slot.isOccupied()
        && !releasing
        && held.isEmpty()) {
      leading.leader().deleteExpired(nowNanos);
    }
  }

  /** Deletes this key's value if it has expired, unless the leadership is being handed over. */
  public void deleteIfExpired(Key key, long nowNanos) {
    if (roles.current() instanceof LeaderRole leading && !slot.isOccupied()) {
      leading.leader().deleteIfExpired(key, nowNanos);
    }
  }

  /** Refuses held writes whose deadline has passed. */
  public void expire(long nowNanos) {
    if (!held.isEmpty()) {
      held.expire(nowNanos, describeWait());
    }
  }

  Refusal notLeading() {
    return new Refusal(Refusal.Kind.NOT_LEADING, describeWait());
  }

  private String describeWait() {
    ServingState serving = roles.servingState();
    String reason =
        slot.isOccupied()
            ? "the leadership is being handed over"
            : "the leader is waiting for its followers";
    return serving.isServing() ? reason : serving.describe();
  }
}
