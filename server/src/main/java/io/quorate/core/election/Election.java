package io.quorate.core.election;
import io.quorate.core.follower.Follower;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Outbox;
import io.quorate.core.data.Reply;
import io.quorate.core.data.SnapshotChunk;
import io.quorate.core.leader.LeaderSettings;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.Lease;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.state.Tally;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An election. The candidate asks all nodes what they have, collects enough grants for a new epoch,
 * takes over the most advanced state and enters its epoch. Owned by {@code RoleManager}.
 *
 * <pre>
 *  ASKING ------------> GRANTING ----------> PULLING ------> PERSISTING ------> WON
 *     |  enough can grant   |  enough granted     |  state is here      epoch is persisted
 *     +------- LOST --------+---------------------+
 * </pre>
 */
 public final class Election {

   public enum Stage {
    PRE_VOTE,
    VOTING,
    PULLING,
    PERSISTING,
    WON,
    LOST
  }

  /** Without progress, a candidate gives up after this many link timeouts and a lease. */
  private static final int STUCK_TIMEOUTS = 3;

  private final ElectionSettings settings;
  private final NodeState state;
  private final Follower self;
  private final PersistenceWaits persisting;
  private final Outbox outbox;
  private final LeaderLimits limits;
  private final Membership members;
  private final Electorate electorate;
  private final PreVote preVote;

  private Stage stage = Stage.PRE_VOTE;
  private long stageSinceNanos;

  /** When it last made progress. */
  private long progressNanos;

  /** Whether this node's disk has not persisted its own grant yet. */
  private boolean awaitsOwnGrant;

  private Leadership leadership = Leadership.NONE;
  private boolean brandNew;
  private boolean tooFew;
  private Tally votes;
  private @Nullable VoteCollector granting;
  private @Nullable StatePull pulling;
  private String reason;

   public Election(
      ElectionSettings settings,
      NodeState state,
      Follower self,
      PersistenceWaits persisting,
      Membership members,
      LeaderLimits limits,
      Outbox outbox,
      RequestNumbers numbers,
      long nowNanos) {
    this.settings = settings;
    this.state = state;
    this.self = self;
    this.persisting = persisting;
    this.outbox = outbox;
    this.limits = limits;
    this.stageSinceNanos = nowNanos;
    this.progressNanos = nowNanos;
    this.members = members;
    this.electorate =
        new Electorate(state, self.process(), members, settings.mayBeMissing(), numbers);
    this.preVote = new PreVote(settings, electorate, state, self, limits, outbox, nowNanos);
    this.votes = preVote.grants();
    this.reason = preVote.reason();
  }

   public Stage stage() {
    return stage;
  }

   public boolean isPreVote() {
    return stage == Stage.PRE_VOTE;
  }

   public ElectionSettings.Cause cause() {
    return settings.cause();
  }

  /** How many nodes have granted, or would. */
   public Tally votes() {
    return votes;
  }

  /** Why it does not lead, or not yet. */
   public String reason() {
    return awaitsDisk() && state.disk().freeBytes() <= 0
        ? "there is no room on this node's disk"
        : reason;
  }

  /** Whether it waits for this node's log to persist a record. */
  private boolean awaitsDisk() {
    VoteCollector present = granting;
    return stage == Stage.PERSISTING
        || (stage == Stage.VOTING
            && present != null
            && is(state.votedFor())
            && !present.isSelfPersisted());
  }

  /**
   * Whether this node may serve reads already: it has granted its own epoch, and there are no other
   * nodes that could have led.
   */
   public boolean isReadable() {
    return electorate.isAlone()
        && electorate.selfCounts()
        && leadership.epoch() > 0
        && is(state.votedFor());
  }

  /** A random number from 0 to {@code most}, always the same for this candidacy. */
  long draw(long most) {
    return Math.floorMod(settings.leadershipId(), most + 1);
  }

   public boolean is(Leadership other) {
    return leadership.equals(other);
  }

  /** Whether the leadership's epoch is at or above the one that this candidate asks for. */
   public boolean isBehind(Leadership other) {
    return other.epoch() >= leadership.epoch() && leadership.epoch() > 0;
  }

  /** Whether the stored list of first nodes is no longer the one that this election began with. */
   public boolean hasStaleList() {
    Membership stored = state.membership();
    return stored != null && stored.config().epoch() == 0 && !stored.urls().equals(members.urls());
  }

  /** Whether a leader has answered. */
   public boolean hasFoundLeader() {
    return electorate.leader() != null;
  }

  /** Whether another node leads, or has led since this node did. */
  boolean isReplaced() {
    return electorate.replacing() != null;
  }

   public void tick(long nowNanos) {
    switch (stage) {
      case PRE_VOTE -> {
        preVote.ask(nowNanos);
        decideAsked(nowNanos);
        if (!settings.automatic()) {
          giveUpWhenStuck(nowNanos);
        }
      }
      case VOTING -> {
        requestGrants(nowNanos);
        boolean awaited = awaitsOwnGrant;
        awaitsOwnGrant = awaitsDisk();
        progressNanos = awaited && !awaitsOwnGrant ? nowNanos : progressNanos;
        decideGranted(nowNanos);
        giveUpWhenStuck(nowNanos);
      }
      case PULLING -> {
        take(nowNanos);
        requestGrants(nowNanos); // those that granted would stand themselves after a silence
        giveUpWhenStuck(nowNanos);
      }
      case PERSISTING -> {
        VoteCollector granted = granting;
        if (granted != null) {
          granted.request(nowNanos); // for the same reason
        }
      }
      case WON, LOST -> {}
    }
  }

  /**
   * Gives up, so that the old leader, or this node, can start again. A node that stands by itself
   * soon asks again whether the others hear a leader. A node without others just waits.
   */
  private void giveUpWhenStuck(long nowNanos) {
    boolean asksAgain =
        settings.cause() == ElectionSettings.Cause.TIMEOUT
            && stage == Stage.VOTING
            && !awaitsOwnGrant;
    long patienceNanos =
        asksAgain
            ? limits.linkTimeoutNanos()
            : STUCK_TIMEOUTS * limits.linkTimeoutNanos() + Lease.withMargin(settings.leaseNanos());
    boolean open = stage == Stage.PRE_VOTE || stage == Stage.VOTING || stage == Stage.PULLING;
    if (open && !electorate.isAlone() && nowNanos - progressNanos > patienceNanos) {
      lose(reason());
    }
  }

  private void enter(Stage next, long nowNanos) {
    stage = next;
    stageSinceNanos = nowNanos;
    progressNanos = nowNanos;
  }

  private void lose(String why) {
    reason = why;
    stage = Stage.LOST;
  }

  /** Ends the candidacy for an outside reason, such as a leader of a later epoch. */
   public void giveUp(String why) {
    if (stage != Stage.WON) {
      lose(why);
    }
  }

  /** A node has answered a heartbeat. */
   public void onHeartbeatReply(int peer, long number, Reply reply, long nowNanos) {
    Peer from = electorate.peer(peer);
    boolean heard = from.hears(number);
    // A node without a say may come from another cluster.
    Membership theirs = electorate.votes(from) ? reply.members() : null;
    boolean isNewer = theirs != null && theirs.config().epoch() > electorate.membersEpoch();
    if (heard && stage == Stage.PRE_VOTE && theirs != null && isNewer) {
      state.storeMembership(theirs);
      lose("the nodes of the cluster have changed");
    } else if (heard && stage == Stage.PRE_VOTE) {
      preVote.onReply(from, reply, nowNanos);
      decideAsked(nowNanos);
    } else if (stage == Stage.VOTING) {
      requestGrants(nowNanos);
    }
  }

  private void decideAsked(long nowNanos) {
    PreVote.Verdict verdict = preVote.decide(nowNanos);
    reason = preVote.reason();
    votes = preVote.grants();
    switch (verdict) {
      case OPEN -> {}
      case WON -> beginGranting(nowNanos);
      case LOST -> lose(reason);
    }
  }

  private void beginGranting(long nowNanos) {
    brandNew = electorate.isBrandNew();
    electorate.peers().forEach(Peer::restart);
    leadership = new Leadership(electorate.latestEpoch() + 1 + leap(), settings.leadershipId());
    granting =
        new VoteCollector(
            settings, leadership, electorate, self, persisting, outbox, limits.heartbeatNanos());
    enter(Stage.VOTING, nowNanos);
    requestGrants(nowNanos);
  }

  /**
   * Without enough grants, another candidate may win the next epoch, too. Skipping a random number
   * of epochs makes that unlikely.
   */
  private long leap() {
    return settings.force() ? 1 + (settings.leadershipId() & 1023) : 0;
  }

  private void requestGrants(long nowNanos) {
    VoteCollector present = granting;
    if (present != null) {
      present.request(nowNanos);
      if (present.isLeased()) {
        reason = "a leader still holds a lease from this node";
      }
      loseWithGrants(present);
    }
  }

  private void loseWithGrants(VoteCollector present) {
    String failure = present.failure();
    if (failure != null) {
      lose(failure);
    }
  }

  /** A node has answered a request for its grant. */
   public void onVoteReply(int peer, long number, Reply reply, long nowNanos) {
    Peer from = electorate.peer(peer);
    boolean heard = from.hears(number);
    VoteCollector present = granting;
    boolean open = stage == Stage.VOTING || stage == Stage.PULLING;
    if (!open || present == null || !heard) {
      return;
    }
    boolean granted = from.hasGranted(leadership);
    present.onReply(from, reply, nowNanos);
    progressNanos = !granted && from.hasGranted(leadership) ? nowNanos : progressNanos;
    loseWithGrants(present);
    decideGranted(nowNanos);
  }

  private void decideGranted(long nowNanos) {
    VoteCollector present = granting;
    if (stage != Stage.VOTING || present == null || !present.isSelfPersisted()) {
      return;
    }
    List<Peer> counted = present.counted(nowNanos);
    votes = electorate.tally(electorate.selfCounts(), counted);
    reason = electorate.tooFew(votes, "have granted", peer -> peer.grant);
    boolean waited = settings.hasWaited(stageSinceNanos, limits, nowNanos);
    boolean enough = brandNew ? present.allGranted(nowNanos) : votes.isEnough();
    if (enough ? (present.allReachedGranted(nowNanos) || waited) : (settings.force() && waited)) {
      tooFew = !enough;
      pulling = new StatePull(state, self, leadership, counted, outbox);
      enter(Stage.PULLING, nowNanos);
      take(nowNanos);
    }
  }

  private void take(long nowNanos) {
    StatePull present = pulling;
    if (present == null) {
      return;
    }
    if (!present.isDone()) {
      present.tick(nowNanos, limits.heartbeatNanos());
      reason = present.reason();
      return;
    }
    state.cluster().propose(leadership.epoch(), leadership.id());
    state.enter(new EpochState(leadership, base(present), true, isUnclean(), present.ancestors()));
    if (settings.cause() == ElectionSettings.Cause.MOVED) {
      state.storeMembership(members);
    }
    if (settings.cause() == ElectionSettings.Cause.MEMBERSHIP_CHANGE || electorate.membersEpoch() > 0) {
      // Where it is forced, those that would have to know of a change may be gone.
      state.storeMembership((tooFew ? members.settled() : members).at(leadership.epoch()));
    }
    enter(Stage.PERSISTING, nowNanos);
    persisting.then(() -> stage = stage == Stage.PERSISTING ? Stage.WON : stage);
  }

  /** Only the very first leadership begins at 0, and only its followers may begin empty. */
  private long base(StatePull taken) {
    return brandNew ? 0 : Math.max(1, Math.max(electorate.newestVersion(), taken.highest()));
  }

  private boolean isUnclean() {
    boolean ignoredLease = granting != null && granting.ignoredLease();
    return tooFew
        || ignoredLease
        || !settings.durable()
        || (state.epochState().unclean() && !brandNew);
  }

  /** A node has sent a part of its state; null when it refuses. */
   public void onPulled(int peer, long number, @Nullable SnapshotChunk chunk, long nowNanos) {
    Peer from = electorate.peer(peer);
    StatePull present = pulling;
    boolean heard = from.hears(number);
    if (stage != Stage.PULLING || present == null || !heard) {
      return;
    }
    if (chunk == null || !present.awaits(chunk)) {
      lose(from.name + " does not send what it holds");
      return;
    }
    if (!state.capacity().isFor(chunk)) {
      lose("this node's disk has no room for what " + from.name + " holds");
      return;
    }
    present.take(chunk);
    from.nextNanos = nowNanos;
    progressNanos = nowNanos;
    take(nowNanos);
  }

  /** A request failed, or was not answered in time. */
   public void onLost(int peer) {
    Peer silent = electorate.peer(peer);
    silent.lost();
    if (stage == Stage.PRE_VOTE) {
      silent.lastReply = null;
    }
  }

  /** The settings of the leadership that it has won. */
   public LeaderSettings won() {
    StatePull taken = pulling;
    return new LeaderSettings(
        self.process(),
        state.epochState().base(),
        true,
        state.epochState().unclean(),
        settings.minWriteQuorum(),
        settings.leaseNanos(),
        brandNew ? electorate.granted() : taken == null ? Set.of() : taken.merged());
  }
}
