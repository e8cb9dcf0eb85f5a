package io.quorate.core.election;

import io.quorate.core.data.Invariants;
import io.quorate.core.data.Leadership;
import io.quorate.core.follower.Follower;
import io.quorate.core.message.Outbox;
import io.quorate.core.message.Reply;
import io.quorate.core.message.VoteReply;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.state.PersistenceWaits;
import io.quorate.core.view.ElectionCause;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the votes for a candidate's epoch in three steps: from the current leader, which voids
 * its read leases; from the candidate itself; and, once that vote is persisted, from the other
 * nodes. After an election timeout, the last two steps overlap. Owned by {@link Election}.
 */
final class VoteCollector {

  private final ElectionSettings settings;
  private final Leadership proposed;
  private final Electorate electorate;
  private final Follower localVoter;
  private final PersistenceWaits persistence;
  private final Outbox outbox;
  private final long retryNanos;

  /** A leadership whose leader has voted for this candidate, which voids its read leases. */
  private Leadership resigned;

  private boolean selfVoted;

  /** Invariant: implies {@link #selfVoted}. */
  private boolean selfPersisted;

  private boolean blockedByReadLease;
  private boolean ignoredReadLease;

  /** Why the vote has failed; null unless it has. */
  private @Nullable String failure;

  /**
   * @param retryNanos the delay before a request is repeated
   */
  VoteCollector(
      ElectionSettings settings,
      Leadership proposed,
      Electorate electorate,
      Follower localVoter,
      PersistenceWaits persistence,
      Outbox outbox,
      long retryNanos) {
    this.settings = settings;
    this.proposed = proposed;
    this.resigned = settings.resigned();
    this.electorate = electorate;
    this.localVoter = localVoter;
    this.persistence = persistence;
    this.outbox = outbox;
    this.retryNanos = retryNanos;
  }

  /** Sends the requests that are due. */
  void request(long nowNanos) {
    Peer leader = electorate.leader();
    if (leader != null && isAwaited(leader)) {
      request(leader, nowNanos);
      if (!outwaitsLeader()) {
        return;
      }
    }
    if (!selfVoted) {
      voteForSelf(nowNanos);
    }
    if (selfPersisted) {
      electorate.peers().forEach(peer -> request(peer, nowNanos));
    } else if (selfVoted && isAfterTimeout() && electorate.canPersist()) {
      // Otherwise, the next candidate's turn could come during a slow fsync. These votes are not
      // renewed yet, so that the voters move on if the disk has stalled.
      electorate.peers().stream()
          .filter(peer -> !peer.hasVotedFor(proposed))
          .forEach(peer -> request(peer, nowNanos));
    }
  }

  /**
   * Whether the leader's disk is so slow that its read leases may run out before its vote arrives.
   * The leader steps down as soon as it has the request.
   */
  boolean outwaitsLeader() {
    Peer leader = electorate.leader();
    return leader != null && leader.hasSlowDisk() && !settings.force();
  }

  /**
   * Whether the peer may still vote: it has not responded yet, or is waiting for a read lease to
   * expire.
   */
  private static boolean isAwaited(Peer peer) {
    boolean undecided =
        peer.voteReply == null || peer.voteReply.verdict() == Reply.Verdict.BLOCKED_BY_READ_LEASE;
    return undecided && !peer.failed;
  }

  private boolean isAfterTimeout() {
    return settings.cause() == ElectionCause.TIMEOUT;
  }

  /** Whether a rival for the same epoch has left enough voters for this candidate. */
  private boolean canOutvote(Leadership rival) {
    List<Peer> left =
        electorate.eligiblePeers(
            peer -> peer.voteReply == null ? peer.preVoteReply : peer.voteReply,
            reply -> reply.verdict() != Reply.Verdict.OTHER_LEADERSHIP);
    return isAfterTimeout()
        && rival.epoch() == proposed.epoch()
        && electorate.tally(electorate.hasIntactData(), left).isEnough();
  }

  private VoteRequest request() {
    return new VoteRequest(
        proposed,
        resigned,
        settings.force(),
        settings.initialMinimum(),
        settings.readLeaseNanos(),
        electorate.membersEpoch());
  }

  private void request(Peer peer, long nowNanos) {
    if (peer.preVoteReply != null && !hasRecentVote(peer, nowNanos, 2) && peer.isIdle(nowNanos)) {
      Invariants.check(
          selfVoted || peer.equals(electorate.leader()),
          "only the leader's vote is requested before the candidate's own");
      peer.onRequestSent(nowNanos, retryNanos);
      outbox.requestVote(peer.index, peer.requestNumber, request());
    }
  }

