package io.quorate.core;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.follower.Follower;
import io.quorate.core.follower.HeldRequests;
import io.quorate.core.follower.PullServer;
import io.quorate.core.membership.MembershipChange;
import io.quorate.core.membership.Switchover;
import io.quorate.core.message.Append;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.HeartbeatReply.News;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.PlainReply;
import io.quorate.core.message.Probe;
import io.quorate.core.message.Pull;
import io.quorate.core.message.Reply;
import io.quorate.core.message.ReportedPolicy;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteReply;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.role.RoleManager;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import io.quorate.core.view.LeaderAddress;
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
      Heartbeat request,
      LeaderAddress address,
      @Nullable Membership members,
      Consumer<HeartbeatReply> respond,
      long nowNanos) {
    Heartbeat.SharedSettings theirs = request.settings();
    Reply.Verdict mismatch =
        follower.settingsMismatch(theirs.initialMinimum(), theirs.readLeaseNanos());
    if (mismatch != null) {
      refuseHeartbeat(mismatch, respond, nowNanos);
    } else if (request instanceof LeaderHeartbeat heartbeat) {
      onLeaderHeartbeat(heartbeat, address, members, respond, nowNanos);
    } else {
      var news = new News.ForProber(roles.isRemoved(), newerMembers(address, members));
      progressReplies.sendToCandidate(preVoteReply((Probe) request, nowNanos).with(news), respond);
    }
  }

  private void refuseHeartbeat(
      Reply.Verdict verdict, Consumer<HeartbeatReply> respond, long nowNanos) {
    var refusal = new HeartbeatReply(verdict, role(nowNanos), follower.responder(nowNanos));
    persistence.afterPersisted(() -> respond.accept(refusal));
  }

  private void onLeaderHeartbeat(
      LeaderHeartbeat heartbeat,
      LeaderAddress address,
      @Nullable Membership members,
      Consumer<HeartbeatReply> respond,
      long nowNanos) {
    boolean newer = heartbeat.leadership().epoch() > state.votedFor().epoch();
    if (newer && heartbeat.elected()) {
      roles.stepDown("another node leads epoch " + heartbeat.leadership().epoch(), nowNanos);
    }
    if (roles.current().isLeader()) {
      refuseHeartbeat(Reply.Verdict.OTHER_LEADERSHIP, respond, nowNanos);
      return;
    }
    if (members != null && follower.accepts(heartbeat)) {
      // Before the epoch is entered: after a crash, data without a membership would look like a
      // restored backup.
      state.storeMembership(withoutStalePolicy(members, heartbeat.leadership()));
    }
    HeartbeatReply reply = follower.onHeartbeat(heartbeat, nowNanos).as(roleUnlessLeader());
    if (reply.votedFor().equals(heartbeat.leadership())) {
      follower.setLeaderAddress(address);
      if (follower.hasEnteredEpoch()) {
        state.quorumEvidence().onHeartbeat(heartbeat, address.peerUrl());
      } else {
        reply = reply.with(new News.ForLeader(state.quorumEvidence().marks()));
      }

      roles.onFollowing(heartbeat, nowNanos);
      switchover.onFollowing(heartbeat.leadership(), address, nowNanos);
      change.onFollowing(nowNanos);
    }
    progressReplies.send(reply.with(ReportedPolicy.of(state.membership())), respond);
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
  private HeartbeatReply preVoteReply(Probe probe, long nowNanos) {
    return follower
        .onHeartbeat(probe, nowNanos)
        .with(ReportedPolicy.of(state.membership()))
        .boundFor(roles.boundNanos(nowNanos))
        .as(probe.takeover() && roles.current().isLeader() ? Reply.Role.LEADER : role(nowNanos));
  }

  /**
   * This node's membership as a candidate sees it, if the candidate's is out of date; else null.
   */
  private @Nullable Membership newerMembers(LeaderAddress sender, @Nullable Membership theirs) {
    Membership ours = state.membership();
    long known = theirs == null ? 0 : theirs.config().epoch();
    return ours == null || ours.config().epoch() <= known || sender.peerUrl() == null
        ? null
        : ours.seenBy(sender.peerUrl());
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

  /** Whether an append or a chunk waits for capacity in the log. */
  boolean awaitsLog() {
    return !held.isEmpty();
  }

  /** Handles the requests that need not wait any longer. */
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

  void onVoteRequest(VoteRequest request, Consumer<? super VoteReply> respond, long nowNanos) {
    Reply.Verdict mismatch =
        follower.settingsMismatch(request.initialMinimum(), request.readLeaseNanos());
    if (mismatch != null) {
      refuseVote(mismatch, respond, nowNanos);
      return;
    }
    Membership members = state.membership();
    if (members != null && members.config().epoch() > request.membersEpoch()) {
      refuseVote(Reply.Verdict.STALE_MEMBERSHIP, respond, nowNanos);
      return;
    }
    boolean newer = request.proposed().epoch() > state.votedFor().epoch();
    VoteReply reply =
        follower.onVoteRequest(request, nowNanos).with(ReportedPolicy.of(state.membership()));
    if (newer && reply.verdict() == Reply.Verdict.ACCEPTED) {
      roles.stepDown("it has voted for " + request.proposed(), nowNanos);
    }
    if (reply.verdict() == Reply.Verdict.ACCEPTED) {
      roles.onCandidate(nowNanos);
    }
    roles.onVoted();
    persistence.afterPersisted(() -> respond.accept(reply));
  }

  private void refuseVote(
      Reply.Verdict verdict, Consumer<? super VoteReply> respond, long nowNanos) {
    var refusal = new VoteReply(verdict, role(nowNanos), follower.responder(nowNanos));
    persistence.afterPersisted(() -> respond.accept(refusal));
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

  private Reply reply(Reply.Verdict verdict, long nowNanos) {
    return new PlainReply(verdict, role(nowNanos), follower.responder(nowNanos));
  }

  private Reply.Role role(long nowNanos) {
    return roles.assertsLeadership(nowNanos) ? Reply.Role.LEADER : roleUnlessLeader();
  }

  private Reply.Role roleUnlessLeader() {
    return roles.current().isCandidate() ? Reply.Role.CANDIDATE : Reply.Role.FOLLOWER;
  }
}
