package io.quorate.core.leader;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Revision;
import io.quorate.core.handle.LeaderHandle;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.quorum.CommitTracker;
import io.quorate.core.quorum.DefaultQuorum;
import io.quorate.core.quorum.LeaderProgress;
import io.quorate.core.quorum.MinimumQuorum;
import io.quorate.core.quorum.OutageDetector;
import io.quorate.core.quorum.QuorumContact;
import io.quorate.core.quorum.QuorumTracker;
import io.quorate.core.quorum.SettingsChanges;
import io.quorate.core.replicate.Followers;
import io.quorate.core.replicate.LeaderSettings;
import io.quorate.core.replicate.LeadershipClaim;
import io.quorate.core.replicate.Replicator;
import io.quorate.core.replicate.TransferTargets;
import io.quorate.core.replicate.Zones;
import io.quorate.core.response.Evidence;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.ServingState;
import io.quorate.core.store.Store;
import io.quorate.core.view.FaultTolerance;
import io.quorate.core.view.QuorumStatus;
import io.quorate.core.view.WriteReadiness;
import io.quorate.core.view.WriteView;
import io.quorate.core.write.LeaderContext;
import io.quorate.core.write.WritePath;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One leadership, from its claim to its end. Its {@link WritePath} takes the writes. One thread
 * owns the leader; others only read its {@link Store}.
 *
 * <p>All times are nanoseconds of the caller's monotonic clock.
 */
public final class Leader implements LeaderHandle {

  private final LeaderSettings settings;
  private final LeaderLimits limits;
  private final ClusterClock clock;
  private final NodeState state;
  private final PendingResponses responses;
  private final LeaderProgress progress = new LeaderProgress();
  private final LeadershipClaim claim;
  private final Followers followers;
  private final TransferTargets targets;
  private final MinimumQuorum minimum;
  private final DefaultQuorum defaultQuorum;
  private final SettingsChanges settingsChanges;
  private final QuorumContact contact;
  private final OutageDetector outages;
  private final QuorumTracker quorums;
  private final CommitTracker commits;
  private final WritePath writes;
  private final Replicator replicator;
  private final LeaderObserver observer;
  private boolean stopped;

  /** Called by {@link LeaderFactory}. */
  Leader(
      LeaderFactory node,
      Followers followers,
      LeadershipClaim claim,
      LeaderSettings settings,
      long nowNanos) {

    this.state = node.state();
    this.clock = node.clock();
    this.responses = node.responses();
    this.observer = node.observer();
    this.limits = node.limits().forFollowers(followers.sizeWithLearner());
    this.settings = settings;
    this.claim = claim;
    this.followers = followers;
    this.targets = new TransferTargets(state, followers);
    this.quorums = new QuorumTracker(state, followers);
    this.minimum = new MinimumQuorum(state, progress, followers, settings, nowNanos);
    this.commits = new CommitTracker(state, progress, followers, minimum);
    this.defaultQuorum = new DefaultQuorum(state, followers, minimum);
    this.settingsChanges =
        new SettingsChanges(state, progress, followers, minimum, limits.linkTimeoutNanos());
    this.contact =
        new QuorumContact(settings, limits, clock, progress, followers, minimum, nowNanos);
    this.outages =
        new OutageDetector(
            state,
            clock,
            followers,
            minimum,
            defaultQuorum,
            contact,
            limits.linkTimeoutNanos(),
            nowNanos);
    var context =
        new LeaderContext(state, clock, limits, responses, progress, followers, minimum, contact);
    this.writes =
        new WritePath(
            context,
            source ->
                new Replicator(
                    claim,
                    settings,
                    node.state(),
                    source,
                    followers,
                    context.contact(),
                    node.outbox(),
                    limits,
                    node.numbers(),
                    node.observer()::onRoundTrip),
            nowNanos);
    this.replicator = writes.replicator();
  }

  /**
   * Runs the timers: sends heartbeats, times out silent followers, releases stuck writes and
   * collects tombstones. Call it every few milliseconds to tens of milliseconds.
   */
  public void tick(long nowNanos) {
    if (stopped) {
      return;
    }
    readClocks(nowNanos);
    advance(nowNanos);
    commits.update(claim.leadership());
    observer.beforeTick(nowNanos);
    replicator.tick(nowNanos);
    writes.tick(nowNanos);
    observer.afterTick(nowNanos);
  }

  /** Claims the epoch and starts to serve, each as soon as its preconditions hold. */
  public void advance(long nowNanos) {
    if (!claim.hasEpoch() && claim.tryClaimEpoch()) {
      // Until here the clock follows the followers' time, since a restarted leader may be refused.
      clock.onBecameLeader(nowNanos);
      state.clusterIdentity().propose(claim.leadership().epoch(), claim.leadership().id());
      state.enterEpoch(new EpochState(claim.leadership(), 0, true, false, List.of()));
      replicator.heartbeatAll(nowNanos);
    }
    if (responses.isAwaited(Evidence.Basic.READ_LEASE) && contact.holdsReadLease(nowNanos)) {
      responses.signal(Evidence.Basic.READ_LEASE);
    }
    minimum.advance(nowNanos);
    writes.relaxToMinimum();
    settingsChanges.advance(nowNanos);
    // The inherited writes count as confirmed once this leader serves. Until enough followers hold
    // them, the next election could lose a write that a reader has seen.
    if (!progress.isServing()
        && claim.hasEpoch()
        && followers.entered() >= servingQuorum()
        && followers.isMembershipCommitted()
        && minimum.allowsServing()) {
      leaveJointConfig();
      outages.poll(nowNanos);
      progress.startServing();
      store().setLeaderEpoch(claim.leadership().epoch());
    }
    quorums.update(claim.leadership());
    responses.signal(Evidence.Basic.COPIES);
  }

