package io.quorate.core.election;

import static java.util.stream.Collectors.toSet;

import io.quorate.core.data.Disk;
import io.quorate.core.data.Invariants;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.SettingsOverride;
import io.quorate.core.follower.Follower;
import io.quorate.core.handle.ElectionHandle;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Outbox;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteReply;
import io.quorate.core.replicate.LeaderSettings;
import io.quorate.core.state.Capacity.Fit;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import io.quorate.core.state.ReadLeasePromise;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.state.Tally;
import io.quorate.core.view.ElectionCause;
import io.quorate.core.view.PreVoteStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One election, from the candidate's side. The candidate runs a pre-vote, collects a quorum of
 * votes for a new epoch, pulls the most advanced state from its voters, and enters the epoch.
 * Unlike in Raft, a candidate that is behind can win, because it catches up before it leads. Owned
 * by {@code RoleManager}.
 *
 * <pre>
 *  PRE_VOTE -----------> VOTING -------------> PULLING --------> PERSISTING --------> WON
 *     | quorum would vote  |   quorum voted       |  state pulled    |   epoch persisted
 *     +------- LOST -------+----------------------+------------------+
 * </pre>
 */
public final class Election implements ElectionHandle {

  public enum Stage {
    PRE_VOTE,
    VOTING,
    PULLING,
    PERSISTING,
    WON,
    LOST
  }

  /** Without progress, a candidate gives up after this many link timeouts and a read lease. */
  private static final int STUCK_TIMEOUTS = 3;

  private final ElectionSettings settings;
  private final NodeState state;
  private final Follower localVoter;
  private final PersistenceWaits persistence;
  private final Outbox outbox;
  private final LeaderLimits limits;
  private final Membership members;
  private final Electorate electorate;
  private final PreVote preVote;

  /** Invariant: changes only as in the diagram. */
  private Stage stage = Stage.PRE_VOTE;

  private long stageSinceNanos;

  /** When the election last made progress. */
  private long progressNanos;

  /** Whether this node's own vote is still waiting for the disk. */
  private boolean awaitsOwnVote;

  private Leadership leadership = Leadership.NONE;
  private boolean newCluster;
  private Tally votes;

  private @Nullable SettingsOverride override;
  private @Nullable VoteCollector voteCollector;
  private @Nullable StatePull statePull;
  private @Nullable NewEpoch newEpoch;

  private record PulledChunk(Peer from, SnapshotChunk chunk) {}

  /** The chunk that waits for capacity in a busy log. No other is requested meanwhile. */
  private @Nullable PulledChunk heldChunk;

  private String reason;

  public Election(
      ElectionSettings settings,
      NodeState state,
      Follower localVoter,
      PersistenceWaits persistence,
      Membership members,
      LeaderLimits limits,
      Outbox outbox,
      RequestNumbers numbers,
      long nowNanos) {
    this.settings = settings;
    this.state = state;
    this.localVoter = localVoter;
    this.persistence = persistence;
    this.outbox = outbox;
    this.limits = limits;
    this.stageSinceNanos = nowNanos;
    this.progressNanos = nowNanos;
    this.members = members;

    this.electorate = new Electorate(state, localVoter.process(), members, settings, numbers);
    this.preVote = new PreVote(settings, electorate, state, localVoter, limits, outbox, nowNanos);
    this.votes = preVote.votes();
    this.reason = preVote.reason();
  }

  /** Sets the configured settings that replace the inherited ones if this election is won. */
  public void overrideSettings(@Nullable SettingsOverride configured) {
    override = configured;
  }

  /** While this node's disk stays slow, candidates with faster disks go first. */
  public void yieldWhile(BooleanSupplier diskStaysSlow) {
    electorate.yieldWhile(diskStaysSlow);
  }

  /** Voters need not wait for this earlier candidacy of this node. */
  public void disregardVotesFor(Leadership abandoned) {
    electorate.disregardVotesFor(abandoned);
  }

