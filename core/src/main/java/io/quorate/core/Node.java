package io.quorate.core;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Revision;
import io.quorate.core.data.SettingsOverride;
import io.quorate.core.election.ElectionSettings;
import io.quorate.core.election.JoinRules;
import io.quorate.core.feed.Feed;
import io.quorate.core.feed.VersionWaitOutcome;
import io.quorate.core.feed.VersionWaits;
import io.quorate.core.follower.ArrivalOrder;
import io.quorate.core.follower.Follower;
import io.quorate.core.follower.LeaderAddress;
import io.quorate.core.follower.PullServer;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.membership.ClusterChangeOutcome;
import io.quorate.core.membership.MembershipChange;
import io.quorate.core.membership.MembershipChangeRequest;
import io.quorate.core.membership.MembershipRules;
import io.quorate.core.membership.PreferredZone;
import io.quorate.core.membership.QuorumChange;
import io.quorate.core.membership.QuorumChanger;
import io.quorate.core.membership.Switchover;
import io.quorate.core.message.Append;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.Outbox;
import io.quorate.core.message.Pull;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.role.ClusterChangeSlot;
import io.quorate.core.role.NodeListener;
import io.quorate.core.role.PromotionOutcome;
import io.quorate.core.role.RoleFactory;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState;
import io.quorate.core.role.RoleState.CandidateRole;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.role.WaitingWrite;
import io.quorate.core.role.WriteGate;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import io.quorate.core.state.ServingState;
import io.quorate.core.store.Store;
import io.quorate.core.view.QuorumStatus;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One node of a cluster, and the entry point of the core. The node is a follower, a candidate or a
 * leader over the same state; {@link RoleState} has the transitions. One thread owns the node;
 * others only read its {@link Store}.
 *
 * <p>All times are nanoseconds of the caller's monotonic clock. A reply is sent only once every
 * record that it depends on is persisted.
 *
 * <p>Every method that may change the state runs inside {@link FailStop}, which {@code
 * ArchitectureTest} checks. Callbacks run in the middle of a step, and must not throw.
 */
public final class Node {

  private final NodeSettings settings;
  private final NodeState state;
  private final ClusterClock clock;
  private final PersistenceWaits persistence;
  private final Follower follower;
  private final RoleManager roles;
  private final ClusterChangeSlot slot = new ClusterChangeSlot();
  private final WriteGate gate;
  private final Switchover switchover;
  private final MembershipChange change;
  private final QuorumChanger quorums;
  private final PreferredZone preferredZone;
  private final PeerRequestHandler peerRequests;
  private final CommitNotifier notifier;
  private final ClusterIdGuard guard;
  private final FailStop failStop;

  /**
   * Creates a node that is idle until {@link #start}.
   *
   * @param state the state recovered from disk, or an empty one
   */
  public Node(
      NodeSettings settings, NodeState state, Outbox outbox, NodeListener listener, long nowNanos) {
    this.settings = settings;
    this.state = state;
    this.failStop = new FailStop(listener::onFailure);
    this.clock = new ClusterClock(settings.wall(), state.store(), nowNanos);
    this.persistence = new PersistenceWaits(state.disk());
    this.follower =
        new Follower(
            settings.process(),
            state,
            settings.initialMinimum(),
            settings.leaseNanos(),
            settings.priorLeaseNanos(),
            nowNanos);
    VersionWaits waits = new VersionWaits(settings.limits().waitingWrites());
    RoleFactory factory =
        new RoleFactory(settings, state, follower, persistence, outbox, clock, waits);
    this.roles = new RoleManager(settings, state, factory, persistence, outbox, listener);
    follower.setVoteListener(roles::reportVote);
    this.notifier = new CommitNotifier(state, follower, roles, waits);
    this.guard = new ClusterIdGuard(settings, state, roles, persistence);
    this.gate = new WriteGate(roles, slot, follower, state, clock, settings.limits());
    this.switchover = new Switchover(roles, state, slot, outbox, settings.limits());
    MembershipRules rules = new MembershipRules(settings.durable(), settings.initialMinimum());
    this.change = new MembershipChange(state, roles, slot, switchover, rules, settings.limits());
    this.quorums = new QuorumChanger(roles, state, settings.durable());
    this.preferredZone = new PreferredZone(roles, state, switchover, listener, settings.limits());
    PullServer pulls = new PullServer(state, settings.process(), settings.limits().chunkBytes());
    this.peerRequests =
        new PeerRequestHandler(
            state, follower, roles, switchover, change, persistence, pulls, settings.limits());
  }