  private int servingQuorum() {
    return settings.servingQuorum(followers.size(), minimum.enforced());
  }

  /**
   * Leaves the joint configuration, since no node that missed the change can be elected any more.
   */
  private void leaveJointConfig() {
    Membership members = state.membership();
    if (members != null) {
      state.storeMembership(members.leaveJoint());
    }
  }

  /** Counts a suspension of the machine towards the read leases and the cluster time. */
  @Override
  public void readClocks(long nowNanos) {
    followers.setWallOffset(clock.wallOffsetMillis(nowNanos), nowNanos);
    clock.countSleep(nowNanos);
  }

  /** Handles the reply to a heartbeat. */
  public void onHeartbeatReply(
      int follower, long heartbeatNumber, HeartbeatReply reply, long nowNanos) {
    quorums.merge(reply.marks());
    replicator.onHeartbeatReply(follower, heartbeatNumber, reply, nowNanos);
    advance(nowNanos);
  }

  /** Handles the reply to a snapshot chunk. */
  public void onSnapshotReply(int follower, SnapshotChunk chunk, Reply reply, long nowNanos) {
    replicator.onSnapshotReply(follower, chunk, reply, nowNanos);
    advance(nowNanos);
  }

  /** Stops leading. Pending writes complete with an unknown outcome. */
  public void stop() {
    commits.update(claim.leadership());
    quorums.update(claim.leadership());
    stopped = true;
    store().setLeaderEpoch(0);
    writes.abandon();
    settingsChanges.abandon();
    observer.onStopped();
  }

  /** Whether this leader accepts reads and writes. */
  @Override
  public boolean isServing() {
    return progress.isServing() && !stopped;
  }

  @Override
  public ServingState servingState() {
    if (stopped) {
      return ServingState.Basic.STOPPING;
    }
    if (!claim.hasEpoch()) {
      return claim.servingState();
    }
    if (progress.isServing()) {
      return ServingState.Basic.SERVING;
    }
    if (followers.entered() < servingQuorum()) {
      return new ServingState.AwaitingEpoch(
          claim.leadership().epoch(), followers.entered(), servingQuorum());
    }
    return followers.isMembershipCommitted()
        ? minimum.awaitingPolicy()
        : followers.awaitingMembership();
  }

  /** Whether the followers can confirm a default write soon. */
  @Override
  public WriteReadiness writeReadiness(long nowNanos) {
    return defaultQuorum.readiness(nowNanos);
  }

  /** Whether the connected followers would suffice for a default write if none of them lagged. */
  @Override
  public boolean lacksOnlyLaggingFollowers(long nowNanos) {
    return defaultQuorum.isMetBy(followers.connectedMask(nowNanos))
        && !defaultQuorum.isMetBy(followers.keepingUpMask(nowNanos));
  }

  @Override
  public FaultTolerance faultTolerance(long nowNanos) {
    return new FaultTolerance(
        followers.size() + 1,
        Long.bitCount(followers.keepingUpMask(nowNanos)) + 1,
        minimum.defaultQuorum(),
        QuorumStatus.of(state.policy(), settings.initialMinimum()),
        followers.zoneStatus(nowNanos));
  }

  /** Whether this leader was elected, but some follower has not entered its epoch yet. */
  public boolean hasFollowerOutsideEpoch() {
    return settings.elected() && followers.entered() < followers.size();
  }

  /** Whether this leader has its epoch, even if it does not serve yet. */
  public boolean hasEpoch() {
    return claim.hasEpoch();
  }

  /** This leadership; {@link Leadership#NONE} until the epoch is claimed. */
  @Override
  public Leadership leadership() {
    return claim.leadership();
  }

  /** Newest version assigned. */
  @Override
  public long lastVersion() {
    return state.history().backlog().last();
  }

  /** All versions through this one are confirmed. */
  @Override
  public long confirmedVersion() {
    return writes.confirmedVersion();
  }

  /** Whether this revision is confirmed. All writes inherited from earlier epochs are. */
  @Override
  public boolean hasConfirmed(Revision revision) {
    long epoch = leadership().epoch();
    return revision.epoch() < epoch
        || (revision.epoch() == epoch && writes.isVisible(revision.version()));
  }

  /** The write with this revision, while it is pending or in the backlog; else null. */
  @Override
  public @Nullable WriteView findWrite(Revision revision) {
    return revision.epoch() == leadership().epoch() ? writes.find(revision.version()) : null;
  }

  /** The store, which any thread may read. */
  @Override
  public Store store() {
    return state.store();
  }

  public LeaderSettings settings() {
    return settings;
  }

  public LeaderLimits limits() {
    return limits;
  }

  public DefaultQuorum defaultQuorum() {
    return defaultQuorum;
  }

  @Override
  public WritePath writes() {
    return writes;
  }

  @Override
  public Replicator replicator() {
    return replicator;
  }

  /** What this leader knows about its followers. */
  @Override
  public Followers followers() {
    return followers;
  }

  @Override
  public TransferTargets targets() {
    return targets;
  }

  @Override
  public Zones zones() {
    return followers.zones();
  }

  @Override
  public MinimumQuorum minimum() {
    return minimum;
  }

  @Override
  public QuorumContact contact() {
    return contact;
  }

  public OutageDetector outages() {
    return outages;
  }

  public SettingsChanges settingsChanges() {
    return settingsChanges;
  }
}