  /** The leadership that this node runs for; {@link Leadership#NONE} during the pre-vote. */
  Leadership leadership() {
    return leadership;
  }

  /** Whether this node has voted for itself, or will once a slow leader's read lease has ended. */
  public boolean isCollectingVotes() {
    return hasOwnVote() || (voteCollector != null && voteCollector.outwaitsLeader());
  }

  /** Whether this node has voted for itself. */
  public boolean hasOwnVote() {
    return leadership.epoch() > 0 && runsFor(state.votedFor());
  }

  /**
   * How long the peer took to respond, its disk included; if it has not, the slowest peer's time.
   */
  public long roundTripNanos(int peer) {
    Peer measured = electorate.peer(peer);
    return measured.voteReply == null ? maxRoundTripNanos() : measured.roundTripNanos;
  }

  long maxRoundTripNanos() {
    return electorate.maxRoundTripNanos();
  }

  public Stage stage() {
    return stage;
  }

  @Override
  public boolean isWon() {
    return stage == Stage.WON;
  }

  public boolean isPreVote() {
    return stage == Stage.PRE_VOTE;
  }

  /**
   * Whether this node only checks whether it could take over from a leader that it still follows.
   */
  @Override
  public boolean isProbingTakeover() {
    return isPreVote() && cause() == ElectionCause.TAKEOVER;
  }

  /** Whether this forced election continues with too few votes. */
  @Override
  public boolean isWithoutQuorum() {
    return newEpoch != null && newEpoch.isWithoutQuorum();
  }

  /** Whether this election begins a new cluster, as far as this node can tell. */
  @Override
  public boolean isFounding() {
    return preVote.isFounding();
  }

  @Override
  public ElectionCause cause() {
    return settings.cause();
  }

  /** The votes received or, during the pre-vote, expected. */
  @Override
  public Tally votes() {
    return votes;
  }

  /** The voters that the pre-vote has found; null after it, and in a new cluster. */
  @Override
  public @Nullable PreVoteStatus preVoteStatus() {
    return isPreVote() && !isFounding() ? electorate.status() : null;
  }

  /** Why the election is lost, or not won yet. */
  @Override
  public String reason() {
    return awaitsDisk() && Disk.isExhausted(state.disk())
        ? "this node's disk " + Disk.problem(state.disk())
        : reason;
  }

  /** Whether the election is waiting for this node's log to persist a record. */
  private boolean awaitsDisk() {
    VoteCollector collector = voteCollector;
    return stage == Stage.PERSISTING
        || (stage == Stage.VOTING
            && collector != null
            && runsFor(state.votedFor())
            && !collector.isSelfPersisted());
  }

  /**
   * Whether this node may already serve reads: it has voted for itself, and there is no other node
   * that could have led.
   */
  public boolean canServeReads() {
    return electorate.isAlone() && electorate.hasIntactData() && hasOwnVote();
  }

  /** A random number from 0 to {@code max}, which is constant within this election. */
  long jitter(long max) {
    return Math.floorMod(settings.leadershipId(), max + 1);
  }

  public boolean runsFor(Leadership other) {
    return leadership.equals(other);
  }

  /** Whether the other leadership's epoch is at or above the one that this candidate runs for. */
  public boolean isSupersededBy(Leadership other) {
    return other.epoch() >= leadership.epoch() && leadership.epoch() > 0;
  }

  /** Whether this node has stored other members since this election began. */
  public boolean hasStaleMembership() {
    Membership stored = state.membership();
    if (stored == null) {
      return false;
    }
    long epoch = stored.config().epoch();
    return epoch == 0
        ? !stored.urls().equals(members.urls())
        : epoch > members.config().epoch() && !stored.hasSameNodes(members);
  }

  /** Whether a current leader has responded. */
  public boolean hasFoundLeader() {
    return electorate.leader() != null;
  }

  /** Whether another node leads, or has led since this node did. */
  boolean isReplaced() {
    return electorate.successor() != null;
  }

