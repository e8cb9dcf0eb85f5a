package io.quorate.core.role;

import io.quorate.core.data.Reply;
import io.quorate.core.data.SnapshotChunk;
import io.quorate.core.election.Election;
import io.quorate.core.leader.Leader;
import org.jspecify.annotations.Nullable;

/**
 * A node's role. {@link RoleManager#transitionTo} makes these transitions, and no others:
 *
 * <pre>
 *                         a promotion or a new list of addresses restarts the election
 *                                           +-----+
 *             election timeout, promotion,  |     v
 *             or the node led last        +-----------+    the election is won    +--------+
 *  FOLLOWER ----------------------------> | CANDIDATE | ------------------------> | LEADER |
 *   ^ ^ |                                 +-----------+                           +--------+
 *   | | |    the election is lost               |                                   ^    |
 *   | +-|---------------------------------------+                                   |    |
 *   |   +-------- at start-up, on the configured leader of nodes without disks -----+    |
 *   +------------ a later epoch, a stalled disk, or a membership change -----------------+
 * </pre>
 *
 * A membership change ends the leader's epoch: the leader steps down and at once runs for the next
 * epoch with the new members. Responses from peers go to the current role, which ignores those that
 * were meant for an earlier one.
 */
public sealed interface RoleState {

  /** Whether the diagram has this transition. */
  boolean mayBecome(RoleState next);

  default boolean isCandidate() {
    return this instanceof CandidateRole;
  }

  /** Whether this is the leader's role, even if the leader does not serve yet. */
  default boolean isLeader() {
    return this instanceof LeaderRole;
  }

  default boolean isServing() {
    return false;
  }

  default void onHeartbeatReply(int peer, long number, Reply reply, long nowNanos) {}

  default void onVoteReply(int peer, long number, Reply reply, long nowNanos) {}

  default void onPullReply(int peer, long number, @Nullable SnapshotChunk chunk, long nowNanos) {}

  default void onAppendReply(int peer, Reply reply, long nowNanos) {}

  default void onSnapshotReply(int peer, SnapshotChunk chunk, Reply reply, long nowNanos) {}

  default void onRequestFailed(int peer, long session, long nowNanos) {}

  default void onPersisted(long position) {}

  /** Follows a leader, or waits for one. A follower sends no requests, so it gets no responses. */
  record FollowerRole() implements RoleState {
    @Override
    public boolean mayBecome(RoleState next) {
      return next.isCandidate()
          || (next instanceof LeaderRole role && !role.leader().settings().elected());
    }
  }

  /** Runs an election. The node still applies what a leader sends. */
  record CandidateRole(Election election) implements RoleState {
    @Override
    public boolean mayBecome(RoleState next) {
      return !next.isLeader() || election.stage() == Election.Stage.WON;
    }

    @Override
    public void onHeartbeatReply(int peer, long number, Reply reply, long nowNanos) {
      election.onHeartbeatReply(peer, number, reply, nowNanos);
    }

    @Override
    public void onVoteReply(int peer, long number, Reply reply, long nowNanos) {
      election.onVoteReply(peer, number, reply, nowNanos);
    }

    @Override
    public void onPullReply(int peer, long number, @Nullable SnapshotChunk chunk, long nowNanos) {
      election.onPullReply(peer, number, chunk, nowNanos);
    }

    @Override
    public void onRequestFailed(int peer, long session, long nowNanos) {
      election.onRequestFailed(peer);
    }
  }

  /**
   * Leads. The leader's {@link ServingState} determines whether it serves yet.
   *
   * @param sinceNanos when the node assumed this role
   */
  record LeaderRole(Leader leader, long sinceNanos) implements RoleState {
    @Override
    public boolean isServing() {
      return leader.isServing();
    }

    @Override
    public boolean mayBecome(RoleState next) {
      return next instanceof FollowerRole;
    }

    @Override
    public void onHeartbeatReply(int peer, long number, Reply reply, long nowNanos) {
      leader.onHeartbeatReply(peer, number, reply, nowNanos);
    }

    @Override
    public void onAppendReply(int peer, Reply reply, long nowNanos) {
      leader.onAppendReply(peer, reply, nowNanos);
    }

    @Override
    public void onSnapshotReply(int peer, SnapshotChunk chunk, Reply reply, long nowNanos) {
      leader.onSnapshotReply(peer, chunk, reply, nowNanos);
    }

    @Override
    public void onRequestFailed(int peer, long session, long nowNanos) {
      leader.onRequestFailed(peer, session, nowNanos);
    }

    @Override
    public void onPersisted(long position) {
      leader.onPersisted(position);
    }
  }
}
