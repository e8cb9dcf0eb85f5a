package io.quorate.core.leader;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationCodec;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.message.Append;
import io.quorate.core.message.Outbox;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.ReadLease;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.state.ServingState;
import io.quorate.core.store.Store;
import io.quorate.core.view.FaultTolerance;
import io.quorate.core.view.LeaderLoad;
import io.quorate.core.view.LeaderStatus;
import io.quorate.core.view.QuorumStatus;
import io.quorate.core.view.WriteView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of replication: assigns each write its version, sends it to the followers, and
 * confirms it once its quorum has acknowledged it. One thread owns the leader; others only read its
 * {@link Store}.
 *
 * <p>All times are nanoseconds of the caller's monotonic clock.
 */
public final class Leader {

  /** The maximum number of followers. */
  public static final int MAX_FOLLOWERS = 63;

  private final LeaderSettings settings;
  private final ClusterClock clock;
  private final NodeState state;
  private final AppendedWrites writes;
  private final Retention retention;
  private final LeadershipClaim claim;
  private final Followers followers;
  private final MinimumQuorum minimum;
  private final SettingsChanges settingsChanges;
  private final QuorumContact contact;
  private final QuorumTracker quorums;
  private final Expirer expirer;
  private final KeyLeases keyLeases;
  private final Replicator replicator;
  private final Admission admission;
  private final HeldRefusals refusals;
  private final ZonedRetries zonedRetries;
  private boolean stopped;

  /**
   * A leader without disks. It starts empty, and must poll its followers before it claims an epoch.
   *
   * @param process this node's process
   * @param names one for each follower, at most {@link #MAX_FOLLOWERS}
   * @param leadershipId random
   * @param startQuorum how many followers must have responded before the claim, if there are any
   * @param initialMinimum the minimum write quorum
   */
  public static Leader inMemory(
      NodeState state,
      ProcessIdentity process,
      String zone,
      List<String> names,
      long leadershipId,
      int startQuorum,
      int initialMinimum,
      LeaderLimits limits,
      ClusterClock clock,
      Outbox outbox,
      RequestNumbers numbers,
      long nowNanos) {
    List<FollowerProgress> progress = progress(names, limits);
    return new Leader(
        state,
        zone,
        progress,
        new LeadershipClaim(progress, leadershipId, startQuorum),
        LeaderSettings.inMemory(process, initialMinimum),
        limits,
        clock,
        outbox,
        numbers,
        nowNanos);
  }

  /**
   * A leader that has won an election, and whose state has entered the new epoch.
   *
   * @param members the membership of that epoch
   */
  public static Leader elected(
      NodeState state,
      Membership members,
      String zone,
      LeaderSettings settings,
      LeaderLimits limits,
      ClusterClock clock,
      Outbox outbox,
      RequestNumbers numbers,
      long nowNanos) {
    Leader leader =
        new Leader(
            state,
            zone,
            progress(members, limits),
            new LeadershipClaim(state.epochState().leadership()),
            settings,
            limits,
            clock,
            outbox,
            numbers,
            nowNanos);
    leader.replicator.heartbeatAll(nowNanos);
    return leader;
  }

  private Leader(
      NodeState state,
      String zone,
      List<FollowerProgress> progress,
      LeadershipClaim claim,
      LeaderSettings settings,
      LeaderLimits limits,
      ClusterClock clock,
      Outbox outbox,
      RequestNumbers numbers,
      long nowNanos) {
    this.state = state;
    this.settings = settings;
    this.clock = clock;
    this.writes = new AppendedWrites(state, limits, progress, zone);
    this.retention = new Retention(writes, limits, clock.millis(nowNanos));
    this.claim = claim;
    this.followers =
        new Followers(
            progress,
            settings.membershipQuorum(state.membership()),
            writes,
            limits.linkTimeoutNanos(),
            settings.initialMinimum());
    this.quorums = new QuorumTracker(state, followers);
    this.minimum = new MinimumQuorum(writes, followers, settings, nowNanos);
    this.settingsChanges =
        new SettingsChanges(writes, followers, minimum, limits.linkTimeoutNanos());
    this.contact = new QuorumContact(settings, limits, writes, followers, minimum, nowNanos);
    this.replicator =
        new Replicator(
            claim, settings, writes, retention, followers, contact, outbox, limits, numbers);
    this.admission = new Admission(state.disk(), limits, minimum, writes, followers);
    this.refusals = new HeldRefusals(limits.waitingWrites());
    this.zonedRetries = new ZonedRetries(writes, followers, limits.waitingWrites());
    this.keyLeases = new KeyLeases(state.store(), writes.detachments());
    this.expirer =
        new Expirer(writes, followers, minimum, admission, clock, limits, this::replicate);
  }