  /** Assumes the initial role. A stored role takes precedence over the configured one. */
  public void start(long nowNanos) {
    failStop.run(
        () -> {
          guard.start(nowNanos);
          roles.start(nowNanos);
        });
  }

  /**
   * Puts or deletes keys. The waiter gets the outcome, possibly before this method returns. During
   * a change of leadership the write is held, and no later write with the same quorum overtakes it.
   */
  public void propose(WriteRequest request, long nowNanos) {
    failStop.enter();
    try {
      gate.propose(request, nowNanos);
      advance(nowNanos);
      failStop.exit();
    } catch (Throwable bug) {
      failStop.fail(bug);
      throw bug;
    }
  }

  /** Proposes a write once its conditions hold, after the waiting writes that came before it. */
  public void enqueue(WaitingWrite write, long nowNanos) {
    step(nowNanos, () -> gate.queue().add(write, nowNanos));
  }

  /**
   * Refuses a waiting write, unless its turn has come.
   *
   * @param abandoned whether its client will never get the outcome. A lock that the write has taken
   *     is then released
   */
  public void withdraw(WaitingWrite write, boolean abandoned, long nowNanos) {
    step(
        nowNanos,
        abandoned ? () -> gate.queue().abandon(write) : () -> gate.queue().withdraw(write));
  }

  /** The places that waiting writes take in their queue. */
  public int queuedWrites() {
    return gate.queue().places();
  }

  /**
   * Waits until this node has reached the revision, and calls back once with the outcome. On a
   * leader, the revision itself must be confirmed. On any other node, every version through the
   * revision must be applied.
   *
   * @return cancels the wait if run on this node's thread; has no effect after the callback
   */
  public Runnable awaitVersion(
      Revision revision, long deadlineNanos, Consumer<VersionWaitOutcome> callback, long nowNanos) {
    Runnable cancel =
        failStop.call(() -> notifier.await(revision, deadlineNanos, callback, nowNanos));
    return () -> failStop.run(cancel);
  }

  private void step(long nowNanos, Runnable action) {
    failStop.run(
        () -> {
          action.run();
          advance(nowNanos);
        });
  }

  /**
   * Runs after each step: completes role transitions, releases held writes, and notifies watches
   * and waiting readers.
   */
  private void advance(long nowNanos) {
    if (roles.isStopped()) {
      return;
    }
    peerRequests.releaseHeld(nowNanos);
    roles.advance(nowNanos);
    guard.advance();
    change.advance(nowNanos);
    quorums.advance(nowNanos);
    gate.release(nowNanos);
    gate.queue().advance(nowNanos);
    notifier.notifyWaiters();
  }

  /** Runs the timers. Call it every few milliseconds to tens of milliseconds. */
  public void tick(long nowNanos) {
    failStop.run(
        () -> {
          if (!roles.isStopped()) {
            clock.poll(nowNanos);
            gate.expire(nowNanos);
            roles.tick(nowNanos);
            if (!roles.current().isLeader()) {
              state.collectTombstones();
            }
            switchover.tick(nowNanos);
            change.tick(nowNanos);
            preferredZone.tick(
                slot.isOccupied() || change.isInProgress() || quorums.isInProgress(), nowNanos);
            gate.queue().tick(nowNanos);
            gate.deleteExpired(nowNanos);
            advance(nowNanos);
            notifier.expire(nowNanos);
          }
        });
  }

  /**
   * Starts an election at an operator's request.
   *
   * @param force whether to win even without an election quorum. A leader may also be promoted by
   *     force, which starts a new epoch, as long as some follower has not entered its current one
   * @param callback called once, with the outcome
   */
  public void promote(
      boolean force, long deadlineNanos, Consumer<PromotionOutcome> callback, long nowNanos) {
    step(nowNanos, () -> roles.promote(force, deadlineNanos, callback, nowNanos));
  }

  /**
   * Transfers the leadership to a follower at an operator's request. Writes are held meanwhile.
   *
   * @param to index of the follower
   * @param callback called once, with the outcome
   */
  public void switchOver(
      int to, long deadlineNanos, Consumer<ClusterChangeOutcome> callback, long nowNanos) {
    step(nowNanos, () -> switchover.begin(to, deadlineNanos, callback, nowNanos));
  }

