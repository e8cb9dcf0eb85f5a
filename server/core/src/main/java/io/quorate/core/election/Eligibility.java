package io.quorate.core.election;

import io.quorate.core.follower.Follower;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.view.ElectionCause;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node may run at all. Each rule protects data or the cluster's identity; the
 * rules that only save time are in {@link CandidateTiming}. Owned by {@link PreVote}.
 */
final class Eligibility {

  /**
   * Why this node may not run.
   *
   * @param isFinal whether the pre-vote is lost. If not, the objection may go away
   */
  record Objection(String reason, boolean isFinal) {}

  private final ElectionSettings settings;
  private final Electorate electorate;
  private final NodeState state;
  private final Follower localVoter;
  private final LeaderLimits limits;

  Eligibility(
      ElectionSettings settings,
      Electorate electorate,
      NodeState state,
      Follower localVoter,
      LeaderLimits limits) {
    this.settings = settings;
    this.electorate = electorate;
    this.state = state;
    this.localVoter = localVoter;
    this.limits = limits;
  }

  /** The objection that holds whatever further replies say; null if there is none. */
  @Nullable Objection beforeCounting() {
    Peer successor =
        switch (settings.cause()) {
          case PROMOTION_OR_TRANSFER, TAKEOVER -> null;
          case REELECTION, MEMBERSHIP_CHANGE -> electorate.successor();
          case TIMEOUT, ADDRESS_CHANGE -> electorate.leader();
        };
    if (successor != null && successor.preVoteReply != null) {
      long epoch = successor.preVoteReply.votedFor().epoch();
      return new Objection(
          "another leadership has begun: " + successor.name + " is at epoch " + epoch,
          /* isFinal= */ true);
    }
    return electorate.isLeaving()
        ? forNow("this node is being removed, and only checks whether that has completed")
        : null;
  }

  /**
   * The objection once the replies are in; null if there is none.
   *
   * @param winnable whether a quorum is free to vote
   */
  @Nullable Objection afterCounting(boolean winnable, long nowNanos) {
    String rejection = learnerRejection();
    if (rejection != null) {
      return new Objection(rejection, /* isFinal= */ true);
    }
    if (settings.force()) {
      return null;
    }
    if (electorate.isNewCluster()) {
      return foundingDelay(nowNanos);
    }
    // A rival could win with that vote, and would miss the writes that this node confirms.
    return winnable && localVoter.mayHaveForgottenVote(nowNanos)
        ? forNow("this node is empty, and waits until any vote from before its start has expired")
        : null;
  }

  /** Why the new learner cannot join; null if it can, or if there is none. */
  private @Nullable String learnerRejection() {
    Peer learner = electorate.learner();
    if (learner == null || settings.cause() != ElectionCause.MEMBERSHIP_CHANGE) {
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
   * Why these empty nodes do not found a cluster yet; null if they do. Each must have been
   * reachable for longer than a member of an existing cluster pauses between two requests. A peer
   * that such a member has contacted refuses the pre-vote.
   */
  private @Nullable Objection foundingDelay(long nowNanos) {
    String conflict = electorate.foundingConflict(nowNanos);
    if (conflict != null) {
      return forNow("this node " + conflict);
    }
    long waitNanos =
        limits.heartbeatMaxNanos()
            + CandidateTiming.momentNanos(limits)
            + 2 * electorate.maxRoundTripNanos();
    return electorate.peers().stream().allMatch(peer -> peer.reachableNanos >= waitNanos)
        ? null
        : forNow(
            "all nodes are empty, and start a new cluster unless an existing one contacts them");
  }

  private static Objection forNow(String reason) {
    return new Objection(reason, /* isFinal= */ false);
  }
}
