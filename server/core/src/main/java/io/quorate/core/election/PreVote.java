package io.quorate.core.election;

import io.quorate.core.election.Eligibility.Objection;
import io.quorate.core.follower.Follower;
import io.quorate.core.message.Heartbeat.SharedSettings;
import io.quorate.core.message.Outbox;
import io.quorate.core.message.Probe;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Tally;
import io.quorate.core.view.ElectionCause;

/**
 * The pre-vote (Ongaro's dissertation, section 9.6). Before it raises the epoch, a candidate checks
 * that a quorum is reachable and would vote. The requests change no state, so a partitioned node
 * cannot depose a working leader. {@link Eligibility} says whether this node may run, and {@link
 * CandidateTiming} whether it should run now. Owned by {@link Election}.
 */
final class PreVote {

  enum Verdict {
    PENDING,
    WON,
    LOST
  }

  /**
   * @param free the reachable voters that no read lease binds
   * @param winnable whether those are enough, too
   */
  private record Count(Tally reachable, Tally free, boolean reachesEnough, boolean winnable) {}

  private final ElectionSettings settings;
  private final Electorate electorate;
  private final Follower localVoter;
  private final LeaderLimits limits;
  private final Outbox outbox;
  private final Eligibility eligibility;
  private final CandidateTiming timing;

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
    this.localVoter = localVoter;
    this.limits = limits;
    this.outbox = outbox;
    this.eligibility = new Eligibility(settings, electorate, state, localVoter, limits);
    this.timing = new CandidateTiming(settings, electorate, state, limits, nowNanos);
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
    if (timing.isAboutToWin(nowNanos)) {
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
    return settings.cause() == ElectionCause.TAKEOVER;
  }

  Verdict decide(long nowNanos) {
    Objection objection = eligibility.beforeCounting();
    if (objection != null) {
      return yieldTo(objection);
    }
    String deferral = timing.deferral();
    if (deferral != null) {
      reason = deferral;
      timing.setWinnable(false, nowNanos);
      return Verdict.PENDING;
    }
    Count count = count(nowNanos);
    timing.setWinnable(count.winnable(), nowNanos);
    if (timing.awaitsReplies(nowNanos)) {
      return Verdict.PENDING;
    }
    if (count.winnable() && isTakeover() && timing.leaderMayBeReconnecting()) {
      reason = "the leader may be about to reach the missing nodes again";
      return Verdict.PENDING;
    }
    objection = eligibility.afterCounting(count.winnable(), nowNanos);
    return objection == null ? decideBy(count, nowNanos) : yieldTo(objection);
  }

  private Verdict yieldTo(Objection objection) {
    reason = objection.reason();
    return objection.isFinal() ? Verdict.LOST : Verdict.PENDING;
  }

  /** Counts the replies so far, and records which are missing as the reason. */
  private Count count(long nowNanos) {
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
    return new Count(reachable, free, enough, enough && free.isEnough());
  }

  private Verdict decideBy(Count count, long nowNanos) {
    if (electorate.isNewCluster()
        || count.winnable()
        || (settings.force() && timing.hasWaitedForAll(nowNanos))) {
      return timing.isOwnTurn(nowNanos) ? Verdict.WON : Verdict.PENDING;
    }
    if (count.reachesEnough()) {
      // Voting for itself would depose the current leader, so wait until a quorum is free to vote.
      votes = count.free();
      reason = describeReadLeases();
      return Verdict.PENDING;
    }
    if (!timing.givesUp(nowNanos)) {
      return Verdict.PENDING;
    }
    votes = count.reachable();
    return Verdict.LOST;
  }

  private String describeReadLeases() {
    String others = electorate.namesBoundByReadLease();
    String bound = others.isEmpty() ? "this node" : others;
    return settings.retriesUnattended()
        ? "the leases from " + bound + " have not expired"
        : "a leader that does not respond still holds a lease from " + bound;
  }
}