  /**
   * Adds, removes or replaces a node at an operator's request. Writes are held while each new epoch
   * begins.
   *
   * @param callback called once, with the outcome
   */
  public void changeMembers(
      MembershipChangeRequest request,
      long deadlineNanos,
      Consumer<ClusterChangeOutcome> callback,
      long nowNanos) {
    failStop.run(
        () -> {
          if (quorums.isInProgress()) {
            callback.accept(
                ClusterChangeOutcome.refused("a change of the minimum write quorum is under way"));
            return;
          }
          change.begin(request, deadlineNanos, callback, nowNanos);
          advance(nowNanos);
        });
  }

  /**
   * Changes the quorum policy at an operator's request.
   *
   * @param callback called once, with the outcome
   */
  public void changeQuorums(
      QuorumChange request,
      long deadlineNanos,
      Consumer<ClusterChangeOutcome> callback,
      long nowNanos) {
    step(
        nowNanos,
        () -> quorums.begin(request, change.isInProgress(), deadlineNanos, callback, nowNanos));
  }

  /**
   * Why the node that sent this reply to a pre-vote request cannot join, worded to follow its name;
   * null if it can.
   *
   * @param replaced the URL of the node that it would replace; null for none
   */
  public @Nullable String joinRejection(Reply reply, @Nullable String replaced, long nowNanos) {
    boolean isMember =
        reply.process().sharesDataWith(settings.process())
            || (roles.current() instanceof LeaderRole leading
                && leading.leader().followers().includesDataOf(reply.process(), nowNanos));
    String rejection = JoinRules.rejection(reply, state, isMember);
    return rejection == null && replaced != null
        ? change.replacementRejection(replaced, reply.zone())
        : rejection;
  }

  /** On a leader, deletes this key's value ahead of the others if it has expired. */
  public void deleteIfExpired(Key key, long nowNanos) {
    step(nowNanos, () -> gate.deleteIfExpired(key, nowNanos));
  }

  /** A connection on which this leadership sent heartbeats has closed. */
  public void onDisconnected(Leadership leadership) {
    failStop.run(
        () -> {
          if (follower.follows(leadership)) {
            roles.onLeaderDisconnected();
          }
        });
  }

  /** Why this membership change would be refused now; null if it would be accepted. */
  public @Nullable String rejection(MembershipChangeRequest request, long nowNanos) {
    return change.rejection(request, nowNanos);
  }

  /**
   * Changes the settings that later leaders inherit. Has no effect unless this node leads.
   *
   * @param callback called once, with whether every later leader is certain to inherit them
   */
  public void changeSettings(
      ClusterSettings inherited, long deadlineNanos, Consumer<Boolean> callback, long nowNanos) {
    failStop.run(
        () -> {
          if (roles.current() instanceof LeaderRole leading && !roles.isStopped()) {
            leading.leader().settingsChanges().begin(inherited, deadlineNanos, callback, nowNanos);
          } else {
            callback.accept(false);
          }
        });
  }

  /**
   * Sets the configured settings that replace the inherited ones if this node is elected; null for
   * none.
   */
  public void overrideSettings(@Nullable SettingsOverride override) {
    failStop.run(() -> roles.overrideSettings(override));
  }

  /** Handles the reply of the transfer target to TimeoutNow. */
  public void onTimeoutNowReply(Reply reply, long nowNanos) {
    step(nowNanos, () -> switchover.onTimeoutNowReply(reply));
  }

  /**
   * The cluster time, by which values expire; 0 if this node is not certain of it. Sent with each
   * heartbeat and each reply to a candidate.
   */
  public long clusterMillis(long nowNanos) {
    return clock.isCertain() ? clock.millis(nowNanos) : 0;
  }

  /**
   * Handles the cluster time in a heartbeat, if this node follows the sender.
   *
   * @param clusterMillis 0 if the heartbeat had none
   */
  public void onClusterTime(Leadership leadership, long clusterMillis, long nowNanos) {
    if (clusterMillis != 0 && !roles.current().isLeader() && follower.follows(leadership)) {
      failStop.run(() -> clock.syncToLeader(clusterMillis, nowNanos));
    }
  }

