package io.quorate.core.role;

import io.quorate.core.election.Election;
import io.quorate.core.handle.ElectionHandle;
import io.quorate.core.handle.LeaderHandle;
import io.quorate.core.leader.Leader;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteReply;
import org.jspecify.annotations.Nullable;

/**
 * A node's role; every node starts as a follower. {@link RoleManager#transitionTo} makes these
 * transitions, and no others:
 *
 * <pre>
 *                         +---+ 3
 *                         v   |
 *  FOLLOWER ---- 1 ---> CANDIDATE ---- 4 ---> LEADER
 *   ^  ^  |                 |                  ^  |
 *   |  +--|------- 2 -------+                  |  |
 *   |     +-------------------- 5 -------------+  |
 *   +-------------------------- 6 ----------------+
 *
 *  1  the election timer expires, the node led last, an operator promotes it, the leader
 *     transfers its leadership to it, or the membership or its addresses change
 *  2  the election is lost, or a leader makes contact (which does not end a promotion)
 *  3  a promotion or new addresses restart the election
 *  4  the election is won
 *  5  at start-up, on the configured leader of nodes without disks
 *  6  the leader learns of a later epoch (as when it votes in a switchover), its disk stalls under
 *     automatic failover, it is promoted anew, or it begins a membership change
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

  default void onHeartbeatReply(int peer, long number, HeartbeatReply reply, long nowNanos) {}

  default void onVoteReply(int peer, long number, VoteReply reply, long nowNanos) {}

  default void onPullReply(int peer, long number, @Nullable SnapshotChunk chunk, long nowNanos) {}

  default void onAppendReply(int peer, Reply reply, long nowNanos) {}

  default void onSnapshotReply(int peer, SnapshotChunk chunk, Reply reply, long nowNanos) {}

  default void onTransferProgress(int peer, long nowNanos) {}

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
    /** The election, for code outside the core. */
    public ElectionHandle handle() {
      return election;
    }

    @Override
    public boolean mayBecome(RoleState next) {
      return !next.isLeader() || election.stage() == Election.Stage.WON;
    }

    @Override
    public void onHeartbeatReply(int peer, long number, HeartbeatReply reply, long nowNanos) {
      election.onPreVoteReply(peer, number, reply, nowNanos);
    }

    @Override
    public void onVoteReply(int peer, long number, VoteReply reply, long nowNanos) {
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

    @Override
    public void onTransferProgress(int peer, long nowNanos) {
      election.onPullProgress(nowNanos);
    }
  }

  /**
   * Leads. The leader's {@code ServingState} determines whether it serves yet.
   *
   * @param sinceNanos when the node assumed this role
   */
  record LeaderRole(Leader leader, long sinceNanos) implements RoleState {
    /** The leader, for code outside the core. */
    public LeaderHandle handle() {
      return leader;
    }

    @Override
    public boolean isServing() {
      return leader.isServing();
    }

    @Override
    public boolean mayBecome(RoleState next) {
      return next instanceof FollowerRole;
    }

    @Override
    public void onHeartbeatReply(int peer, long number, HeartbeatReply reply, long nowNanos) {
      leader.onHeartbeatReply(peer, number, reply, nowNanos);
    }

    @Override
    public void onAppendReply(int peer, Reply reply, long nowNanos) {
      leader.replicator().onAppendReply(peer, reply, nowNanos);
    }

    @Override
    public void onSnapshotReply(int peer, SnapshotChunk chunk, Reply reply, long nowNanos) {
      leader.onSnapshotReply(peer, chunk, reply, nowNanos);
    }

    @Override
    public void onRequestFailed(int peer, long session, long nowNanos) {
      leader.replicator().onRequestFailed(peer, session, nowNanos);
    }

    @Override
    public void onTransferProgress(int peer, long nowNanos) {
      leader.followers().onTransferProgress(peer, nowNanos);
    }

    @Override
    public void onPersisted(long position) {
      leader.writes().onPersisted(position);
    }
  }
}
