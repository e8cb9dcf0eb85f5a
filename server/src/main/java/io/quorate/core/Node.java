package io.quorate.core;
import io.quorate.core.role.WriteGate;
import io.quorate.core.role.TransitionSlot;
import io.quorate.core.role.RoleState;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleFactory;
import io.quorate.core.role.PromotionOutcome;
import io.quorate.core.membership.TransitionOutcome;
import io.quorate.core.membership.Switchover;
import io.quorate.core.membership.MembershipRules;
import io.quorate.core.membership.MembershipChangeRequest;
import io.quorate.core.membership.MembershipChange;
import io.quorate.core.follower.PullServer;
import io.quorate.core.follower.LeaderAddress;
import io.quorate.core.follower.Follower;
import io.quorate.core.election.ElectionSettings;

import io.quorate.core.role.RoleState.CandidateRole;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.data.Append;
import io.quorate.core.data.VoteRequest;
import io.quorate.core.data.Heartbeat;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Outbox;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Pull;
import io.quorate.core.data.Reply;
import io.quorate.core.data.SnapshotChunk;
import io.quorate.core.data.Revision;
import io.quorate.core.leader.Leader;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.Feed;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import io.quorate.core.state.Reached;
import io.quorate.core.state.ServingState;
import io.quorate.core.state.VersionWaits;
import io.quorate.core.store.Store;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One node of a cluster, which follows, asks to lead, or leads, over the same state. Owned by one
 * thread; others only read its {@link Store}.
 *
 * <p>All times are nanoseconds of the caller's monotonic clock. An answer waits until everything
 * that it depends on is persisted.
 */
public final class Node {

  private final NodeSettings settings;
  private final NodeState state;
  private final ClusterClock clock;
  private final PersistenceWaits persisting;
  private final Follower follower;
  private final RoleManager roles;
  private final TransitionSlot slot = new TransitionSlot();
  private final WriteGate gate;
  private final Switchover switchover;
  private final MembershipChange change;
  private final PeerRequestHandler answers;
  private final CommitNotifier progress;
  private final ClusterGuard guard;

  /**
   * Does nothing before {@link #start}.
   *
   * @param state what was recovered from disk, or an empty state
   * @param roleChanged called whenever this node starts or stops leading or asking to lead. When it
   *     stops leading, the call comes before its store stops showing confirmed values and before
   *     any other node learns of it
   */
  public Node(
      NodeSettings settings, NodeState state, Outbox outbox, Runnable roleChanged, long nowNanos) {
    this.settings = settings;
    this.state = state;
    this.clock = new ClusterClock(settings.wall(), state.store(), nowNanos);
    this.persisting = new PersistenceWaits(state.disk());
    this.follower =
        new Follower(
            settings.process(),
            state,
            settings.minWriteQuorum(),
            settings.leaseNanos(),
            settings.owedNanos(),
            nowNanos);
    VersionWaits waits = new VersionWaits(settings.limits().waitingWrites());
    RoleFactory maker = new RoleFactory(settings, state, follower, persisting, outbox, clock, waits);
    this.roles = new RoleManager(settings, state, maker, persisting, outbox, roleChanged);
    this.progress = new CommitNotifier(state, follower, roles, waits);
    this.guard = new ClusterGuard(settings, state, roles, persisting);
    this.gate = new WriteGate(roles, slot, follower, settings.limits());
    this.switchover = new Switchover(roles, state, slot, outbox, settings.limits());
    MembershipRules rules = new MembershipRules(settings.durable(), settings.minWriteQuorum());
    this.change = new MembershipChange(state, roles, slot, switchover, rules, settings.limits());
    PullServer pulls = new PullServer(state, settings.process(), settings.limits().chunkBytes());
    this.answers = new PeerRequestHandler(state, follower, roles, switchover, change, persisting, pulls);
  }

  /** Begins to lead, to ask to lead, or to follow. A stored role outranks the configured one. */
  public void start(long nowNanos) {
    guard.start(nowNanos);
    roles.start(nowNanos);
  }

  /**
   * Puts or deletes keys. The waiter learns the outcome, possibly before this returns. While the
   * leadership changes hands, the write waits, and no later write with the same quorum overtakes
   * it.
   */
  public void put(WriteRequest asked, long nowNanos) {
    gate.put(asked, nowNanos);
    advance(nowNanos);
  }

  /**
   * Calls back once, with whether this node got everything through the version before the deadline.
   * On a leader, the version itself, or everything through it, must be confirmed; on any other
   * node, everything through it must be applied.
   *
   * @return cancels the wait, on this node's thread; has no effect after the callback
   */
  public Runnable awaitVersion(
      Revision token, long deadlineNanos, Consumer<Reached> callback, long nowNanos) {
    return progress.await(token, deadlineNanos, callback, nowNanos);
  }

