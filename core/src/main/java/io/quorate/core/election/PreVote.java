package io.quorate.core.election;

import io.quorate.core.follower.Follower;
import io.quorate.core.message.Heartbeat.SharedSettings;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Outbox;
import io.quorate.core.message.Probe;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Tally;
import org.jspecify.annotations.Nullable;

/**
 * The pre-vote (Ongaro's dissertation, section 9.6). Before it raises the epoch, a candidate checks
 * that a quorum is reachable and would vote. The requests change no state, so a partitioned node
 * cannot depose a working leader. Owned by {@link Election}.
 */
final class PreVote {

  enum Verdict {
    PENDING,
    WON,
    LOST
  }

  /**
   * A candidate needs about this many round trips to collect votes, pull the state and announce its
   * leadership.
   */
  private static final int ROUND_TRIPS_TO_WIN = 4;

  private final ElectionSettings settings;
  private final Electorate electorate;
  private final NodeState state;
  private final Follower localVoter;
  private final LeaderLimits limits;
  private final Outbox outbox;
  private final long sinceNanos;

  /**
   * Since when a quorum is free to vote; {@link Long#MAX_VALUE} while none is. Turns count from
   * here, as on every candidate.
   */
  private long winnableSinceNanos = Long.MAX_VALUE;

  private Tally votes;
  private boolean founding;
  private String reason = "starting the pre-vote";

  PreVote(
      ElectionSettings settings,
      Electorate electorate,
      NodeState state,
      Follower localVoter,
      LeaderLimits limits,
      Outbox outbox,
      long nowNanos) {
    this.settings = settings;
    this.electorate = electorate;
    this.state = state;
    this.localVoter = localVoter;
    this.limits = limits;
    this.outbox = outbox;
    this.sinceNanos = nowNanos;
    this.founding = mayFound(nowNanos);
    this.votes = new Tally(0, electorate.reachable().needed());
  }

  /** The votes that the candidate can expect. */
  Tally votes() {
    return votes;
  }

  /** Why the pre-vote is not won. */
  String reason() {
    return reason;
  }

  void sendRequests(long nowNanos) {
    if (isAboutToWin(nowNanos)) {
      return; // a request in flight would delay the vote request
    }
    for (Peer peer : electorate.peers()) {
      if (peer.isIdle(nowNanos)) {
        peer.onRequestSent(nowNanos, limits.heartbeatNanos());
        outbox.heartbeat(
            peer.index,
            peer.requestNumber,
            new Probe(
                new SharedSettings(settings.initialMinimum(), settings.readLeaseNanos()),
                isTakeover()));
      }
    }
  }

  private boolean isAboutToWin(long nowNanos) {
    return settings.cause() == ElectionSettings.Cause.TIMEOUT
        && winnableSinceNanos != Long.MAX_VALUE
        && electorate.turnsToWait() == 0
        && nowNanos - winnableSinceNanos <= 2 * momentNanos();
  }

  /** Whether nothing suggests that a cluster has existed, as of the latest decision. */
  boolean isFounding() {
    return founding;
  }

  /** An operator who promotes an empty node is still told what could be lost. */
  private boolean mayFound(long nowNanos) {
    return settings.retriesUnattended()
        && electorate.mayBeNewCluster()
        && electorate.foundingConflict(nowNanos) == null;
  }

  private boolean isTakeover() {
    return settings.cause() == ElectionSettings.Cause.TAKEOVER;
  }

