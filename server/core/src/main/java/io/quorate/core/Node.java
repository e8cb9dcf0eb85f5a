package io.quorate.core;

import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Revision;
import io.quorate.core.feed.Feed;
import io.quorate.core.flow.FlowControl;
import io.quorate.core.follower.Follower;
import io.quorate.core.follower.PullServer;
import io.quorate.core.handle.ArrivalsHandle;
import io.quorate.core.handle.DiskHandle;
import io.quorate.core.handle.FlowHandle;
import io.quorate.core.health.DiskMonitor;
import io.quorate.core.membership.Handover;
import io.quorate.core.membership.MembershipChange;
import io.quorate.core.membership.MembershipRules;
import io.quorate.core.membership.QuorumChanger;
import io.quorate.core.membership.Switchover;
import io.quorate.core.message.Outbox;
import io.quorate.core.queue.LeaderAvailability;
import io.quorate.core.queue.QueuedWrite;
import io.quorate.core.queue.WriteQueue;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.role.ClusterChangeSlot;
import io.quorate.core.role.NodeListener;
import io.quorate.core.role.RoleFactory;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState;
import io.quorate.core.role.RoleState.CandidateRole;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;
import io.quorate.core.state.RequestBudget;
import io.quorate.core.state.ServingState;
import io.quorate.core.store.Store;
import io.quorate.core.view.ElectionCause;
import io.quorate.core.view.QuorumStatus;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One node of a cluster, and the entry point of the core. The node is a follower, a candidate or a
 * leader over the same state; {@link RoleState} has the transitions. One thread owns the node;
 * others only read its {@link Store}.
 *
 * <p>Requests enter through {@link #clients}, {@link #peers} and {@link #operator}. All times are
 * nanoseconds of the caller's monotonic clock.
 *
 * <p>Every method that may change the state runs inside {@link FailStop}, which {@code PurityTest}
 * checks. Callbacks run in the middle of a step, and must not throw.
 */
public final class Node {

  private final NodeSettings settings;
  private final NodeState state;
  private final ClusterClock clock;
  private final PersistenceWaits persistence;
  private final DiskMonitor diskMonitor;
  private final ProgressReplies progressReplies;
  private final Follower follower;
  private final RoleManager roles;
  private final ClusterChangeSlot slot = new ClusterChangeSlot();
  private final LeaderAvailability availability;
  private final FlowControl<QueuedWrite> flow;
  private final WriteQueue queue;
  private final PendingResponses responses;
  private final Switchover switchover;
  private final MembershipChange change;
  private final QuorumChanger quorums;
  private final Handover handover;

  private final CommitNotifier notifier;
  private final ClusterIdGuard guard;
  private final FailStop failStop;
  private final IdleTime idleTime;
  private final PeerRequestHandler peerRequests;
  private final Steps steps;
  private final ClientRequests clients;
  private final PeerMessages peers;
  private final OperatorRequests operator;

  /**
   * Creates a node that is idle until {@link #start}.
   *
   * @param state the state recovered from disk, or an empty one
   */
  public Node(
      NodeSettings settings, NodeState state, Outbox outbox, NodeListener listener, long nowNanos) {
    this.settings = settings;
    this.state = state;
    this.failStop = new FailStop(listener);
    this.clock = new ClusterClock(settings.wall(), state.store(), nowNanos);
    this.persistence = new PersistenceWaits(state.disk());
    this.diskMonitor =
        new DiskMonitor(state, persistence, settings.limits().linkTimeoutNanos(), nowNanos);
    this.follower =
        new Follower(
            settings.process(),
            state,
            settings.initialMinimum(),
            settings.readLeaseNanos(),
            settings.priorReadLeaseNanos(),
            nowNanos);
    this.progressReplies = new ProgressReplies(state, follower, persistence, diskMonitor);
    this.responses = new PendingResponses(settings.limits());
    this.flow = new FlowControl<>(settings.limits(), responses.budget(), state.history().backlog());
    RoleFactory factory =
        new RoleFactory(
            settings, state, follower, persistence, diskMonitor, outbox, clock, responses, flow);
    this.roles =
        new RoleManager(settings, state, factory, persistence, diskMonitor, outbox, listener);
    follower.setVoteListener(roles::reportVote);
    this.notifier = new CommitNotifier(state, follower, roles, responses);
    this.guard = new ClusterIdGuard(settings, state, roles, persistence);
    this.availability = new LeaderAvailability(roles, state, slot, follower);
    this.queue = new WriteQueue(availability, state, clock, settings.limits(), responses, flow);
    this.idleTime =
        new IdleTime(state, clock, roles, responses, queue, settings.limits().linkTimeoutNanos());
    this.switchover = new Switchover(roles, state, diskMonitor, slot, outbox, settings.limits());
    MembershipRules rules = new MembershipRules(settings.durable(), settings.initialMinimum());
    this.change = new MembershipChange(state, roles, slot, switchover, rules, settings.limits());
    this.quorums = new QuorumChanger(roles, state, settings.durable());
    long linkTimeoutNanos = settings.limits().linkTimeoutNanos();
    this.handover =
        new Handover(roles, state, diskMonitor, slot, switchover, listener, linkTimeoutNanos);
    PullServer pulls = new PullServer(state, settings.process(), settings.limits().chunkBytes());
    this.peerRequests =
        new PeerRequestHandler(
            state,
            follower,
            roles,
            switchover,
            change,
            persistence,
            progressReplies,
            pulls,
            settings.limits());
    this.steps = new Steps(failStop, peerRequests, roles, guard, change, quorums, queue, notifier);
    this.clients = new ClientRequests(steps, queue, notifier);
    this.peers =
        new PeerMessages(
            steps,
            settings,
            state,
            diskMonitor,
            clock,
            follower,
            roles,
            switchover,
            guard,
            peerRequests);
    this.operator =
        new OperatorRequests(steps, settings, state, roles, switchover, handover, change, quorums);
  }

  public ClientRequests clients() {
    return clients;
  }

  public PeerMessages peers() {
    return peers;
  }

  public OperatorRequests operator() {
    return operator;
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
   * Runs the timers. Call it every few milliseconds to tens of milliseconds, or see {@link
   * #idleNanos}.
   */
  public void tick(long nowNanos) {
    failStop.run(
        () -> {
          if (!roles.isStopped()) {
            clock.poll(nowNanos);
            responses.expire(nowNanos);
            tickDisk(nowNanos);
            roles.tick(nowNanos);
            if (!roles.current().isLeader()) {
              state.collectTombstones();
            }
            switchover.tick(nowNanos);
            change.tick(nowNanos);
            handover.tick(isChanging(), nowNanos);
            queue.tick(nowNanos);
            steps.advance(nowNanos);
          }
        });
  }

  private void tickDisk(long nowNanos) {
    diskMonitor.tick(queue.awaitsLog() || peerRequests.awaitsLog(), nowNanos);
    progressReplies.tick(nowNanos);
    // In an election, a probe would delay this node's vote.
    if (!slot.isOccupied() && (roles.current().isLeader() || hasLiveLeader(nowNanos))) {
      diskMonitor.probeIfDue(nowNanos);
    }
  }

  private boolean isChanging() {
    return slot.isTaken() || change.isInProgress() || quorums.isInProgress();
  }

  /**
   * For how long after a tick no other one is needed, unless a step comes in between; 0 or less if
   * the node is busy.
   */
  public long idleNanos(long nowNanos) {
    return isChanging() || diskMonitor.isWaiting() ? 0 : idleTime.nanos(nowNanos);
  }

  /**
   * The cluster time, by which values expire; 0 if this node is not certain of it. Sent with each
   * heartbeat and each reply to a candidate.
   */
  public long clusterMillis(long nowNanos) {
    return clock.isCertain() ? clock.millis(nowNanos) : 0;
  }

  /** This process has not run for so long. Call this before the next {@link #tick}. */
  public void onPaused(long pausedNanos) {
    if (roles.current() instanceof LeaderRole leading) {
      failStop.run(() -> leading.leader().followers().onPaused(pausedNanos));
    }
  }

  /** The log is persisted through this position. */
  public void onPersisted(long position, long nowNanos) {
    failStop.enter();
    try {
      persistence.onPersisted(position);
      roles.current().onPersisted(position);
      steps.advance(nowNanos);
      failStop.exit();
    } catch (Throwable bug) {
      failStop.fail(bug);
      throw bug;
    }
  }

  /** A comparison has found that this node's data differs from a majority's, or no longer does. */
  public void setDiverged(boolean differs, long nowNanos) {
    steps.run(nowNanos, () -> state.setDiverged(differs));
  }

  /** Whether this leader must refuse confirmed reads; see {@link LeaderAvailability#isFenced}. */
  public boolean isFenced() {
    return availability.isFenced();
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
          queue.stop();
          responses.expire(Long.MAX_VALUE);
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
        Optional.ofNullable(availability.leaderAddress()),
        roles.isRemoved(),
        roles.isAutomaticFailover(),
        roles.isElectionFor(ElectionCause.TIMEOUT),
        roles.wantsToLead(),
        slot.pending() == ClusterChangeSlot.Kind.MEMBERSHIP_CHANGE,
        slot.isOccupied() || roles.expectsLeader(),
        follower.confirmedVersion(),
        follower.isLagging());
  }

  /** The order in which writes arrived while this node was a follower. */
  public ArrivalsHandle arrivals() {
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

  public FlowHandle flow() {
    return flow;
  }

  public DiskHandle diskMonitor() {
    return diskMonitor;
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
    return availability.leaderAddress() != null && !roles.isLeaderSilent(nowNanos);
  }

  /**
   * Whether this node has a complete state, possibly an old one, and knows of no serving leader.
   */
  public boolean isLeaderlessWithData(long nowNanos) {
    // Without disks there are no read leases, so a follower does not notice a lost leader.
    boolean noLiveLeader =
        settings.durable() ? !hasLiveLeader(nowNanos) : roles.current().isCandidate();
    boolean leaderless = roles.current().isLeader() ? !roles.current().isServing() : noLiveLeader;
    return leaderless
        && !roles.isStopped()
        && state.isIntact()
        && !state.isUninitialised()
        && !roles.isRemoved();
  }

  /** Whether another leader may have confirmed writes that this node's leader does not know of. */
  public boolean mayBeSuperseded(long nowNanos) {
    return roles.current() instanceof RoleState.LeaderRole leading
        ? !leading.leader().contact().holdsReadLease(nowNanos)
        : settings.durable() && roles.isLeaderStalled();
  }

  /** Whether this follower's leader has been without its read lease for several timeouts. */
  public boolean hasCutOffLeader(long nowNanos) {
    return mayBeSuperseded(nowNanos) && roles.isCutOff(nowNanos);
  }

  /** Whether a leader refuses writes because too many are pending. */
  public boolean isFullOfWrites() {
    return responses.isFull() || queue.isFull();
  }

  /** The heap that unfinished requests retain. */
  public RequestBudget budget() {
    return responses.budget();
  }

  /** The confirmed writes, for watches. */
  public Feed feed() {
    return notifier.feed();
  }

  /**
   * The revision after which a watch of new writes starts: the newest that the leader has reported
   * as confirmed. Null without a serving leader, because the feed may then end far in the past, as
   * it does after a restart.
   */
  public @Nullable Revision newWritesAfter(long nowNanos) {
    return notifier.newWritesAfter(nowNanos);
  }

  /** The store, which any thread may read. */
  public Store store() {
    return state.store();
  }
}