  /**
   * Ends each step: the role may have changed, held writes may go on, and whoever waits for a
   * version, or watches, learns of this node's progress.
   */
  private void advance(long nowNanos) {
    if (roles.isStopped()) {
      return;
    }
    roles.advance(nowNanos);
    guard.advance();
    change.advance(nowNanos);
    gate.release(nowNanos);
    progress.notifyWaiters();
  }

  /** Does what is due. Call it every few milliseconds to tens of milliseconds. */
  public void tick(long nowNanos) {
    if (!roles.isStopped()) {
      clock.look(nowNanos);
      gate.expire(nowNanos);
      roles.tick(nowNanos);
      if (!roles.current().isLeader()) {
        state.collect();
      }
      switchover.tick(nowNanos);
      change.tick(nowNanos);
      gate.deleteExpired(nowNanos);
      advance(nowNanos);
      progress.expire(nowNanos);
    }
  }

  /**
   * Asks to lead, at an operator's request.
   *
   * @param force whether too few grants are enough. With it, a node that leads can also start over,
   *     as long as some follower has not entered its epoch
   * @param answer called once, with the outcome
   */
  public void promote(
      boolean force, long deadlineNanos, Consumer<PromotionOutcome> answer, long nowNanos) {
    roles.promote(force, deadlineNanos, answer, nowNanos);
    advance(nowNanos);
  }

  /**
   * Hands the leadership to a follower, at an operator's request. Writes wait meanwhile.
   *
   * @param to index of the follower
   * @param answer called once, with the outcome
   */
  public void switchOver(
      int to, long deadlineNanos, Consumer<TransitionOutcome> answer, long nowNanos) {
    switchover.begin(to, deadlineNanos, answer, nowNanos);
    advance(nowNanos);
  }

  /**
   * Adds, removes or replaces a node of the cluster, at an operator's request. Writes wait while
   * the next leadership begins.
   *
   * @param answer called once, with the outcome
   */
  public void changeMembers(
      MembershipChangeRequest order, long deadlineNanos, Consumer<TransitionOutcome> answer, long nowNanos) {
    change.begin(order, deadlineNanos, answer, nowNanos);
    advance(nowNanos);
  }

  /** Why the nodes cannot be changed like this now, in words; null if they can. */
  public @Nullable String rejection(MembershipChangeRequest order, long nowNanos) {
    return change.rejection(order, nowNanos);
  }

  /** The settings that the next leader takes over have changed. Has no effect unless it leads. */
  public void changeSettings(int writeQuorum, long minDelayNanos, long maxDelayNanos) {
    Membership members = state.membership();
    if (members != null && roles.current().isLeader()) {
      state.storeMembership(members.with(writeQuorum, minDelayNanos, maxDelayNanos));
    }
  }

  /** The follower answered the invitation to take over. */
  public void onInviteReply(Reply reply, long nowNanos) {
    switchover.onInviteReply(reply);
    advance(nowNanos);
  }

  /**
   * The cluster's time, by which values expire. Sent with each heartbeat and each reply to a
   * candidate; 0 if this node is not certain of it.
   */
  public long clusterMillis(long nowNanos) {
    return clock.isCertain() ? clock.millis(nowNanos) : 0;
  }

  /**
   * The cluster's time when a heartbeat of this leadership was sent; 0 if the heartbeat did not
   * say. Used only if this node follows that leadership.
   */
  public void onTime(Leadership leadership, long clusterMillis, long nowNanos) {
    if (clusterMillis != 0 && !roles.current().isLeader() && follower.follows(leadership)) {
      clock.follow(clusterMillis, nowNanos);
    }
  }

  /**
   * The cluster's time when another node sent this reply; 0 if the reply did not say. Used only
   * while this node is not certain.
   */
  public void onTime(Reply reply, long clusterMillis, long nowNanos) {
    if (clusterMillis != 0 && reply.counts()) {
      clock.learn(clusterMillis, nowNanos);
    }
  }

  /** The leader that this node follows invites it to take over. */
  public void onInvite(Leadership from, Consumer<Reply> answer, long nowNanos) {
    answers.onInvite(from, answer, nowNanos);
    advance(nowNanos);
  }

  /**
   * Handles a heartbeat.
   *
   * @param address where its sender is
   * @param members the nodes as its sender knows them; ignored unless the sender leads
   */
  public void onHeartbeat(
      Heartbeat heartbeat,
      LeaderAddress address,
      @Nullable Membership members,
      Consumer<Reply> answer,
      long nowNanos) {
    answers.onHeartbeat(heartbeat, address, members, answer, nowNanos);
    advance(nowNanos);
  }

  /** Mutations from the leader; answered once they, or newer ones, are persisted. */
  public void onAppend(Append append, Consumer<Reply> answer, long nowNanos) {
    answers.onAppend(append, answer, nowNanos);
    advance(nowNanos);
  }

  /** A part of the leader's state; answered once it is persisted. */
  public void onSnapshot(SnapshotChunk chunk, Consumer<Reply> answer, long nowNanos) {
    answers.onSnapshot(chunk, answer, nowNanos);
    advance(nowNanos);
  }

