package io.quorate.core.role;

import io.quorate.core.data.Disk;
import io.quorate.core.data.Invariants;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.SettingsOverride;
import io.quorate.core.election.Election;
import io.quorate.core.election.ElectionSchedule;
import io.quorate.core.election.ElectionTimer;
import io.quorate.core.health.DiskMonitor;
import io.quorate.core.leader.Leader;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.message.LeaderHealth;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.Outbox;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.replicate.Followers;
import io.quorate.core.role.RoleState.CandidateRole;
import io.quorate.core.role.RoleState.FollowerRole;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import io.quorate.core.state.ReadLeasePromise;
import io.quorate.core.state.ServingState;
import io.quorate.core.view.ElectionCause;
import io.quorate.core.view.PromotionOutcome;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides when a node changes its role. {@link RoleState} has the diagram. */
public final class RoleManager {

  /** A leader steps down when its disk has persisted nothing new for this many link timeouts. */
  private static final int STALL_TIMEOUTS = 3;

  private final NodeSettings settings;
  private final NodeState state;
  private final RoleFactory factory;
  private final PersistenceWaits persistence;
  private final DiskMonitor disk;
  private final Outbox outbox;
  private final NodeListener listener;
  private final ElectionTimer electionTimer;
  private final LeaderMonitor monitor;
  private final ElectionSchedule schedule;
  private final Promotion promotion = new Promotion();

  /** Changed only by {@link #transitionTo}. */
  private RoleState role = new FollowerRole();

  /**
   * Whether the leader that this node followed has timed out or is being replaced, and no other has
   * made contact.
   */
  private boolean leaderLost;

  /** Why the last election for a membership change failed; empty if none has. */
  private String reconfigurationFailure = "";

  private @Nullable SettingsOverride override;
  private boolean stopped;

  public RoleManager(
      NodeSettings settings,
      NodeState state,
      RoleFactory factory,
      PersistenceWaits persistence,
      DiskMonitor disk,
      Outbox outbox,
      NodeListener listener) {
    this.settings = settings;
    this.state = state;
    this.factory = factory;
    this.persistence = persistence;
    this.disk = disk;
    this.outbox = outbox;
    this.listener = listener;
    this.electionTimer = new ElectionTimer(settings.readLeaseNanos());
    this.monitor = new LeaderMonitor(settings);
    this.schedule = new ElectionSchedule(settings.limits());
  }

  public RoleState current() {
    return role;
  }

  private void transitionTo(RoleState next) {
    if (!role.mayBecome(next)) {
      throw new IllegalStateException("no transition from " + role + " to " + next);
    }
    role = next;
    listener.onTransition();
  }

  /** Chooses the first role. The stored role takes precedence over the configured one. */
  public void start(long nowNanos) {
    StartupMembership members = StartupMembership.of(settings.configured(), state);
    Membership configured = members.configured();
    Membership stored = members.stored();
    electionTimer.start(nowNanos);
    monitor.reset(nowNanos);
    schedule.start(members.readdressed(), nowNanos);
    boolean wasLeader = stored != null ? state.epochState().ledBySelf() : configured != null;
    if (configured != null && !settings.durable()) {
      transitionTo(new LeaderRole(factory.inMemory(configured, nowNanos), nowNanos));
    } else if (wasLeader) {
      if (configured != null) {
        state.storeMembership(configured);
      }
      schedule.resume(isVoter(), nowNanos);
    }
  }

  /** Sets the configured settings that apply if this node is elected; null for none. */
  public void overrideSettings(@Nullable SettingsOverride configured) {
    override = configured;
  }