  /**
   * Handles the cluster time in a reply, unless this node is already certain of the time.
   *
   * @param clusterMillis 0 if the reply had none
   */
  public void onClusterTime(Reply reply, long clusterMillis, long nowNanos) {
    if (clusterMillis != 0 && reply.hasIntactData()) {
      failStop.run(() -> clock.syncIfUncertain(clusterMillis, nowNanos));
    }
  }

  /** Handles the leader's transfer of its leadership: the equivalent of Raft's TimeoutNow. */
  public void onTimeoutNow(Leadership from, Consumer<Reply> callback, long nowNanos) {
    step(nowNanos, () -> peerRequests.onTimeoutNow(from, callback, nowNanos));
  }

  /**
   * Handles a heartbeat or a pre-vote request.
   *
   * @param address the sender's address
   * @param members the sender's membership; stored only if this node follows the sender
   */
  public void onHeartbeat(
      Heartbeat heartbeat,
      LeaderAddress address,
      @Nullable Membership members,
      Consumer<Reply> callback,
      long nowNanos) {
    Consumer<Reply> labelled = reply -> callback.accept(reply.inZone(settings.zone()));
    step(nowNanos, () -> peerRequests.onHeartbeat(heartbeat, address, members, labelled, nowNanos));
  }

  /** Applies the leader's mutations, and replies once they, or newer ones, are persisted. */
  public void onAppend(Append append, Consumer<Reply> callback, long nowNanos) {
    failStop.enter();
    try {
      peerRequests.onAppend(append, callback, nowNanos);
      advance(nowNanos);
      failStop.exit();
    } catch (Throwable bug) {
      failStop.fail(bug);
      throw bug;
    }
  }

  /** Receives a chunk of the leader's snapshot, and replies once it is persisted. */
  public void onSnapshot(SnapshotChunk chunk, Consumer<Reply> callback, long nowNanos) {
    step(nowNanos, () -> peerRequests.onSnapshot(chunk, callback, nowNanos));
  }

  /** Handles a candidate's vote request. A leader that votes steps down. */
  public void onVoteRequest(VoteRequest request, Consumer<Reply> callback, long nowNanos) {
    step(nowNanos, () -> peerRequests.onVoteRequest(request, callback, nowNanos));
  }

  /** Sends a chunk of this node's state to the candidate that it voted for; others get null. */
  public void onPull(Pull pull, Consumer<@Nullable SnapshotChunk> callback, long nowNanos) {
    failStop.run(() -> peerRequests.onPull(pull, callback, nowNanos));
  }

  /** Handles the reply to a heartbeat or a pre-vote request. */
  public void onHeartbeatReply(int peer, long number, Reply reply, long nowNanos) {
    step(
        nowNanos,
        () -> {
          RoleState role = roles.current();
          role.onHeartbeatReply(peer, number, reply, nowNanos);
          if (role.isLeader()) {
            switchover.onHeartbeatReply(peer, reply);
          }
        });
  }

  /** Handles the reply to a vote request. */
  public void onVoteReply(int peer, long number, Reply reply, long nowNanos) {
    step(nowNanos, () -> roles.current().onVoteReply(peer, number, reply, nowNanos));
  }

  /** Handles the reply to a pull. */
  public void onPullReply(int peer, long number, @Nullable SnapshotChunk chunk, long nowNanos) {
    step(nowNanos, () -> roles.current().onPullReply(peer, number, chunk, nowNanos));
  }

  /** Handles the reply to an append. */
  public void onAppendReply(int peer, Reply reply, long nowNanos) {
    failStop.enter();
    try {
      roles.current().onAppendReply(peer, reply, nowNanos);
      advance(nowNanos);
      failStop.exit();
    } catch (Throwable bug) {
      failStop.fail(bug);
      throw bug;
    }
  }

  /** Handles the reply to a snapshot chunk. */
  public void onSnapshotReply(int peer, SnapshotChunk chunk, Reply reply, long nowNanos) {
    step(nowNanos, () -> roles.current().onSnapshotReply(peer, chunk, reply, nowNanos));
  }

  /** A part of an append or a chunk has crossed the link to this peer. */
  public void onTransferProgress(int peer, long nowNanos) {
    step(nowNanos, () -> roles.current().onTransferProgress(peer, nowNanos));
  }

  /** A part of a large append or chunk has arrived here. */
  public void onIncomingTransfer(long nowNanos) {
    failStop.run(() -> roles.onIncomingTransfer(nowNanos));
  }