  Verdict decide(long nowNanos) {
    Peer successor =
        switch (settings.cause()) {
          case PROMOTION_OR_TRANSFER, TAKEOVER -> null;
          case REELECTION, MEMBERSHIP_CHANGE -> electorate.successor();
          case TIMEOUT, ADDRESS_CHANGE -> electorate.leader();
        };
    if (successor != null && successor.preVoteReply != null) {
      reason =
          "another leadership has begun: "
              + successor.name
              + " is at epoch "
              + successor.preVoteReply.votedFor().epoch();
      return Verdict.LOST;
    }
    if (electorate.isLeaving()) {
      reason = "this node is being removed, and only checks whether that has completed";
      return Verdict.PENDING;
    }
    String deferral = settings.cause() == ElectionSettings.Cause.TIMEOUT ? deferral() : null;
    if (deferral != null) {
      reason = deferral;
      winnableSinceNanos = Long.MAX_VALUE;
      return Verdict.PENDING;
    }
    Tally reachable = electorate.reachable();
    founding = mayFound(nowNanos);
    reason =
        founding
            ? "a new cluster starts once all of its nodes respond; waiting for "
                + electorate.silentNames()
            : electorate.describeShortfall(reachable, "can reach", peer -> peer.preVoteReply);
    boolean enough = reachable.isEnough() && (!isTakeover() || electorate.canTakeOver());
    Tally free =
        electorate.freeToVote(settings.resigned(), localVoter.readLeaseLeftNanos(nowNanos));
    boolean winnable = enough && free.isEnough();
    winnableSinceNanos = winnable ? Math.min(winnableSinceNanos, nowNanos) : Long.MAX_VALUE;
    boolean waited = settings.hasWaited(sinceNanos, limits, nowNanos);
    if (!electorate.allRespondedOrFailed() && !waited && !mayIgnoreSilentPeers(nowNanos)) {
      return Verdict.PENDING;
    }
    if (awaitsRanking(nowNanos)) {
      return Verdict.PENDING;
    }
    boolean waitIsOver = electorate.allResponded() || waited;

    if (awaitsLearner(nowNanos)) {
      return Verdict.PENDING;
    }
    String rejection = learnerRejection();
    if (rejection != null) {
      reason = rejection;
      return Verdict.LOST;
    }
    if (winnable && isTakeover() && leaderMayBeReconnecting()) {
      reason = "the leader may be about to reach the missing nodes again";
      return Verdict.PENDING;
    }
    String delay = electorate.isNewCluster() && !settings.force() ? foundingDelay(nowNanos) : null;
    if (delay != null) {
      reason = delay;
      return Verdict.PENDING;
    }
    if (winnable
        && !electorate.isNewCluster()
        && !settings.force()
        && localVoter.mayHaveForgottenVote(nowNanos)) {
      // A rival could win with that vote, and would miss the writes that this node confirms.
      reason = "this node is empty, and waits until any vote from before its start has expired";
      return Verdict.PENDING;
    }
    if (electorate.isNewCluster() || winnable || (settings.force() && waitIsOver)) {
      return isOwnTurn(nowNanos) ? Verdict.WON : Verdict.PENDING;
    }
    if (enough) {
      // Voting for itself would depose the current leader, so wait until a quorum is free to vote.
      votes = free;
      reason = describeReadLeases();
      return Verdict.PENDING;
    }
    // A membership change waits only briefly for optional voters, but longer for those it needs.
    boolean mayRespond =
        !electorate.allRespondedOrFailed() && nowNanos - sinceNanos < limits.linkTimeoutNanos();
    if (settings.retriesUnattended() || !waitIsOver || mayRespond) {
      return Verdict.PENDING;
    }
    votes = reachable;
    return Verdict.LOST;
  }

  /**
   * Whether the leader's report may predate the return of a node that has restarted. A takeover
   * would then replace a healthy leader, and lose writes with {@code w=0}. The leader needs one
   * pause between heartbeats to find that node, and another to say so.
   */
  private boolean leaderMayBeReconnecting() {
    long waitNanos =
        2 * limits.heartbeatMaxNanos() + limits.heartbeatNanos() + electorate.maxRoundTripNanos();
    boolean anyIsNew = false;
    for (Peer peer : electorate.peers()) {
      HeartbeatReply reply = peer.preVoteReply;
      if (reply != null && reply.candidate() && reply.readLeaseLeftNanos() == 0) {
        return false; // this node has been up for an election timeout, and the leader misses it
      }
      anyIsNew |= reply != null && peer.reachableNanos < waitNanos;
    }
    return anyIsNew;
  }