  public void tick(long nowNanos) {
    if (persistence.isWaiting()) {
      electionTimer.onReplyHeld(nowNanos);
    }
    leaderLost |= isElectionFor(ElectionCause.TIMEOUT) && electionTimer.hasExpired(nowNanos);
    Membership moved = schedule.dueAddressChange(nowNanos);
    if (role instanceof LeaderRole leading) {
      if (leading.isServing() && leading.leader().contact().hasQuorumContact(nowNanos)) {
        monitor.reset(nowNanos);
        schedule.resetBackoff();
      }
      if (isAutomaticFailover() && isDiskStalled(leading.leader(), nowNanos)) {
        stepDown(
            "its disk " + (state.disk().isLost() ? Disk.problem(state.disk()) : "has stalled"),
            nowNanos);
      } else {
        leading.leader().tick(nowNanos);
      }
    } else if (moved != null && mayRestartElection()) {
      startElection(ElectionCause.ADDRESS_CHANGE, false, moved, nowNanos);
    } else if (role instanceof CandidateRole candidate) {
      candidate.election().tick(nowNanos);
    } else if (schedule.isDue(nowNanos)) {
      startElectionIfNeeded(nowNanos);
    }
    advance(nowNanos);
    if (promotion.isOverdue(nowNanos)) {
      timeOutPromotion();
    }
  }

  private boolean mayRestartElection() {
    return !(role instanceof CandidateRole candidate)
        || (!promotion.isPending()
            && candidate.election().cause() != ElectionCause.ADDRESS_CHANGE
            && candidate.election().isPreVote());
  }

  private void startElectionIfNeeded(long nowNanos) {
    Membership members = state.membership();
    if ((schedule.seeksReelection() && isVoter())
        || electionTimedOut(nowNanos)
        || (mayRunUnattended() && monitor.tryEarlyPreVote())) {
      startElection(
          schedule.seeksReelection() ? ElectionCause.REELECTION : ElectionCause.TIMEOUT,
          false,
          nowNanos);
    } else if (electionTimer.hasExpired(nowNanos) && members != null && members.isLeaving()) {
      // A node that is being removed may miss the heartbeat that completes its removal, and later
      // leaders do not contact it. The responses to a pre-vote have the current membership.
      startElection(ElectionCause.TIMEOUT, false, members.withoutRemoved(), nowNanos);
    } else if (mayRunUnattended() && hasSoundDisk() && monitor.tryTakeover(nowNanos)) {
      startElection(ElectionCause.TAKEOVER, false, nowNanos);
    }
  }

  /**
   * This node's own disk may be why the leader lacks its quorum. A takeover would then depose that
   * leader again and again, and never serve better.
   */
  private boolean hasSoundDisk() {
    return !state.disk().isFull() && !disk.staysSlow() && disk.speed() != DiskSpeed.STALLING;
  }

  private boolean electionTimedOut(long nowNanos) {
    return electionTimer.hasExpired(nowNanos) && mayRunUnattended();
  }

  /**
   * Whether this node may start an election without an operator. A node that has lost its data does
   * not: its own vote would not count, and wiped nodes must not found a second cluster.
   */
  private boolean mayRunUnattended() {
    return isAutomaticFailover() && isVoter() && state.isIntact() && !state.isUninitialised();
  }

  /**
   * Whether another node should lead because this node's disk has stalled or lost its data.
   * Followers do not notice, because heartbeats do not need the disk. Followers whose own disks
   * stall do not count as successors. If this node's log is stuck for lack of space, neither do
   * those with full disks: reads continue here. {@code Handover} cannot help such a node, because a
   * switchover needs its vote on disk.
   */
  private boolean isDiskStalled(Leader leader, long nowNanos) {
    boolean stuck =
        persistence.isStuck(STALL_TIMEOUTS * settings.limits().linkTimeoutNanos(), nowNanos);
    if (!stuck && !state.disk().isLost()) {
      return false;
    }
    Followers followers = leader.followers();
    boolean lacksSpace = Disk.isExhausted(state.disk()) && !state.disk().isLost();
    int noBetter = lacksSpace ? followers.ableToVote(followers::isDiskFull, nowNanos) : 0;
    return followers.spareVoters(nowNanos) > noBetter;
  }