  private static List<FollowerProgress> progress(Membership members, LeaderLimits limits) {
    List<String> names = members.others().stream().map(Membership::name).toList();
    List<FollowerProgress> progress = progress(names, limits);
    JointConfig config = members.config();
    for (FollowerProgress follower : progress) {
      int node = members.nodeOf(follower.index);
      follower.voter = JointConfig.contains(config.incoming(), node);
      follower.outgoingVoter = JointConfig.contains(config.outgoing(), node);
      follower.leaving = !config.isVoterOrLearner(node);
    }
    return progress;
  }

  private static List<FollowerProgress> progress(List<String> names, LeaderLimits limits) {
    List<FollowerProgress> progress = new ArrayList<>();
    for (String name : names) {
      progress.add(new FollowerProgress(progress.size(), name, limits.heartbeatNanos()));
    }
    return progress;
  }

  /** Puts or deletes keys. The waiter gets the outcome, possibly before this method returns. */
  public void propose(WriteRequest request, long nowNanos) {
    if (!isServing()) {
      request.waiter().refused(new Refusal(Refusal.Kind.NOT_LEADING, servingState().describe()));
      return;
    }
    if (writes.handleDuplicate(zonedRetries.guard(request), followers)) {
      return;
    }
    if (request.anyChange(Change::hasResult) && !state.membersAreCurrent()) {
      request.waiter().refused(Results.UNSUPPORTED);
      return;
    }
    boolean attaches = KeyLeases.attaches(request);
    if (attaches && !state.membersAreCurrent()) {
      request.waiter().refused(KeyLeases.UNSUPPORTED);
      return;
    }
    boolean conditional = attaches || request.anyChange(Change::reads);
    if (conditional || request.anyChange(change -> change.ttlMillis() != 0)) {
      clock.countSleep(nowNanos);
    }
    long timeMillis = clock.millis(nowNanos);
    WriteRequest resolved = resolve(request, timeMillis);
    long resolvedAt = writes.lastVersion();
    Refusal refusal = writes.deduplicator().refusal(resolved, timeMillis);
    if (refusal == null) {
      refusal = admission.refusal(resolved, nowNanos);
    }
    if (refusal == null) {
      refusal = expirer.deleteBeforeConditions(resolved, nowNanos);
    }
    if (refusal != null) {
      request.waiter().refused(refusal);
      return;
    }
    if (writes.lastVersion() != resolvedAt) {
      resolved = resolve(request, timeMillis); // an expired counter starts again at 0
    }
    boolean concernsLeases = keyLeases.concern(resolved);
    if ((conditional || concernsLeases) && !holdsLease(nowNanos)) {
      resolved = refusals.guard(resolved);
    }
    if (writes.checkConditions(resolved)) {
      if (concernsLeases) {
        appendWithLeases(resolved, timeMillis, nowNanos);
      } else {
        append(resolved, timeMillis, nowNanos);
      }
    }
  }

  private WriteRequest resolve(WriteRequest request, long timeMillis) {
    return KeyLeases.requireLeases(request.resolve(store(), timeMillis));
  }

  private void appendWithLeases(WriteRequest resolved, long timeMillis, long nowNanos) {
    Refusal refusal = keyLeases.refusal(resolved);
    if (refusal == null) {
      WriteRequest expanded = keyLeases.expand(resolved);
      refusal = admission.checkCapacity(expanded);
      if (refusal == null) {
        append(expanded, timeMillis, nowNanos);
        return;
      }
    }
    resolved.waiter().refused(refusal);
  }

  private void append(WriteRequest resolved, long timeMillis, long nowNanos) {
    Results results = Results.NONE;
    if (resolved.anyChange(Change::hasResult)) {
      results = Results.of(resolved.changes(), store()::newest, resolved.sums());
      Refusal tooLarge = results.checkSize();
      if (tooLarge != null) {
        resolved.waiter().refused(tooLarge);
        return;
      }
    }
    minimum.lowerFor(resolved.writeQuorum(), nowNanos);
    replicate(writes.append(resolved, results, minimum.enforced(), timeMillis));
  }

  private void replicate(Write write) {
    replicator.replicate(write);
    writes.confirmWhenReady(write);
  }

  /**
   * Deletes as many expired values as the limits allow, and leaves the rest for later calls. Call
   * it every few milliseconds to tens of milliseconds while writes are accepted.
   */
  public void deleteExpired(long nowNanos) {
    if (isServing()) {
      expirer.deleteDue(nowNanos);
    }
  }

  /**
   * Deletes this key's value ahead of the others, if it has expired and the limits allow a write.
   */
  public void deleteIfExpired(Key key, long nowNanos) {
    if (isServing()) {
      expirer.deleteIfExpired(key, nowNanos);
    }
  }

  /** Whether listings may delete more expired values without crowding out clients' writes. */
  public boolean mayDeleteAhead() {
    return expirer.mayDeleteAhead();
  }