  public void tick(long nowNanos) {
    switch (stage) {
      case PRE_VOTE -> {
        preVote.sendRequests(nowNanos);
        decidePreVote(nowNanos);
        if (!settings.retriesUnattended()) {
          giveUpWhenStuck(nowNanos);
        }
      }
      case VOTING -> {
        requestVotes(nowNanos);
        boolean awaited = awaitsOwnVote;
        awaitsOwnVote = awaitsDisk();
        if (awaited && !awaitsOwnVote) {
          progressNanos = nowNanos;
        }
        decideVote(nowNanos);
        giveUpWhenStuck(nowNanos);
      }
      case PULLING -> {
        PulledChunk held = heldChunk;
        if (held == null) {
          advancePull(nowNanos);
        } else {
          receive(held.from(), held.chunk(), nowNanos);
        }
        requestVotes(nowNanos); // keeps the voters' election timers from expiring
        giveUpWhenStuck(nowNanos);
      }
      case PERSISTING -> {
        VoteCollector collector = voteCollector;
        if (collector != null && nowNanos - progressNanos <= stuckTimeoutNanos()) {
          collector.request(nowNanos); // keeps the voters' election timers from expiring
        }
      }
      case WON, LOST -> {}
    }
  }

  /**
   * Abandons an election that makes no progress, so that this node or the old leader can start
   * another. After an election timeout, the candidate returns to the pre-vote sooner, in case a
   * leader has appeared. A single node waits indefinitely.
   */
  private void giveUpWhenStuck(long nowNanos) {
    boolean retriesSoon =
        settings.cause() == ElectionCause.TIMEOUT && stage == Stage.VOTING && !awaitsOwnVote;
    long timeoutNanos =
        retriesSoon ? limits.linkTimeoutNanos() + 2 * maxRoundTripNanos() : stuckTimeoutNanos();
    boolean active = stage == Stage.PRE_VOTE || stage == Stage.VOTING || stage == Stage.PULLING;
    if (active && !electorate.isAlone() && nowNanos - progressNanos > timeoutNanos) {
      lose(reason());
    }
  }

  private long stuckTimeoutNanos() {
    return STUCK_TIMEOUTS * limits.linkTimeoutNanos()
        + ReadLeasePromise.withMargin(settings.readLeaseNanos());
  }

  private void advanceStage(Stage current, Stage next, long nowNanos) {
    Invariants.check(stage == current, "an election skips no stage, and a lost one stays lost");
    stage = next;
    stageSinceNanos = nowNanos;
    progressNanos = nowNanos;
  }

  private void lose(String why) {
    reason = why;
    stage = Stage.LOST;
  }

  /** Aborts the election for an external reason, such as a leader of a later epoch. */
  public void abort(String why) {
    if (stage != Stage.WON) {
      lose(why);
    }
  }

  /** Handles the reply to a pre-vote request. */
  public void onPreVoteReply(int peer, long number, HeartbeatReply reply, long nowNanos) {
    Peer from = electorate.peer(peer);
    boolean expected = from.acceptReply(number);
    // A non-voter may belong to another cluster, so its membership is ignored.
    Membership theirs = electorate.isVoter(from) ? reply.newerMembers() : null;
    electorate.recordPolicy(from, reply.stored(), reply.leadership());
    boolean isNewer = theirs != null && theirs.config().epoch() > electorate.membersEpoch();
    if (expected && stage == Stage.PRE_VOTE && theirs != null && isNewer) {
      // A quorum of an outdated membership need not overlap the quorums of the current one.
      state.storeMembership(theirs.with(electorate.clusterSettings()).with(electorate.policy()));
      lose("the membership has changed");
    } else if (expected && stage == Stage.PRE_VOTE) {
      from.onPreVoteReply(reply, nowNanos);
      decidePreVote(nowNanos);
    } else if (stage == Stage.VOTING) {
      if (expected && cause() == ElectionCause.TIMEOUT && !isNewer && !reply.leading()) {
        from.preVoteReply = reply; // a distant peer votes, too, instead of running itself
      }
      requestVotes(nowNanos);
    }
  }