  /**
   * Runs after each step: a candidate may have won or lost, and a leader may serve or have been
   * replaced.
   */
  public void advance(long nowNanos) {
    advanceElection(nowNanos);
    if (role instanceof LeaderRole leading) {
      Leader leader = leading.leader();
      if (leader.settings().elected() && leader.replicator().newerLeadership() != null) {
        stepDown("a follower has voted for " + leader.replicator().newerLeadership(), nowNanos);
      } else if (promotion.isPending() && leader.isServing()) {
        promotion.complete(PromotionOutcome.done(state.epochState()));
      }
    }
  }

  private void advanceElection(long nowNanos) {
    if (role instanceof CandidateRole candidate) {
      switch (candidate.election().stage()) {
        case PRE_VOTE, VOTING, PULLING, PERSISTING -> {}
        case WON -> becomeLeader(candidate.election(), nowNanos);
        case LOST -> concede(candidate.election(), nowNanos);
      }
    }
  }

  private void startElection(ElectionCause cause, boolean force, long nowNanos) {
    Membership members = state.membership();
    if (members != null && members.isVoter()) {
      startElection(cause, force, members.withoutRemoved(), nowNanos);
    }
  }

  private void startElection(
      ElectionCause cause, boolean force, Membership members, long nowNanos) {
    Election election = factory.election(cause, force, schedule.resigned(), members, nowNanos);
    election.overrideSettings(override);
    election.disregardVotesFor(schedule.abandoned());
    leaderLost |= cause == ElectionCause.TIMEOUT && electionTimer.hasExpired(nowNanos);
    transitionTo(new CandidateRole(election));
    election.tick(nowNanos);
  }

  private void becomeLeader(Election election, long nowNanos) {
    schedule.onWon(election);
    electionTimer.reset(nowNanos);
    monitor.forgetReport();
    Leader leader = factory.leader(election, nowNanos);
    transitionTo(new LeaderRole(leader, nowNanos));
    leader.tick(nowNanos);
  }

  private void concede(Election election, long nowNanos) {
    leaderLost &= !election.hasFoundLeader();
    outbox.close();
    schedule.onLost(election, nowNanos);
    if (election.cause() == ElectionCause.MEMBERSHIP_CHANGE) {
      reconfigurationFailure = election.reason();
    }
    transitionTo(new FollowerRole());
    promotion.complete(
        PromotionOutcome.refused(
            election.reason(), election.votes().nodes(), election.votes().needed()));
  }

  /** Stops leading, if this node leads. Waiting writes complete with an unknown outcome. */
  public void stepDown(String reason, long nowNanos) {
    if (role instanceof LeaderRole leading) {
      listener.onStepDown(leading.leader().leadership(), reason);
      electionTimer.reset(nowNanos);
      schedule.onSteppedDown(isAutomaticFailover(), nowNanos);
      outbox.close();
      // The transition comes before the store stops serving confirmed values, so that a reader on
      // another thread notices in time that it no longer reads a leader's store.
      transitionTo(new FollowerRole());
      leading.leader().stop();
    }
  }

  /**
   * Ends this epoch and runs for the next with these members. If that fails, the node runs again
   * with the current ones.
   */
  public void reconfigure(Membership members, long nowNanos) {
    if (role instanceof LeaderRole leading) {
      Leadership ending = leading.leader().leadership();
      stepDown("a membership change needs a new epoch", nowNanos);
      schedule.onResigned(ending, nowNanos);
      startElection(ElectionCause.MEMBERSHIP_CHANGE, false, members, nowNanos);
    }
  }

  public String reconfigurationFailure() {
    return reconfigurationFailure;
  }

