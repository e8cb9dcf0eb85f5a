package io.quorate.core.election;
import io.quorate.core.follower.Follower;

import io.quorate.core.data.Heartbeat;
import io.quorate.core.data.Outbox;
import io.quorate.core.data.Reply;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Tally;
import org.jspecify.annotations.Nullable;

/**
 * Asks all nodes what they have and whether they hear a leader, and changes nothing. Owned by
 * {@link Election}.
 */
final class PreVote {

  enum Verdict {
    OPEN,
    WON,
    LOST
  }

  /**
   * To ask for grants, to take over data and to tell all nodes of the new leader takes a candidate
   * about as long as this many replies.
   */
  private static final int REPLIES_UNTIL_KNOWN = 4;

  private final ElectionSettings settings;
  private final Electorate electorate;
  private final NodeState state;
  private final Follower self;
  private final LeaderLimits limits;
  private final Outbox outbox;
  private final long sinceNanos;

  private Tally grants;
  private String reason = "the other nodes are asked what they have";

  PreVote(
      ElectionSettings settings,
      Electorate electorate,
      NodeState state,
      Follower self,
      LeaderLimits limits,
      Outbox outbox,
      long nowNanos) {
    this.settings = settings;
    this.electorate = electorate;
    this.state = state;
    this.self = self;
    this.limits = limits;
    this.outbox = outbox;
    this.sinceNanos = nowNanos;
    this.grants = new Tally(0, electorate.reachable().needed());
  }

  /** How many would grant now, as far as it is known. */
  Tally grants() {
    return grants;
  }

  /** Why it is not won. */
  String reason() {
    return reason;
  }

  void ask(long nowNanos) {
    for (Peer peer : electorate.peers()) {
      if (peer.isIdle(nowNanos)) {
        peer.asks(nowNanos, limits.heartbeatNanos());
        outbox.heartbeat(
            peer.follower,
            peer.number,
            Heartbeat.preVote(settings.minWriteQuorum(), settings.leaseNanos()));
      }
    }
  }

  void onReply(Peer from, Reply reply, long nowNanos) {
    from.lastReply = reply;
    from.replyNanos = nowNanos - from.sentNanos;
    from.retryWhenLeaseEnds(reply, nowNanos);
  }

  Verdict decide(long nowNanos) {
    Peer replacing =
        switch (settings.cause()) {
          case PROMOTION -> null;
          case LED_LAST, MEMBERSHIP_CHANGE -> electorate.replacing();
          case TIMEOUT, MOVED -> electorate.leader();
        };
    if (replacing != null && replacing.lastReply != null) {
      reason =
          "another leadership has begun: "
              + replacing.name
              + " is at epoch "
              + replacing.lastReply.votedFor().epoch();
      return Verdict.LOST;
    }
    if (electorate.isLeaving()) {
      reason = "this node is being removed, and only checks whether that has completed";
      return Verdict.OPEN;
    }
    Tally reachable = electorate.reachable();
    reason = electorate.tooFew(reachable, "can be reached", peer -> peer.lastReply);
    boolean waited = settings.hasWaited(sinceNanos, limits, nowNanos);
    if ((!electorate.allTried() && !waited) || !isItsTurn(nowNanos)) {
      return Verdict.OPEN;
    }
    boolean certain = electorate.allAnswered() || waited;
    boolean enough = reachable.isEnough();
    Tally free = electorate.free(settings.released(), self.leaseLeftNanos(nowNanos));
    if (awaitsLearner(nowNanos)) {
      return Verdict.OPEN;
    }
    String unfit = unfitLearner();
    if (unfit != null) {
      reason = unfit;
      return Verdict.LOST;
    }
    if (electorate.isBrandNew() || (enough && free.isEnough()) || (settings.force() && certain)) {
      return Verdict.WON;
    }
    if (enough) {
      // Granting itself an epoch deposes the present leader: wait until enough others can grant.
      grants = free;
      reason = leased();
      return Verdict.OPEN;
    }
    // A change hurries past nodes that it can do without, and gives those that it needs their time.
    boolean mayAnswer = !electorate.allTried() && nowNanos - sinceNanos < limits.linkTimeoutNanos();
    if (settings.automatic() || !certain || mayAnswer) {
      return Verdict.OPEN;
    }
    grants = reachable;
    return Verdict.LOST;
  }

  /** Whether the node that is to come may yet answer, like any other that is slow. */
  private boolean awaitsLearner(long nowNanos) {
    Peer learner = electorate.learner();
    return learner != null
        && settings.cause() == ElectionSettings.Cause.MEMBERSHIP_CHANGE
        && learner.lastReply == null
        && !learner.failed
        && nowNanos - sinceNanos < limits.linkTimeoutNanos();
  }

  /** Why the node that is to come cannot, in words; null if it can, or if no node is to come. */
  private @Nullable String unfitLearner() {
    Peer learner = electorate.learner();
    if (learner == null || settings.cause() != ElectionSettings.Cause.MEMBERSHIP_CHANGE) {
      return null;
    }
    Reply reply = learner.lastReply;
    if (reply == null) {
      return learner.name + " " + learner.silence();
    } else if (reply.verdict() != Reply.Verdict.ACCEPTED) {
      return learner.name + " " + Peer.refusal(reply);
    } else if (electorate.hasSay(reply.process())) {
      return learner.name + " is in this cluster already, under another name";
    } else if (reply.leading()) {
      return learner.name + " leads a cluster itself";
    }
    // Nobody needs what a removed node holds, and it may have left more epochs ago than are known.
    return reply.isUninitialised() || reply.removed() || state.descendsFrom(reply.leadership())
        ? null
        : learner.name + " holds data of another cluster: empty its DATA_DIR first";
  }

  /**
   * Whether it may go on by itself: nodes that hold more go first, each with the time to win before
   * the next one stands. Nodes that see different peers may still stand at once, so there is some
   * chance in it.
   */
  private boolean isItsTurn(long nowNanos) {
    if (settings.cause() != ElectionSettings.Cause.TIMEOUT) {
      return true;
    }
    long turnNanos =
        Math.min(
            limits.linkTimeoutNanos(),
            Math.max(limits.heartbeatNanos(), REPLIES_UNTIL_KNOWN * electorate.replyNanos()));
    long chanceNanos = Math.floorMod(settings.leadershipId(), turnNanos / 2 + 1);
    return nowNanos - sinceNanos >= electorate.ahead() * turnNanos + chanceNanos;
  }

  private String leased() {
    String others = electorate.leased();
    String leased = others.isEmpty() ? "this node" : others;
    return settings.automatic()
        ? "the leases that " + leased + " gave are not over"
        : "a leader that does not answer still holds a lease from " + leased;
  }
}
