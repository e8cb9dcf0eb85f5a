package io.quorate.core;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.follower.Follower;
import io.quorate.core.follower.HeldRequests;
import io.quorate.core.follower.LeaderAddress;
import io.quorate.core.follower.PullServer;
import io.quorate.core.membership.MembershipChange;
import io.quorate.core.membership.Switchover;
import io.quorate.core.message.Append;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.Pull;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.role.RoleManager;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles the requests of other nodes. A reply that depends on log records is held until they are
 * persisted. Appends and snapshot chunks wait while the log is busy. Owned by {@link Node}.
 */
final class PeerRequestHandler {

  private final NodeState state;
  private final Follower follower;
  private final RoleManager roles;
  private final Switchover switchover;
  private final MembershipChange change;
  private final PersistenceWaits persistence;
  private final ProgressReplies progressReplies;
  private final PullServer pulls;
  private final HeldRequests held;

  PeerRequestHandler(
      NodeState state,
      Follower follower,
      RoleManager roles,
      Switchover switchover,
      MembershipChange change,
      PersistenceWaits persistence,
      ProgressReplies progressReplies,
      PullServer pulls,
      LeaderLimits limits) {
    this.state = state;
    this.follower = follower;
    this.roles = roles;
    this.switchover = switchover;
    this.change = change;
    this.persistence = persistence;
    this.progressReplies = progressReplies;
    this.pulls = pulls;
    this.held = new HeldRequests(limits.windowBytes(), limits.linkTimeoutNanos());
  }

  void onHeartbeat(
      Heartbeat heartbeat,
      LeaderAddress address,
      @Nullable Membership members,
      Consumer<Reply> respond,
      long nowNanos) {
    if (refuseOnMismatch(
        heartbeat.initialMinimum(), heartbeat.readLeaseNanos(), respond, nowNanos)) {
      return;
    }
    boolean isPreVote = heartbeat.leadership().equals(Leadership.NONE);
    boolean newer = !isPreVote && heartbeat.leadership().epoch() > state.votedFor().epoch();
    if (newer && heartbeat.elected()) {
      roles.stepDown("another node leads epoch " + heartbeat.leadership().epoch(), nowNanos);
    }
    if (isPreVote) {
      Reply progress = preVoteReply(heartbeat, nowNanos);
      Reply reply =
          withNewerMembers(roles.isRemoved() ? progress.asRemoved() : progress, address, members);
      progressReplies.sendToCandidate(reply, respond);
      return;
    }
    if (roles.current().isLeader()) {
      Reply reply = reply(Reply.Verdict.OTHER_LEADERSHIP, nowNanos);
      persistence.afterPersisted(() -> respond.accept(reply));
      return;
    }
    if (members != null && follower.accepts(heartbeat)) {
      // Before the epoch is entered: after a crash, data without a membership would look like a
      // restored backup.
      state.storeMembership(withoutStalePolicy(members, heartbeat.leadership()));
    }
    Reply reply = withCandidacy(follower.onHeartbeat(heartbeat, nowNanos));
    if (reply.votedFor().equals(heartbeat.leadership())) {
      follower.setLeaderAddress(address);
      if (follower.hasEnteredEpoch()) {
        state.quorumEvidence().onHeartbeat(heartbeat, address.peerUrl());
      } else {
        reply = reply.with(state.quorumEvidence().marks());
      }

      roles.onFollowing(heartbeat, nowNanos);
      switchover.onFollowing(heartbeat.leadership(), address, nowNanos);
      change.onFollowing(nowNanos);
    }
    Reply withPolicy = reply.withPolicyOf(state.membership());
    progressReplies.send(withPolicy, respond);
  }

  /**
   * A late heartbeat must not take back a policy or settings that this node has acknowledged to the
   * same leader.
   */
  private Membership withoutStalePolicy(Membership sent, Leadership sender) {
    Membership own = state.membership();
    return own != null
            && own.policy().epoch() == sender.epoch()
            && own.policy().isNewerThan(sent.policy())
        ? sent.with(own.settings()).with(own.policy())
        : sent;
  }

  /**
   * A follower supports no pre-vote before its own election timeout. A leader is named to a
   * candidate that wants to take over even if too few followers respond to it, because that
   * candidate may be the only node that reaches a majority.
   */
  private Reply preVoteReply(Heartbeat request, long nowNanos) {
    Reply reply =
        follower
            .onHeartbeat(request, nowNanos)
            .withPolicyOf(state.membership())
            .boundFor(roles.boundNanos(nowNanos));
    return request.health().shortOfQuorum() && roles.current().isLeader()
        ? reply.asLeader()
        : withRole(reply, nowNanos);
  }

  /** Adds this node's membership to a pre-vote reply if the candidate's is out of date. */
  private Reply withNewerMembers(Reply reply, LeaderAddress sender, @Nullable Membership theirs) {
    Membership ours = state.membership();
    long known = theirs == null ? 0 : theirs.config().epoch();
    return ours == null || ours.config().epoch() <= known || sender.peerUrl() == null
        ? reply
        : reply.with(ours.seenBy(sender.peerUrl()));
  }