  public void promote(
      boolean force, long deadlineNanos, Consumer<PromotionOutcome> callback, long nowNanos) {
    String rejection = promotionRejection(force, nowNanos);
    if (rejection != null) {
      callback.accept(PromotionOutcome.refused(rejection, 0, 0));
      return;
    }
    stepDown("an operator promotes it to a new epoch", nowNanos);
    promotion.begin(deadlineNanos, callback);
    startElection(ElectionCause.PROMOTION_OR_TRANSFER, force, nowNanos);
  }

  private @Nullable String promotionRejection(boolean force, long nowNanos) {
    if (stopped) {
      return ServingState.Basic.STOPPING.describe();
    }
    if (role instanceof LeaderRole leading
        && leading.leader().hasEpoch()
        && !(force && leading.leader().hasFollowerOutsideEpoch())) {
      return "this node leads already";
    }
    if (promotion.isPending() || isElectionFor(ElectionCause.PROMOTION_OR_TRANSFER)) {
      return "a promotion of this node is under way";
    }
    // Without disks, a follower cannot tell whether its leader is alive.
    if (state.isDiverged() && !force && !(settings.durable() && isLeaderSilent(nowNanos))) {
      return "this node's data differs from that of the majority: promote another node";
    }
    Membership members = state.membership();
    if (members == null) {
      return "this node has not received its cluster's membership from a leader yet";
    }
    if (members.isVoter()) {
      return null;
    }
    if (members.isRemoved()) {
      return ServingState.Basic.REMOVED.describe();
    }
    return members.config().learner() == members.self()
        ? "this node is still a learner"
        : "this node is being removed from its cluster";
  }

  private void timeOutPromotion() {
    ServingState serving = servingState();
    String reason = serving.isServing() ? "" : serving.describe();
    if (role instanceof CandidateRole candidate) {
      reason = candidate.election().reason();
      candidate.election().abort(reason);
    }
    promotion.complete(PromotionOutcome.timedOut(reason));
  }

  /**
   * The leader transfers its leadership to this node, like TimeoutNow (Ongaro's dissertation,
   * section 3.10).
   */
  public void onTimeoutNow(long nowNanos) {
    if (!promotion.isPending() && (!role.isCandidate() || isOnlyProbing())) {
      startElection(ElectionCause.PROMOTION_OR_TRANSFER, false, nowNanos);
    }
  }

  /** This node stepped down for a switchover. It runs again if the target was not elected. */
  public void reclaimLeadership(boolean switchoverTimedOut, long nowNanos) {
    if (isAutomaticFailover() && disk.speed().isSlow()) {
      return; // after the election timeout, faster nodes go first
    }
    boolean abandoned =
        settings.durable() ? electionTimer.hasExpired(nowNanos) : switchoverTimedOut;
    if (role instanceof FollowerRole && abandoned && !schedule.hasJustLost(nowNanos)) {
      startElection(ElectionCause.REELECTION, false, nowNanos);
    }
  }

  /** This node has accepted a leader's heartbeat. */
  public void onFollowing(LeaderHeartbeat heartbeat, long nowNanos) {
    Invariants.check(!role.isLeader(), "a leader follows no other node");
    // The timeout outlasts the read lease that this heartbeat has renewed. Safety does not depend
    // on the timer, because the read lease itself blocks this node's vote.
    if (heartbeat.health().readLeaseNanos() == LeaderHealth.NO_READ_LEASE_NANOS) {
      electionTimer.reset(nowNanos);
    } else {
      electionTimer.onHeartbeat(heartbeat.requestedReadLeaseNanos(), nowNanos);
    }
    monitor.onHeartbeat(heartbeat.health(), nowNanos);
    leaderLost = false;
    schedule.onFollowing();
    if (!heartbeat.health().stalled()) {
      schedule.resetBackoff();
    }
    if (role instanceof CandidateRole candidate && mustYield(candidate.election(), heartbeat)) {
      candidate.election().abort("epoch " + heartbeat.leadership().epoch() + " has begun");
      advanceElection(nowNanos);
      schedule.cancelReelection(); // a lost reelection schedules the next one
    }
  }

