package io.quorate.core;
import io.quorate.core.role.RoleManager;
import io.quorate.core.membership.Switchover;
import io.quorate.core.membership.MembershipChange;
import io.quorate.core.follower.PullServer;
import io.quorate.core.follower.LeaderAddress;
import io.quorate.core.follower.Follower;

import io.quorate.core.data.Append;
import io.quorate.core.data.VoteRequest;
import io.quorate.core.data.Heartbeat;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Pull;
import io.quorate.core.data.Reply;
import io.quorate.core.data.SnapshotChunk;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Answers the requests of other nodes. An answer that depends on records in the log waits until
 * they are persisted. Owned by {@link Node}.
 */
final class PeerRequestHandler {

  private final NodeState state;
  private final Follower follower;
  private final RoleManager roles;
  private final Switchover switchover;
  private final MembershipChange change;
  private final PersistenceWaits persisting;
  private final PullServer pulls;

  PeerRequestHandler(
      NodeState state,
      Follower follower,
      RoleManager roles,
      Switchover switchover,
      MembershipChange change,
      PersistenceWaits persisting,
      PullServer pulls) {
    this.state = state;
    this.follower = follower;
    this.roles = roles;
    this.switchover = switchover;
    this.change = change;
    this.persisting = persisting;
    this.pulls = pulls;
  }

  void onHeartbeat(
      Heartbeat heartbeat,
      LeaderAddress address,
      @Nullable Membership members,
      Consumer<Reply> answer,
      long nowNanos) {
    if (refuses(heartbeat.minWriteQuorum(), heartbeat.leaseNanos(), answer, nowNanos)) {
      return;
    }
    boolean asks = heartbeat.leadership().equals(Leadership.NONE);
    boolean newer = !asks && heartbeat.leadership().epoch() > state.votedFor().epoch();
    if (newer && heartbeat.elected()) {
      roles.stepDown(nowNanos);
    }
    if (asks) {
      Reply held = withRole(follower.onHeartbeat(heartbeat, nowNanos), nowNanos);
      Reply reply = withNewerMembers(roles.isRemoved() ? held.ofRemoved() : held, address, members);
      persisting.then(() -> answer.accept(reply));
      return;
    }
    if (roles.current().isLeader()) {
      Reply reply = reply(Reply.Verdict.OTHER_LEADERSHIP, nowNanos);
      persisting.then(() -> answer.accept(reply));
      return;
    }
    Reply reply = withCandidacy(follower.onHeartbeat(heartbeat, nowNanos));
    if (reply.votedFor().equals(heartbeat.leadership())) {
      follower.leaderIsAt(address);
      if (members != null) {
        state.storeMembership(members);
      }
      roles.onFollowing(heartbeat.leadership(), nowNanos);
      switchover.onFollowing(heartbeat.leadership(), address, nowNanos);
      change.onFollowing(nowNanos);
    }
    persisting.then(() -> answer.accept(reply));
  }

  /** Tells a node that asks of a change of the cluster's nodes that it has missed. */
  private Reply withNewerMembers(Reply reply, LeaderAddress asks, @Nullable Membership theirs) {
    Membership ours = state.membership();
    long known = theirs == null ? 0 : theirs.config().epoch();
    return ours == null || ours.config().epoch() <= known || asks.forNodes() == null
        ? reply
        : reply.with(ours.seenBy(asks.forNodes()));
  }

  /**
   * Refuses a sender with another value of a setting that all nodes must share; returns whether it
   * did.
   */
  private boolean refuses(
      int minWriteQuorum, long leaseNanos, Consumer<Reply> answer, long nowNanos) {
    Reply.Verdict difference = follower.difference(minWriteQuorum, leaseNanos);
    if (difference != null) {
      Reply reply = reply(difference, nowNanos);
      persisting.then(() -> answer.accept(reply));
    }
    return difference != null;
  }

  void onAppend(Append append, Consumer<Reply> answer, long nowNanos) {
    Reply reply =
        roles.current().isLeader()
            ? reply(Reply.Verdict.OTHER_LEADERSHIP, nowNanos)
            : follower.onAppend(append, nowNanos);
    persisting.then(() -> answer.accept(reply));
  }

  void onSnapshot(SnapshotChunk chunk, Consumer<Reply> answer, long nowNanos) {
    Reply reply =
        roles.current().isLeader()
            ? reply(Reply.Verdict.OTHER_LEADERSHIP, nowNanos)
            : follower.onSnapshot(chunk, nowNanos);
    persisting.then(() -> answer.accept(reply));
  }

  void onVoteRequest(VoteRequest request, Consumer<Reply> answer, long nowNanos) {
    if (refuses(request.minWriteQuorum(), request.leaseNanos(), answer, nowNanos)) {
      return;
    }
    Membership members = state.membership();
    if (members != null && members.config().epoch() > request.membersEpoch()) {
      Reply outdated = reply(Reply.Verdict.OTHER_MEMBERS, nowNanos);
      persisting.then(() -> answer.accept(outdated));
      return;
    }
    boolean newer = request.candidate().epoch() > state.votedFor().epoch();
    Reply reply = follower.onVoteRequest(request, nowNanos);
    if (newer && reply.verdict() == Reply.Verdict.ACCEPTED) {
      roles.stepDown(nowNanos);
    }
    if (reply.verdict() == Reply.Verdict.ACCEPTED) {
      roles.onCandidate(nowNanos);
    }
    roles.onVoted();
    persisting.then(() -> answer.accept(reply));
  }

  void onPull(Pull pull, Consumer<@Nullable SnapshotChunk> answer, long nowNanos) {
    SnapshotChunk chunk = !roles.current().isLeader() ? pulls.answer(pull) : null;
    if (chunk != null) {
      roles.onCandidate(nowNanos);
    }
    persisting.then(() -> answer.accept(chunk));
  }

  void onInvite(Leadership from, Consumer<Reply> answer, long nowNanos) {
    boolean follows = !roles.current().isLeader() && from.equals(state.epochState().leadership());
    if (follows) {
      roles.onInvited(nowNanos);
    }
    answer.accept(
        reply(follows ? Reply.Verdict.ACCEPTED : Reply.Verdict.OTHER_LEADERSHIP, nowNanos));
  }

  /** Says whether this node asks to lead. */
  private Reply withCandidacy(Reply reply) {
    return roles.current().isCandidate() ? reply.ofCandidate() : reply;
  }

  private Reply reply(Reply.Verdict verdict, long nowNanos) {
    return withRole(follower.reply(verdict, nowNanos), nowNanos);
  }

  private Reply withRole(Reply reply, long nowNanos) {
    return roles.assertsLeadership(nowNanos) ? reply.ofLeader() : withCandidacy(reply);
  }
}