  private void decidePreVote(long nowNanos) {
    PreVote.Verdict verdict = preVote.decide(nowNanos);
    reason = preVote.reason();
    votes = preVote.votes();
    switch (verdict) {
      case PENDING -> {}
      case WON -> beginVoting(nowNanos);
      case LOST -> lose(reason);
    }
  }

  private void beginVoting(long nowNanos) {
    newCluster = electorate.isNewCluster();
    electorate.peers().forEach(Peer::resetBackoff);
    leadership =
        new Leadership(electorate.latestEpoch() + 1 + skippedEpochs(), settings.leadershipId());
    if (!newCluster && settings.force()) {
      leadership = leadership.asForced();
    } else if (electorate.anyPeerDiverged()) {
      leadership = leadership.asAfterDivergence();
    }
    voteCollector =
        new VoteCollector(
            settings,
            leadership,
            electorate,
            localVoter,
            persistence,
            outbox,
            limits.heartbeatNanos());
    advanceStage(Stage.PRE_VOTE, Stage.VOTING, nowNanos);
    requestVotes(nowNanos);
  }

  /**
   * A forced election lacks a quorum, so another candidate could win the next epoch, too. Skipping
   * a random number of epochs makes that unlikely.
   */
  private long skippedEpochs() {
    return settings.force() ? 1 + (settings.leadershipId() & 1023) : 0;
  }

  private void requestVotes(long nowNanos) {
    VoteCollector collector = voteCollector;
    if (collector != null) {
      collector.request(nowNanos);
      if (collector.isBlockedByReadLease()) {
        reason = "a leader still holds a lease from this node";
      }
      loseIfVoteFailed(collector);
    }
  }

  private void loseIfVoteFailed(VoteCollector collector) {
    String failure = collector.failure();
    if (failure != null) {
      lose(failure);
    }
  }

  /** Handles the reply to a vote request. */
  public void onVoteReply(int peer, long number, VoteReply reply, long nowNanos) {
    Peer from = electorate.peer(peer);
    boolean expected = from.acceptReply(number);
    VoteCollector collector = voteCollector;
    boolean active = stage == Stage.VOTING || stage == Stage.PULLING;
    if (!active || collector == null || !expected) {
      return;
    }
    boolean alreadyVoted = from.hasVotedFor(leadership);
    collector.onReply(from, reply, nowNanos);
    if (!alreadyVoted && from.hasVotedFor(leadership)) {
      progressNanos = nowNanos;
    }
    loseIfVoteFailed(collector);
    decideVote(nowNanos);
  }

  /** Ends the vote if its outcome allows this node to lead. */
  private void decideVote(long nowNanos) {
    VoteCollector collector = voteCollector;
    // A crash erases a vote that is not persisted. The restarted node could then vote for a rival
    // in the same epoch, and both candidates would have counted it.
    if (stage != Stage.VOTING || collector == null || !collector.isSelfPersisted()) {
      return;
    }
    List<Peer> voters = collector.eligibleVoters(nowNanos);
    votes = electorate.tally(electorate.hasIntactData(), voters);
    reason = electorate.describeShortfall(votes, "has votes from", peer -> peer.voteReply);
    boolean waited = settings.hasWaited(stageSinceNanos, limits, nowNanos);

    // An election quorum overlaps every other one, so an epoch has one leader. It also overlaps
    // every write quorum, so some voter has each confirmed write. In a new cluster all nodes must
    // vote, because a silent node may hold the data of a cluster whose other nodes were wiped.
    boolean enough = newCluster ? collector.allVoted(nowNanos) : votes.isEnough();
    if (enough) {
      // Safety needs no further votes. But a late voter may have unconfirmed writes, which would
      // be dropped, and the voter would then need a full snapshot.
      if (collector.allReachableVoted(nowNanos) || waited) {
        beginPull(voters, null, false, nowNanos);
      }
    } else if (settings.force() && waited) {
      // Without a quorum, confirmed writes can be lost and the missing nodes can elect a second
      // leader. Only an operator may accept that, and slow voters get their time first.
      Salvage salvage = Salvage.plan(state, voters, collector.incompleteVoters(nowNanos));
      beginPull(voters, salvage, true, nowNanos);
    }
  }