  /**
   * Why these empty nodes do not found a cluster yet; null if they do. Each must have been
   * reachable for longer than a member of an existing cluster pauses between two requests. A peer
   * that such a member has contacted refuses the pre-vote.
   */
  private @Nullable String foundingDelay(long nowNanos) {
    String conflict = electorate.foundingConflict(nowNanos);
    if (conflict != null) {
      return "this node " + conflict;
    }
    long waitNanos =
        limits.heartbeatMaxNanos() + momentNanos() + 2 * electorate.maxRoundTripNanos();
    return electorate.peers().stream().allMatch(peer -> peer.reachableNanos >= waitNanos)
        ? null
        : "all nodes are empty, and start a new cluster unless an existing one contacts them";
  }

  /**
   * After an election timeout, the old leader is expected to stay silent, and gets only a moment to
   * respond.
   */
  private boolean mayIgnoreSilentPeers(long nowNanos) {
    return settings.cause() == ElectionSettings.Cause.TIMEOUT
        && nowNanos - sinceNanos >= momentNanos();
  }

  /** Why a node whose election timeout has expired must not request votes yet; null if it may. */
  private @Nullable String deferral() {
    Peer rival = electorate.activeCandidate();
    if (rival != null) {
      return rival.name + " is being elected";
    }
    // With a stalled disk, this node would only keep its voters from electing another.
    return electorate.canPersist() && state.disk().persisted() < state.disk().position()
        ? "this node's disk has yet to persist earlier writes"
        : null;
  }

  /** Whether replies other than the old leader's may be on their way, and could change the rank. */
  private boolean awaitsRanking(long nowNanos) {
    return settings.cause() == ElectionSettings.Cause.TIMEOUT
        && electorate.silentPeers() > 1
        && !electorate.allRespondedOrFailed()
        && nowNanos - sinceNanos < 2 * electorate.maxRoundTripNanos();
  }

  private long momentNanos() {
    return limits.heartbeatNanos() / 4;
  }

  /** Whether the new learner may still respond. It gets as much time as any slow peer. */
  private boolean awaitsLearner(long nowNanos) {
    Peer learner = electorate.learner();
    return learner != null
        && settings.cause() == ElectionSettings.Cause.MEMBERSHIP_CHANGE
        && learner.preVoteReply == null
        && !learner.failed
        && nowNanos - sinceNanos < limits.linkTimeoutNanos();
  }

  /** Why the new learner cannot join; null if it can, or if there is none. */
  private @Nullable String learnerRejection() {
    Peer learner = electorate.learner();
    if (learner == null || settings.cause() != ElectionSettings.Cause.MEMBERSHIP_CHANGE) {
      return null;
    }
    HeartbeatReply reply = learner.preVoteReply;
    String rejection =
        reply == null
            ? learner.describeSilence()
            : JoinRules.rejection(reply, state, electorate.isVoterProcess(reply.process()));
    return rejection == null ? null : learner.name + " " + rejection;
  }

  /**
   * Staggers candidates that suspect their leader. More up-to-date nodes go first, each with time
   * to win before the next one starts. Jitter separates nodes that reach different peers and so
   * compute the same rank.
   */
  private boolean isOwnTurn(long nowNanos) {
    if (!settings.cause().isSuspicion()) {
      return true;
    }
    long turnNanos =
        Math.min(
            2 * limits.linkTimeoutNanos(),
            Math.max(limits.heartbeatNanos(), ROUND_TRIPS_TO_WIN * electorate.maxRoundTripNanos()));
    long jitterNanos = Math.floorMod(settings.leadershipId(), momentNanos() + 1);
    return nowNanos - winnableSinceNanos >= electorate.turnsToWait() * turnNanos + jitterNanos;
  }

  private String describeReadLeases() {
    String others = electorate.namesBoundByReadLease();
    String bound = others.isEmpty() ? "this node" : others;
    return settings.retriesUnattended()
        ? "the leases from " + bound + " have not expired"
        : "a leader that does not respond still holds a lease from " + bound;
  }
}