  /**
   * Whether the peer has voted, for a request no older than the read lease divided by {@code
   * divisor}.
   */
  private boolean hasRecentVote(Peer peer, long nowNanos, int divisor) {
    return peer.hasVotedFor(proposed)
        && (settings.readLeaseNanos() == 0
            || nowNanos - peer.voteRequestedNanos <= settings.readLeaseNanos() / divisor);
  }

  private void voteForSelf(long nowNanos) {
    Reply reply = localVoter.onVoteRequest(request(), nowNanos);
    blockedByReadLease = reply.verdict() == Reply.Verdict.BLOCKED_BY_READ_LEASE;
    if (reply.verdict() == Reply.Verdict.OTHER_LEADERSHIP) {
      failure = "this node has voted for another candidate in epoch " + reply.votedFor().epoch();
    } else if (reply.verdict() == Reply.Verdict.ACCEPTED) {
      Invariants.check(reply.votedFor().equals(proposed), "a candidate's own vote is for itself");
      selfVoted = true;
      ignoredReadLease |= overridesReadLease(reply);
      persistence.afterPersisted(() -> selfPersisted = true);
    }
  }

  private boolean overridesReadLease(Reply reply) {
    return settings.force() && resigned.equals(Leadership.NONE) && reply.readLeaseLeftNanos() > 0;
  }

  /** Handles the reply to a vote request. */
  void onReply(Peer from, VoteReply reply, long nowNanos) {
    from.roundTripNanos =
        Math.max(from.voteReply == null ? 0 : from.roundTripNanos, nowNanos - from.sentNanos);
    from.voteReply = reply;
    electorate.recordPolicy(from, reply.stored(), reply.leadership());
    from.voteRequestedNanos = from.sentNanos;
    from.retryWhenReadLeaseEnds(reply, nowNanos);
    if (reply.verdict() == Reply.Verdict.ACCEPTED) {
      ignoredReadLease |= overridesReadLease(reply);
      if (from.preVoteReply != null && from.preVoteReply.leading()) {
        resigned = from.preVoteReply.leadership();
      }
    } else if (reply.verdict() == Reply.Verdict.OTHER_LEADERSHIP
        && reply.votedFor().epoch() >= proposed.epoch()
        && !canOutvote(reply.votedFor())) {
      failure = from.name + " has voted for another candidate in epoch " + reply.votedFor().epoch();
    } else if (reply.verdict() == Reply.Verdict.STALE_MEMBERSHIP && electorate.isVoter(from)) {
      failure = from.name + " " + Peer.describeRefusal(reply);
    }
    if (failure == null) {
      request(nowNanos);
    }
  }

  /**
   * The peers whose votes count. Peers that share a data directory count once. A vote expires,
   * because its node may have lost its disk since, and may then help a rival to win.
   */
  List<Peer> eligibleVoters(long nowNanos) {
    Invariants.check(selfPersisted, "votes are counted once the candidate's own is persisted");
    return electorate.eligiblePeers(
        peer -> hasRecentVote(peer, nowNanos, 1) ? peer.voteReply : null, vote -> true);
  }

  /** The voters whose votes do not count, because a snapshot was being installed in place. */
  List<Peer> incompleteVoters(long nowNanos) {
    return electorate.peers().stream()
        .filter(peer -> electorate.isVoter(peer) && hasRecentVote(peer, nowNanos, 1))
        .filter(peer -> !peer.vote().intact() && !peer.vote().isUninitialised())
        .toList();
  }

  /** Whether every peer has voted. */
  boolean allVoted(long nowNanos) {
    return electorate.peers().stream().allMatch(peer -> hasRecentVote(peer, nowNanos, 1));
  }

  /** Whether every peer that responded to the pre-vote has voted, unless its disk is slow. */
  boolean allReachableVoted(long nowNanos) {
    return electorate.peers().stream()
        .filter(peer -> !peer.hasSlowDisk())
        .allMatch(peer -> hasRecentVote(peer, nowNanos, 1) || peer.preVoteReply == null);
  }

  /** Whether this node's own vote is persisted. */
  boolean isSelfPersisted() {
    return selfPersisted;
  }

  /** Whether a leader's read lease still keeps this node from voting for itself. */
  boolean isBlockedByReadLease() {
    return blockedByReadLease;
  }

  /**
   * Whether a forced election made some node vote while a leader may still hold a read lease from
   * it.
   */
  boolean ignoredReadLease() {
    return ignoredReadLease;
  }

  @Nullable String failure() {
    return failure;
  }
}