  /** Whether an accepted heartbeat ends this node's election. */
  private boolean mustYield(Election election, LeaderHeartbeat heartbeat) {
    // This node has just promised to refuse every epoch below the sender's. If the election went
    // on, the node would lead such an epoch itself, or be a second leader of the sender's epoch.
    if (election.isSupersededBy(heartbeat.leadership())) {
      return true;
    }
    // The election counts the votes of the membership with which it began. If the sender has
    // replaced that membership, those votes need not overlap the nodes that confirm its writes.
    if (isRemoved() || election.hasStaleMembership()) {
      return true;
    }
    // Only an election that is meant to replace a live leader continues. Any other would let a
    // node that has missed a few heartbeats depose a working leader.
    boolean replacesLeader =
        election.cause() == ElectionCause.PROMOTION_OR_TRANSFER
            || (election.cause() == ElectionCause.TAKEOVER && heartbeat.health().shortOfQuorum());
    return !replacesLeader;
  }

  /** As {@link ElectionTimer#onTransfer}. */
  public void onIncomingTransfer(long nowNanos) {
    electionTimer.onTransfer(nowNanos);
  }

  /** This node has accepted an append, so its leader is alive. */
  public void onAppend(long nowNanos) {
    electionTimer.postpone(nowNanos);
  }

  /** The connection on which this node's leader sent heartbeats has closed. */
  public void onLeaderDisconnected() {
    electionTimer.onDisconnected();
    monitor.onDisconnected();
  }

  /**
   * How much longer this node supports no pre-vote: it waits for its leader or for its candidate,
   * or is collecting votes itself.
   */
  public long boundNanos(long nowNanos) {
    long forLeaderNanos = electionTimer.leaderLeftNanos(nowNanos);
    if (!isAutomaticFailover()) {
      return forLeaderNanos;
    }
    return role instanceof CandidateRole candidate && candidate.election().isCollectingVotes()
        ? settings.readLeaseNanos()
        : Math.max(forLeaderNanos, electionTimer.candidateLeftNanos(nowNanos));
  }

  /** Whether the latest heartbeat came from a leader that could not serve confirmed reads. */
  public boolean isLeaderStalled() {
    return monitor.isStalled();
  }

  /** Whether this node has had no working leader for several timeouts. */
  public boolean isCutOff(long nowNanos) {
    return monitor.isStale(nowNanos);
  }

  /** Whether this node follows a leader, and only checks whether it could replace that. */
  private boolean isOnlyProbing() {
    return role instanceof CandidateRole candidate
        && (candidate.election().isProbingTakeover()
            || (isElectionFor(ElectionCause.TIMEOUT)
                && candidate.election().isPreVote()
                && !leaderLost));
  }

  /** A candidate that has this node's vote has made contact, and gets time to win. */
  public void onCandidate(long nowNanos) {
    electionTimer.onCandidate(nowNanos);
    monitor.forgetReport();
    leaderLost = isAutomaticFailover();
    if (role instanceof CandidateRole candidate
        && candidate.election().cause().isSuspicion()
        && candidate.election().isPreVote()) {
      candidate.election().abort("another node is a candidate");
    }
  }

  /** Reports a vote that this node has just cast. */
  public void reportVote(VoteRequest request) {
    listener.onVote(
        request,
        role instanceof CandidateRole candidate
            && candidate.election().runsFor(request.proposed()));
  }

  /**
   * This node may have voted for another node. If so, its own election is lost: the other candidate
   * relies on this node to take no more writes of a lower epoch.
   */
  public void onVoted() {
    Leadership vote = state.votedFor();
    if (role instanceof CandidateRole candidate
        && candidate.election().isSupersededBy(vote)
        && !candidate.election().runsFor(vote)) {
      candidate
          .election()
          .abort("this node has voted for another candidate in epoch " + vote.epoch());
    }
  }