  /** This process has not run for so long. Call this before the next {@link #tick}. */
  public void onPaused(long pausedNanos) {
    if (roles.current() instanceof LeaderRole leading) {
      failStop.run(() -> leading.leader().followers().onPaused(pausedNanos));
    }
  }

  /** A request of this session failed or timed out. */
  public void onRequestFailed(int peer, long session, long nowNanos) {
    step(
        nowNanos,
        () -> {
          guard.onRequestFailed(peer);
          roles.current().onRequestFailed(peer, session, nowNanos);
        });
  }

  /** The log is persisted through this position. */
  public void onPersisted(long position, long nowNanos) {
    failStop.enter();
    try {
      persistence.onPersisted(position);
      roles.current().onPersisted(position);
      advance(nowNanos);
      failStop.exit();
    } catch (Throwable bug) {
      failStop.fail(bug);
      throw bug;
    }
  }

  /**
   * Stops the node. Waiting writes complete with an unknown outcome, and later ones are refused.
   */
  public void stop() {
    failStop.run(
        () -> {
          switchover.stop();
          change.stop();
          roles.stop();
          quorums.advance(Long.MAX_VALUE);
          gate.expire(Long.MAX_VALUE);
          gate.queue().stop();
          notifier.expire(Long.MAX_VALUE);
        });
  }

  public RoleState role() {
    return roles.current();
  }

  public ServingState servingState() {
    return roles.servingState();
  }

  public NodeView view() {
    return new NodeView(
        Optional.ofNullable(gate.leaderAddress()),
        roles.isRemoved(),
        roles.isAutomaticFailover(),
        roles.isElectionFor(ElectionSettings.Cause.TIMEOUT),
        roles.wantsToLead(),
        slot.pending() == ClusterChangeSlot.Kind.MEMBERSHIP_CHANGE,
        slot.isOccupied() || roles.expectsLeader(),
        follower.confirmedVersion());
  }

  /** The order in which writes arrived while this node was a follower. */
  public ArrivalOrder arrivals() {
    return follower.arrivals();
  }

  /** Whether this node may serve local reads while it is not the leader. */
  public boolean isCaughtUp() {
    return !roles.isRemoved()
        && (follower.isCaughtUp()
            || (roles.current() instanceof CandidateRole candidate
                && candidate.election().canServeReads()));
  }

  public QuorumStatus quorums() {
    return QuorumStatus.of(state.policy(), settings.initialMinimum());
  }

  /** As {@link ClusterClock#originNanos}. */
  public long clockOriginNanos() {
    return clock.originNanos();
  }

  /**
   * Whether this node has had no working leader for several timeouts, so that it may be missing
   * confirmed writes.
   */
  public boolean isCutOff(long nowNanos) {
    return roles.isCutOff(nowNanos);
  }

  /** Checks the messages of other nodes before they are passed to this one. */
  public ClusterIdGuard guard() {
    return guard;
  }

  /**
   * For callers that use the {@link #feed} or the {@link #guard}, or that may be callbacks of a
   * step.
   */
  public FailStop failStop() {
    return failStop;
  }

  public NodeState state() {
    return state;
  }

  /** This node's zone; empty if it has none. */
  public String zone() {
    return settings.zone();
  }

  public ProcessIdentity process() {
    return settings.process();
  }

  /** Whether this node follows a leader that has made contact within the election timeout. */
  public boolean hasLiveLeader(long nowNanos) {
    return gate.leaderAddress() != null && !roles.isLeaderSilent(nowNanos);
  }

  /**
   * Whether this node has a complete state, possibly an old one, and knows of no serving leader.
   */
  public boolean isLeaderlessWithData(long nowNanos) {
    // Without disks there are no leases, so a follower does not notice that its leader is gone.
    boolean noLiveLeader =
        settings.durable() ? !hasLiveLeader(nowNanos) : roles.current().isCandidate();
    boolean leaderless = roles.current().isLeader() ? !roles.current().isServing() : noLiveLeader;
    return leaderless
        && !roles.isStopped()
        && state.isIntact()
        && !state.isUninitialised()
        && !roles.isRemoved();
  }

  /** The confirmed writes, for watches. */
  public Feed feed() {
    return notifier.feed();
  }

  /** The store, which any thread may read. */
  public Store store() {
    return state.store();
  }
}
