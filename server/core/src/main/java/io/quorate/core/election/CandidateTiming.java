package io.quorate.core.election;

import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.view.ElectionCause;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node that may run should do so now. These rules avoid split votes and needless
 * changes of the leader; those that protect data are in {@link Eligibility}. Owned by {@link
 * PreVote}.
 */
final class CandidateTiming {

  /**
   * A candidate needs about this many round trips to collect votes, pull the state and announce its
   * leadership.
   */
  private static final int ROUND_TRIPS_TO_WIN = 4;

  private final ElectionSettings settings;
  private final Electorate electorate;
  private final NodeState state;
  private final LeaderLimits limits;
  private final long sinceNanos;

  /**
   * Since when a quorum is free to vote; {@link Long#MAX_VALUE} while none is. Turns count from
   * here, as on every candidate.
   */
  private long winnableSinceNanos = Long.MAX_VALUE;

  CandidateTiming(
      ElectionSettings settings,
      Electorate electorate,
      NodeState state,
      LeaderLimits limits,
      long nowNanos) {
    this.settings = settings;
    this.electorate = electorate;
    this.state = state;
    this.limits = limits;
    this.sinceNanos = nowNanos;
  }

  /** The time that a reply from a near node may take. */
  static long momentNanos(LeaderLimits limits) {
    return limits.heartbeatNanos() / 4;
  }

  /** Records whether a quorum is free to vote. */
  void setWinnable(boolean winnable, long nowNanos) {
    winnableSinceNanos = winnable ? Math.min(winnableSinceNanos, nowNanos) : Long.MAX_VALUE;
  }

  boolean isAboutToWin(long nowNanos) {
    return settings.cause() == ElectionCause.TIMEOUT
        && winnableSinceNanos != Long.MAX_VALUE
        && electorate.turnsToWait() == 0
        && nowNanos - winnableSinceNanos <= 2 * momentNanos(limits);
  }

  /** Why a node whose election timeout has expired must not request votes yet; null if it may. */
  @Nullable String deferral() {
    if (settings.cause() != ElectionCause.TIMEOUT) {
      return null;
    }
    Peer rival = electorate.activeCandidate();
    if (rival != null) {
      return rival.name + " is being elected";
    }
    // With a stalled disk, this node would only keep its voters from electing another.
    return electorate.canPersist() && state.disk().persisted() < state.disk().position()
        ? "this node's disk has yet to persist earlier writes"
        : null;
  }

  /** Whether replies that could change the decision may still be on their way. */
  boolean awaitsReplies(long nowNanos) {
    return awaitsSilentPeers(nowNanos) || awaitsRanking(nowNanos) || awaitsLearner(nowNanos);
  }

  private boolean awaitsSilentPeers(long nowNanos) {
    return !electorate.allRespondedOrFailed()
        && !settings.hasWaited(sinceNanos, limits, nowNanos)
        && !mayIgnoreSilentPeers(nowNanos);
  }

  /**
   * After an election timeout, the old leader is expected to stay silent, and gets only a moment to
   * respond.
   */
  private boolean mayIgnoreSilentPeers(long nowNanos) {
    return settings.cause() == ElectionCause.TIMEOUT
        && nowNanos - sinceNanos >= momentNanos(limits);
  }

  /** Whether replies other than the old leader's may be on their way, and could change the rank. */
  private boolean awaitsRanking(long nowNanos) {
    return settings.cause() == ElectionCause.TIMEOUT
        && electorate.silentPeers() > 1
        && !electorate.allRespondedOrFailed()
        && nowNanos - sinceNanos < 2 * electorate.maxRoundTripNanos();
  }

  /** Whether the new learner may still respond. It gets as much time as any slow peer. */
  private boolean awaitsLearner(long nowNanos) {
    Peer learner = electorate.learner();
    return learner != null
        && settings.cause() == ElectionCause.MEMBERSHIP_CHANGE
        && learner.preVoteReply == null
        && !learner.failed
        && nowNanos - sinceNanos < limits.linkTimeoutNanos();
  }

  /** Whether all peers have responded, or have had their time. */
  boolean hasWaitedForAll(long nowNanos) {
    return electorate.allResponded() || settings.hasWaited(sinceNanos, limits, nowNanos);
  }

  /** Whether a candidate that reaches too few voters gives up. */
  boolean givesUp(long nowNanos) {
    // A membership change waits only briefly for optional voters, but longer for those it needs.
    boolean mayRespond =
        !electorate.allRespondedOrFailed() && nowNanos - sinceNanos < limits.linkTimeoutNanos();
    return !settings.retriesUnattended() && hasWaitedForAll(nowNanos) && !mayRespond;
  }

  /**
   * Whether the leader's report may predate the return of a node that has restarted. A takeover
   * would then replace a healthy leader, and lose writes with {@code w=0}. The leader needs one
   * pause between heartbeats to find that node, and another to say so.
   */
  boolean leaderMayBeReconnecting() {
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
   * Staggers candidates that suspect their leader. More up-to-date nodes go first, each with time
   * to win before the next one starts. Jitter separates nodes that reach different peers and so
   * compute the same rank.
   */
  boolean isOwnTurn(long nowNanos) {
    if (!settings.cause().isSuspicion()) {
      return true;
    }
    long turnNanos =
        Math.min(
            2 * limits.linkTimeoutNanos(),
            Math.max(limits.heartbeatNanos(), ROUND_TRIPS_TO_WIN * electorate.maxRoundTripNanos()));
    long jitterNanos = Math.floorMod(settings.leadershipId(), momentNanos(limits) + 1);
    return nowNanos - winnableSinceNanos >= electorate.turnsToWait() * turnNanos + jitterNanos;
  }
}