  private void beginPull(
      List<Peer> voters, @Nullable Salvage salvage, boolean withoutQuorum, long nowNanos) {
    newEpoch =
        new NewEpoch(settings, state, members, electorate, leadership, newCluster, withoutQuorum);
    statePull = new StatePull(state, localVoter, leadership, voters, salvage, outbox);
    advanceStage(Stage.VOTING, Stage.PULLING, nowNanos);
    advancePull(nowNanos);
  }

  private void advancePull(long nowNanos) {
    StatePull pull = statePull;
    NewEpoch epoch = newEpoch;
    if (pull == null || epoch == null) {
      return;
    }
    Invariants.check(heldChunk == null, "no chunk is requested while one waits for the log");
    if (!pull.isDone()) {
      pull.tick(nowNanos, limits.heartbeatNanos());
      reason = pull.reason();
      return;
    }
    epoch.enter(pull, override, voteCollector != null && voteCollector.ignoredReadLease());
    advanceStage(Stage.PULLING, Stage.PERSISTING, nowNanos);
    // The node leads only once the pulled state and the epoch are persisted. Otherwise it would
    // count itself as a holder of inherited writes that a crash could still take from it.
    persistence.afterPersisted(this::winUnlessLost);
  }

  private void winUnlessLost() {
    if (stage == Stage.PERSISTING) {
      stage = Stage.WON;
    }
  }

  /** Handles the reply to a pull. The chunk is null if the peer refused. */
  public void onPullReply(int peer, long number, @Nullable SnapshotChunk chunk, long nowNanos) {
    Peer from = electorate.peer(peer);
    if (from.acceptReply(number) && stage == Stage.PULLING) {
      receive(from, chunk, nowNanos);
    }
  }

  private void receive(Peer from, @Nullable SnapshotChunk chunk, long nowNanos) {
    StatePull pull = statePull;
    heldChunk = null;
    if (pull == null || chunk == null || !pull.expects(chunk)) {
      lose(from.name + " did not send the requested state");
      return;
    }
    Fit fit = pull.checkCapacity(chunk);
    if (fit == Fit.BUSY) {
      heldChunk = new PulledChunk(from, chunk);
      reason = "this node's log is too busy for the state of " + from.name;
      return;
    }
    if (fit == Fit.FULL) {
      lose("this node's disk is too full for the state of " + from.name);
      return;
    }
    pull.onChunk(chunk);
    from.nextRequestNanos = nowNanos;
    progressNanos = nowNanos;
    advancePull(nowNanos);
  }

  /** A part of the requested chunk has arrived. */
  public void onPullProgress(long nowNanos) {
    if (stage == Stage.PULLING) {
      progressNanos = nowNanos;
    }
  }

  /** A request to the peer failed or timed out. */
  public void onRequestFailed(int peer) {
    Peer failed = electorate.peer(peer);
    failed.onRequestFailed();
    if (stage == Stage.PRE_VOTE) {
      failed.preVoteReply = null;
    }
  }

  /** The settings of the leadership that this election has won. */
  public LeaderSettings leaderSettings() {
    StatePull pull = statePull;
    Map<String, ProcessIdentity> founders = newCluster ? electorate.votedProcesses() : Map.of();
    return new LeaderSettings(
        localVoter.process(),
        state.epochState().startVersion(),
        true,
        state.epochState().unclean(),
        settings.initialMinimum(),
        settings.readLeaseNanos(),
        settings.availability(),
        isWithoutQuorum(),
        newCluster
            ? founders.values().stream().map(ProcessIdentity::incarnation).collect(toSet())
            : pull == null ? Set.of() : pull.mergedIncarnations(),
        founders);
  }
}