  /** A candidate asks for this node's grant; a leader that grants stops leading. */
  public void onVoteRequest(VoteRequest request, Consumer<Reply> answer, long nowNanos) {
    answers.onVoteRequest(request, answer, nowNanos);
    advance(nowNanos);
  }

  /** A candidate with this node's grant asks for a part of its state; any other gets null. */
  public void onPull(Pull pull, Consumer<@Nullable SnapshotChunk> answer, long nowNanos) {
    answers.onPull(pull, answer, nowNanos);
  }

  /** Another node answered a heartbeat. */
  public void onHeartbeatReply(int peer, long number, Reply reply, long nowNanos) {
    RoleState role = roles.current();
    role.onHeartbeatReply(peer, number, reply, nowNanos);
    if (role.isLeader()) {
      switchover.onHeartbeatReply(peer, reply);
    }
    advance(nowNanos);
  }

  /** Another node answered a request for its grant. */
  public void onVoteReply(int peer, long number, Reply reply, long nowNanos) {
    roles.current().onVoteReply(peer, number, reply, nowNanos);
    advance(nowNanos);
  }

  /** Another node answered a request for its state. */
  public void onPulled(int peer, long number, @Nullable SnapshotChunk chunk, long nowNanos) {
    roles.current().onPulled(peer, number, chunk, nowNanos);
    advance(nowNanos);
  }

  /** A follower answered an append. */
  public void onAppendReply(int peer, Reply reply, long nowNanos) {
    roles.current().onAppendReply(peer, reply, nowNanos);
    advance(nowNanos);
  }

  /** A follower answered a chunk of a snapshot. */
  public void onSnapshotReply(int peer, SnapshotChunk chunk, Reply reply, long nowNanos) {
    roles.current().onSnapshotReply(peer, chunk, reply, nowNanos);
    advance(nowNanos);
  }

  /** A request of this session failed, or was not answered in time. */
  public void onLost(int peer, long session, long nowNanos) {
    guard.onLost(peer);
    roles.current().onLost(peer, session, nowNanos);
    advance(nowNanos);
  }

  /** The log is persisted through this position. */
  public void onPersisted(long position, long nowNanos) {
    persisting.onPersisted(position);
    roles.current().onPersisted(position);
    advance(nowNanos);
  }

  /** Stops: waiting writes end with an unknown outcome; later ones are refused. */
  public void stop() {
    switchover.stop();
    change.stop();
    roles.stop();
    gate.expire(Long.MAX_VALUE);
    progress.expire(Long.MAX_VALUE);
  }

  public RoleState role() {
    return roles.current();
  }

  /** The leader, even if it does not serve yet; null in the other roles. */
  public @Nullable Leader leader() {
    return roles.current() instanceof LeaderRole leading ? leading.leader() : null;
  }

  public ServingState servingState() {
    return roles.servingState();
  }

  public NodeView view() {
    return new NodeView(
        Optional.ofNullable(gate.leaderAddress()),
        roles.isRemoved(),
        roles.isAutomatic(),
        roles.isElectionFor(ElectionSettings.Cause.TIMEOUT),
        roles.wantsToLead(),
        slot.pending() == TransitionSlot.Transition.MEMBERSHIP_CHANGE,
        slot.isOccupied() || roles.expectsLeader(),
        follower.confirmedVersion());
  }

  /** Whether this node, while it does not lead, may serve local reads. */
  public boolean isCaughtUp() {
    return !roles.isRemoved()
        && (follower.isCaughtUp()
            || (roles.current() instanceof CandidateRole candidate
                && candidate.election().isReadable()));
  }

  public int minWriteQuorum() {
    return settings.minWriteQuorum();
  }

  /** Checks the messages of other nodes before they are passed to this one. */
  public ClusterGuard guard() {
    return guard;
  }

  public NodeState state() {
    return state;
  }

  public ProcessIdentity process() {
    return settings.process();
  }

  /** Whether it follows a leader that has made contact within a lease. */
  public boolean hearsLeader(long nowNanos) {
    return gate.leaderAddress() != null && !roles.isLeaderSilent(nowNanos);
  }

  /**
   * Whether this node has a complete state, possibly an old one, and knows of no serving leader.
   */
  public boolean isLastResort(long nowNanos) {
    // Without disks there are no leases, so a follower does not notice that its leader is gone.
    boolean hearsNone = settings.durable() ? !hearsLeader(nowNanos) : roles.current().isCandidate();
    boolean leaderless = roles.current().isLeader() ? !roles.current().isServing() : hearsNone;
    return leaderless
        && !roles.isStopped()
        && state.isComplete()
        && !state.isUninitialised()
        && !roles.isRemoved();
  }

  /** What is confirmed, for watches. */
  public Feed feed() {
    return progress.feed();
  }

  /** Any thread may read it. */
  public Store store() {
    return state.store();
  }
}