  /**
   * Runs the timers: expires deadlines, sends heartbeats, times out silent followers and collects
   * tombstones. Call it every few milliseconds to tens of milliseconds.
   */
  public void tick(long nowNanos) {
    if (stopped) {
      return;
    }
    readClocks(nowNanos);
    writes.expire(nowNanos);
    zonedRetries.tick(nowNanos);
    retention.forgetReceipts(clock.millis(nowNanos));
    advance(nowNanos);
    replicator.tick(nowNanos);
    writes.releaseStuck(followers.streamingMask(), minimum.enforced());
    retention.collectTombstones(followers.minAcknowledged(), followers::isNeededBySnapshot);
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
    if (!refusals.isEmpty()) {
      refusals.release(holdsLease(nowNanos), nowNanos);
    }
    minimum.advance(nowNanos);
    writes.relaxTo(minimum.enforced());
    settingsChanges.advance(nowNanos);
    if (!writes.isServing()
        && claim.hasEpoch()
        && followers.entered() >= servingQuorum()
        && followers.isMembershipCommitted()
        && minimum.allowsServing()) {
      leaveJointConfig();
      writes.startServing(claim.leadership().epoch());
    }
    quorums.update(claim.leadership());
    writes.updateInherited(followers.ackMaskOf(settings.startVersion()));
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

  /** Handles the reply to a heartbeat. */
  public void onHeartbeatReply(int follower, long heartbeatNumber, Reply reply, long nowNanos) {
    quorums.merge(reply.marks());
    replicator.onHeartbeatReply(follower, heartbeatNumber, reply, nowNanos);
    advance(nowNanos);
  }

  /** This node's log is persisted through this position. */
  public void onPersisted(long position) {
    writes.onPersisted(position);
  }

  /** Sets the listener that is called with each confirmed mutation. */
  public void setConfirmListener(Consumer<Mutation> listener) {
    writes.onConfirmed(listener);
  }

  /**
   * Sets the listener that is called with the key of each appended mutation. It returns true if a
   * write that depends on this one may follow in the same step, and then calls {@link
   * #sendHandovers}.
   */
  public void setAppendListener(Predicate<Key> listener) {
    writes.setAppendListener(listener);
  }

  /** Sends the writes that the append listener has held back. */
  public void sendHandovers() {
    replicator.pumpAll();
  }

  /** Whether an earlier write has the request's idempotency key. */
  public boolean isRetry(WriteRequest request) {
    WriteRequest.Idempotency idempotency = request.idempotency();
    return idempotency != null && writes.deduplicator().original(idempotency.id()) != null;
  }

  /** A leadership of a later epoch that a follower has voted for; null if none is known. */
  public @Nullable Leadership newerLeadership() {
    return replicator.newerLeadership();
  }

  /**
   * When the read lease expires (Ongaro's dissertation, section 6.4.1). Until then no other node
   * can win an election, so confirmed reads need no round trip. {@link Long#MAX_VALUE} if no lease
   * is needed.
   */
  public long readableUntilNanos() {
    return contact.readableUntilNanos();
  }

  /** The lease for readers, which also ends with a suspension that no tick has detected yet. */
  public ReadLease readLease() {
    return new ReadLease(readableUntilNanos(), followers.wallOffsetMillis());
  }

  private boolean holdsLease(long nowNanos) {
    return nowNanos < readLease().endNanos(clock.wallOffsetMillis(nowNanos));
  }

  /** Counts a suspension of the machine towards the leases and the cluster time. */
  public void readClocks(long nowNanos) {
    followers.setWallOffset(clock.wallOffsetMillis(nowNanos), nowNanos);
    clock.countSleep(nowNanos);
  }

  /**
   * Whether enough followers to block an election have responded within the full lease duration.
   * The read lease may be shorter, and have expired.
   */
  public boolean hasQuorumContact(long nowNanos) {
    return contact.hasQuorumContact(nowNanos);
  }

  /** Handles the reply to an append. */
  public void onAppendReply(int follower, Reply reply, long nowNanos) {
    replicator.onAppendReply(follower, reply, nowNanos);
  }

  /** Handles the reply to a snapshot chunk. */
  public void onSnapshotReply(int follower, SnapshotChunk chunk, Reply reply, long nowNanos) {
    replicator.onSnapshotReply(follower, chunk, reply, nowNanos);
    advance(nowNanos);
  }

  /** A request of this session failed or timed out. */
  public void onRequestFailed(int follower, long session, long nowNanos) {
    replicator.onRequestFailed(follower, session, nowNanos);
  }

  /** Stops leading. Waiting writes complete with an unknown outcome, and later ones are refused. */
  public void stop() {
    quorums.update(claim.leadership());
    stopped = true;
    writes.store().setLeaderEpoch(0);
    writes.abandon();
    zonedRetries.abandon();
    refusals.release(false, Long.MAX_VALUE);
    settingsChanges.abandon();
  }

  /** Whether no write is waiting for its quorum. */
  public boolean isDrained() {
    return writes.pending().waiting() == 0;
  }

  /**
   * An append of these mutations to {@code process}, with the current confirmed version and
   * tombstone floor.
   */
  public Append newAppendRequest(ProcessIdentity process, List<Mutation> mutations) {
    return new Append(
        leadership(),
        process,
        writes.announcedConfirmedVersion(),
        retention.tombstoneFloor(),
        mutations);
  }

  /**
   * Passes the mutations from version {@code first} to {@code last} to the sink, as {@link
   * MutationCodec}. Passes nothing and returns false when the backlog no longer has them all.
   */
  public boolean encoded(long first, long last, MutationCodec.Sink sink) {
    return writes.backlog().encoded(first, last, sink);
  }

  /** How many writes wait for their quorum, and have not timed out. */
  public int unconfirmed() {
    return writes.pending().waiting();
  }

  /**
   * The most followers that any unconfirmed write waits for; 0 if there is none. A write that
   * requires zones counts as waiting for all, because the fastest may share a zone.
   */
  public int largestQuorum() {
    if (writes.pending().anyRequiresZones()) {
      return followers.sizeWithLearner();
    }
    int largest = writes.pending().largestQuorum();
    return largest == 0 ? 0 : Math.max(largest, minimum.enforced());
  }

  /** Whether no unconfirmed write has {@code w=0}. */
  public boolean everyWriteNeedsAFollower() {
    return writes.pending().countWithQuorum(0) == 0;
  }

  /** The store, which any thread may read. */
  public Store store() {
    return writes.store();
  }

  /** This leadership; {@link Leadership#NONE} until the epoch is claimed. */
  public Leadership leadership() {
    return claim.leadership();
  }

  /** Whether this leader accepts reads and writes. */
  public boolean isServing() {
    return writes.isServing() && !stopped;
  }

  public ServingState servingState() {
    if (stopped) {
      return ServingState.Basic.STOPPING;
    }
    if (!claim.hasEpoch()) {
      return claim.servingState();
    }
    if (writes.isServing()) {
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

  public SettingsChanges settingsChanges() {
    return settingsChanges;
  }

  public Zones zones() {
    return writes.zones();
  }

  public MinimumQuorum minimum() {
    return minimum;
  }

  public FaultTolerance faultTolerance(long nowNanos) {
    return new FaultTolerance(
        followers.size() + 1,
        followers.available(nowNanos) + 1,
        minimum.defaultQuorum(),
        QuorumStatus.of(state.policy(), settings.initialMinimum()),
        followers.zoneStatus(nowNanos));
  }

  /** What this leader knows about its followers. */
  public Followers followers() {
    return followers;
  }

  public LeaderStatus status() {
    PendingWrites pending = writes.pending();
    Write oldest = pending.oldest();
    return new LeaderStatus(
        followers.minAcknowledged(),
        oldest == null
            ? null
            : new LeaderStatus.Pending(
                oldest.last(), oldest.writeQuorum(), oldest.acknowledgements()),
        new LeaderLoad(
            pending.waiting(),
            pending.overdue(),
            pending.sizeBytes(),
            writes.backlog().sizeBytes()));
  }

  /** Whether this leader was elected, but some follower has not entered its epoch yet. */
  public boolean hasFollowerOutsideEpoch() {
    return settings.elected() && followers.entered() < followers.size();
  }

  /** Whether this leader has its epoch, even if it does not serve yet. */
  public boolean hasEpoch() {
    return claim.hasEpoch();
  }

  public LeaderSettings settings() {
    return settings;
  }

  /** Newest version assigned. */
  public long lastVersion() {
    return writes.lastVersion();
  }

  /** All versions through this one are confirmed. */
  public long confirmedVersion() {
    return writes.confirmedVersion();
  }

  /** Whether this revision is confirmed. All writes inherited from earlier epochs are. */
  public boolean hasConfirmed(Revision revision) {
    long epoch = leadership().epoch();
    return revision.epoch() < epoch
        || (revision.epoch() == epoch && writes.hasConfirmed(revision.version()));
  }

  /** The write with this revision, while it is pending or in the backlog; else null. */
  public @Nullable WriteView findWrite(Revision revision) {
    return revision.epoch() == leadership().epoch() ? writes.find(revision.version()) : null;
  }

  /**
   * How many confirmed writes of this leadership with a quorum of {@code required}, 1 and up, had
   * that quorum completed by this follower. The sum over all followers is the number of all such
   * writes, including those confirmed after their deadline.
   */
  public long completions(int required, int follower) {
    return writes.completions().of(required, follower);
  }
}