  /**
   * Refuses a sender that differs in a setting that all nodes must share.
   *
   * @return whether the sender was refused
   */
  private boolean refuseOnMismatch(
      int initialMinimum, long readLeaseNanos, Consumer<Reply> respond, long nowNanos) {
    Reply.Verdict mismatch = follower.settingsMismatch(initialMinimum, readLeaseNanos);
    if (mismatch != null) {
      Reply reply = reply(mismatch, nowNanos);
      persistence.afterPersisted(() -> respond.accept(reply));
    }
    return mismatch != null;
  }

  void onAppend(Append append, Consumer<Reply> respond, long nowNanos) {
    if (!held.isEmpty() || !handle(append, respond, true, nowNanos)) {
      held.add((mayWait, at) -> handle(append, respond, mayWait, at), append.mutations(), nowNanos);
    }
  }

  void onSnapshot(SnapshotChunk chunk, Consumer<Reply> respond, long nowNanos) {
    if (!held.isEmpty() || !handle(chunk, respond, true, nowNanos)) {
      held.add((mayWait, at) -> handle(chunk, respond, mayWait, at), chunk.mutations(), nowNanos);
    }
  }

  /** Handles the appends and chunks that need not wait for the log any longer. */
  void releaseHeld(long nowNanos) {
    held.release(nowNanos);
  }

  /** As {@link HeldRequests.Request#handle}. */
  private boolean handle(Append append, Consumer<Reply> respond, boolean mayWait, long nowNanos) {
    Reply reply =
        roles.current().isLeader()
            ? reply(Reply.Verdict.OTHER_LEADERSHIP, nowNanos)
            : mayWait ? follower.tryAppend(append, nowNanos) : follower.onAppend(append, nowNanos);
    if (reply == null) {
      return false;
    }
    if (reply.verdict() == Reply.Verdict.ACCEPTED) {
      roles.onAppend(nowNanos);
    }
    persistence.afterPersisted(() -> respond.accept(reply));
    return true;
  }

  /** As {@link HeldRequests.Request#handle}. */
  private boolean handle(
      SnapshotChunk chunk, Consumer<Reply> respond, boolean mayWait, long nowNanos) {
    Reply reply =
        roles.current().isLeader()
            ? reply(Reply.Verdict.OTHER_LEADERSHIP, nowNanos)
            : mayWait
                ? follower.trySnapshot(chunk, nowNanos)
                : follower.onSnapshot(chunk, nowNanos);
    if (reply == null) {
      return false;
    }
    persistence.afterPersisted(() -> respond.accept(reply));
    return true;
  }

  void onVoteRequest(VoteRequest request, Consumer<Reply> respond, long nowNanos) {
    if (refuseOnMismatch(request.initialMinimum(), request.readLeaseNanos(), respond, nowNanos)) {
      return;
    }
    Membership members = state.membership();
    if (members != null && members.config().epoch() > request.membersEpoch()) {
      Reply outdated = reply(Reply.Verdict.STALE_MEMBERSHIP, nowNanos);
      persistence.afterPersisted(() -> respond.accept(outdated));
      return;
    }
    boolean newer = request.proposed().epoch() > state.votedFor().epoch();
    Reply reply = follower.onVoteRequest(request, nowNanos).withPolicyOf(state.membership());
    if (newer && reply.verdict() == Reply.Verdict.ACCEPTED) {
      roles.stepDown("it has voted for " + request.proposed(), nowNanos);
    }
    if (reply.verdict() == Reply.Verdict.ACCEPTED) {
      roles.onCandidate(nowNanos);
    }
    roles.onVoted();
    persistence.afterPersisted(() -> respond.accept(reply));
  }

  void onPull(Pull pull, Consumer<@Nullable SnapshotChunk> respond, long nowNanos) {
    SnapshotChunk chunk = !roles.current().isLeader() ? pulls.serve(pull) : null;
    if (chunk != null) {
      roles.onCandidate(nowNanos);
    }
    persistence.afterPersisted(() -> respond.accept(chunk));
  }

  void onTimeoutNow(Leadership from, Consumer<Reply> respond, long nowNanos) {
    boolean follows = !roles.current().isLeader() && from.equals(state.epochState().leadership());
    if (follows) {
      roles.onTimeoutNow(nowNanos);
    }
    respond.accept(
        reply(follows ? Reply.Verdict.ACCEPTED : Reply.Verdict.OTHER_LEADERSHIP, nowNanos));
  }

  /** Marks the reply if this node is a candidate. */
  private Reply withCandidacy(Reply reply) {
    return roles.current().isCandidate() ? reply.asCandidate() : reply;
  }

  private Reply reply(Reply.Verdict verdict, long nowNanos) {
    return withRole(follower.reply(verdict, nowNanos), nowNanos);
  }

  private Reply withRole(Reply reply, long nowNanos) {
    return roles.assertsLeadership(nowNanos) ? reply.asLeader() : withCandidacy(reply);
  }
}