  public void stop() {
    stopped = true;
    if (role instanceof LeaderRole leading) {
      listener.onStepDown(leading.leader().leadership(), "it is stopping");
      leading.leader().stop();
    }
    outbox.close();
  }

  public boolean isStopped() {
    return stopped;
  }

  /** Whether the nodes elect a new leader without an operator. */
  public boolean isAutomaticFailover() {
    return settings.durable() && settings.automatic().getAsBoolean();
  }

  private boolean isVoter() {
    Membership members = state.membership();
    return members != null && members.isVoter();
  }

  public boolean isRemoved() {
    Membership members = state.membership();
    return members != null && members.isRemoved();
  }

  public boolean isElectionFor(ElectionCause cause) {
    return role instanceof CandidateRole candidate && candidate.election().cause() == cause;
  }

  /**
   * Whether this node reports itself as the leader to candidates, which ends their pre-vote. A
   * leader that too few followers respond to does not, like Raft's CheckQuorum. Otherwise a link
   * that fails in one direction could keep the cluster without a working leader.
   */
  public boolean assertsLeadership(long nowNanos) {
    return role instanceof LeaderRole leading
        && leading.leader().hasEpoch()
        && (!isAutomaticFailover()
            || leading.leader().contact().hasQuorumContact(nowNanos)
            || nowNanos - leading.sinceNanos()
                < ReadLeasePromise.withMargin(settings.readLeaseNanos()));
  }

  /** Whether the nodes are going to elect a leader. */
  public boolean expectsLeader() {
    return !stopped && isAutomaticFailover() && state.membership() != null && !isRemoved();
  }

  /** How long a follower goes on waiting for its leader; 0 if anything else may be due sooner. */
  public long nanosUntilElection(long nowNanos) {
    if (persistence.isWaiting() || schedule.seeksReelection() || promotion.isPending()) {
      return 0;
    }
    return settings.durable() ? electionTimer.leaderLeftNanos(nowNanos) : Long.MAX_VALUE;
  }

  public boolean hasLostLeader() {
    return leaderLost;
  }

  /** Whether no leader has made contact for an election timeout, even if this node may not run. */
  public boolean isLeaderSilent(long nowNanos) {
    return electionTimer.hasExpired(nowNanos);
  }

  /**
   * Whether this node is a new leader that does not serve yet, or whose followers for a write with
   * this quorum may still be connecting.
   */
  public boolean isBecomingLeader(int writeQuorum, int zones, long nowNanos) {
    if (stopped || !(role instanceof LeaderRole leading) || !leading.leader().hasEpoch()) {
      return false;
    }
    Leader leader = leading.leader();
    boolean isNew =
        leader.settings().elected()
            && nowNanos - leading.sinceNanos() < settings.limits().linkTimeoutNanos();
    return !leader.isServing()
        || (isNew
            && (leader.followers().connected(nowNanos)
                    < Math.min(writeQuorum, leader.followers().size())
                || leader.zones().spannedBy(leader.followers().connectedMask(nowNanos))
                    < Math.min(zones, leader.zones().possible())));
  }

  /**
   * Whether this node leads, is a candidate without an operator's request, or has such an election
   * scheduled.
   */
  public boolean wantsToLead() {
    return role.isLeader()
        || (role.isCandidate()
            && !isElectionFor(ElectionCause.PROMOTION_OR_TRANSFER)
            && !isOnlyProbing())
        || schedule.seeksReelection();
  }

  public ServingState servingState() {
    if (stopped) {
      return ServingState.Basic.STOPPING;
    }
    if (role instanceof LeaderRole leading) {
      return leading.leader().servingState();
    }
    if (role instanceof CandidateRole candidate) {
      return new ServingState.Electing(isVoter(), candidate.election().reason());
    }
    return isRemoved() ? ServingState.Basic.REMOVED : ServingState.Basic.FOLLOWER;
  }
}
