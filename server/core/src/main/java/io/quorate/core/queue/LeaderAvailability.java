package io.quorate.core.queue;

import io.quorate.core.data.Membership;
import io.quorate.core.data.Refusal;
import io.quorate.core.follower.Follower;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.leader.Leader;
import io.quorate.core.role.ClusterChangeSlot;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.ServingState;
import io.quorate.core.view.LeaderAddress;
import org.jspecify.annotations.Nullable;

/** Decides whether a write can go to this node's leader role, must wait, or goes elsewhere. */
public final class LeaderAvailability {

  private final RoleManager roles;
  private final NodeState state;
  private final ClusterChangeSlot slot;
  private final Follower follower;

  public LeaderAvailability(
      RoleManager roles, NodeState state, ClusterChangeSlot slot, Follower follower) {
    this.roles = roles;
    this.state = state;
    this.slot = slot;
    this.follower = follower;
  }

  /**
   * Whether this node leads, and knows that its data differs. It would return wrong values to
   * confirmed reads, and decide conditions and increments by them. So it serves neither, even if no
   * other node can take over.
   *
   * <p>The fence covers all keys. A verdict names only a few, and may come before the comparison
   * has seen the rest.
   */
  public boolean isFenced() {
    return state.isDiverged() && roles.current() instanceof LeaderRole;
  }

  private boolean holdsWrites() {
    return slot.isOccupied() || isFenced();
  }

  /** This node's leader role while it accepts writes; else null. */
  @Nullable Leader openLeader() {
    return roles.current() instanceof LeaderRole leading && leading.isServing() && !holdsWrites()
        ? leading.leader()
        : null;
  }

  /** Whether this node, which has no {@link #openLeader}, is about to know where writes go. */
  boolean expectsLeader(long nowNanos) {
    return mustWait(0, 1, nowNanos);
  }

  /** Whether the write waits for a leader, or for one to learn whether its followers are there. */
  boolean mustWait(WriteRequest request, long nowNanos) {
    return mustWait(request.writeQuorum(), request.zones(), nowNanos);
  }

  private boolean mustWait(int writeQuorum, int zones, long nowNanos) {
    return holdsWrites()
        || roles.isBecomingLeader(writeQuorum, zones, nowNanos)
        || awaitsElection()
        || awaitsContact(zones > 1 ? Membership.MAX_FOLLOWERS : writeQuorum, nowNanos);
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

  /** For a write that this node neither takes nor holds: names the leader, if one is known. */
  Refusal redirect() {
    LeaderAddress address = roles.current().isLeader() ? null : leaderAddress();
    return address == null ? notLeading() : Refusal.moved(address.clientUrl());
  }

  Refusal notLeading() {
    ServingState serving = isFenced() ? ServingState.Basic.DIVERGED : roles.servingState();
    String reason =
        slot.isOccupied()
            ? "the leadership is being handed over"
            : "the leader is waiting for its followers";
    return new Refusal(Refusal.Kind.NOT_LEADING, serving.isServing() ? reason : serving.describe());
  }
}
