package io.quorate.core.leader;

import io.quorate.core.data.Append;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationBytes;
import io.quorate.core.data.Outbox;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Reply;
import io.quorate.core.data.SnapshotChunk;
import io.quorate.core.data.Revision;
import io.quorate.core.data.JointConfig;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.state.ServingState;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of replication: assigns each write its version, sends it to the followers, and
 * confirms it when its quorum has acknowledged it. Owned by one thread; others only read its {@link
 * Store}.
 *
 * <p>All times are nanoseconds of the caller's monotonic clock.
 */
public final class Leader {

  /** The most followers that a leader can have. */
  public static final int MAX_FOLLOWERS = 63;

  /** How many expired values one turn looks at. */
  private static final int MOST_ENDED_LOOKED_AT = 1_000;

  private final LeaderSettings settings;
  private final LeaderLimits limits;
  private final ClusterClock clock;
  private final NodeState state;
  private final AppendedWrites writes;
  private final Retention retention;
  private final LeadershipClaim claim;
  private final Followers followers;
  private final Replicator replicator;
  private final Admission admission;
  private boolean stopped;
  private boolean serving;

  /**
   * A leader without disks. It begins with nothing, and has yet to ask its followers before it
   * leads.
   *
   * @param process of this node
   * @param names one for each follower, at most {@link #MAX_FOLLOWERS}
   * @param leadershipId random
   * @param startQuorum followers that must have answered before it leads, if there are any
   * @param minWriteQuorum the least write quorum that writes may ask for
   */
  public static Leader inMemory(
      NodeState state,
      ProcessIdentity process,
      List<String> names,
      long leadershipId,
      int startQuorum,
      int minWriteQuorum,
      LeaderLimits limits,
      ClusterClock clock,
      Outbox outbox,
      RequestNumbers numbers,
      long nowNanos) {
    List<FollowerProgress> progress = progress(names, limits);
    return new Leader(
        state,
        progress,
        new LeadershipClaim(progress, leadershipId, startQuorum),
        LeaderSettings.inMemory(process, minWriteQuorum),
        limits,
        clock,
        outbox,
        numbers,
        nowNanos);
  }

  /**
   * A leader whose leadership was granted, and whose state has entered its epoch.
   *
   * @param members the nodes that it leads
   */
  public static Leader elected(
      NodeState state,
      Membership members,
      LeaderSettings settings,
      LeaderLimits limits,
      ClusterClock clock,
      Outbox outbox,
      RequestNumbers numbers,
      long nowNanos) {
    Leader leader =
        new Leader(
            state,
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
    this.limits = limits;
    this.clock = clock;
    this.writes = new AppendedWrites(state, limits, progress);
    this.retention = new Retention(writes, limits, clock.millis(nowNanos));
    this.claim = claim;
    this.followers =
        new Followers(
            progress,
            settings.knowingFollowers(state.membership()),
            writes,
            limits.linkTimeoutNanos(),
            settings.minWriteQuorum());
    this.replicator =
        new Replicator(claim, settings, writes, retention, followers, outbox, limits, numbers);
    this.admission =
        new Admission(state.disk(), limits, settings.minWriteQuorum(), writes, followers);
  }

  private static List<FollowerProgress> progress(Membership members, LeaderLimits limits) {
    List<String> names = members.others().stream().map(Membership::name).toList();
    List<FollowerProgress> progress = progress(names, limits);
    JointConfig votes = members.config();
    for (FollowerProgress follower : progress) {
      int node = members.nodeOf(follower.follower);
      follower.counts = JointConfig.has(votes.incoming(), node);
      follower.countedBefore = JointConfig.has(votes.outgoing(), node);
      follower.leaves = !votes.stays(node);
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

  /** Puts or deletes keys. The waiter learns the outcome, possibly before this returns. */
  public void put(WriteRequest asked, long nowNanos) {
    if (!isServing()) {
      asked.waiter().refused(new Refusal(Refusal.Kind.NOT_LEADING, servingState().describe()));
      return;
    }
    if (writes.repeats(asked, followers)) {
      return;
    }
    Refusal refusal = admission.refusal(asked, nowNanos);
    if (refusal != null) {
      asked.waiter().refused(refusal);
    } else if (writes.meets(asked)) {
      replicate(writes.append(asked, clock.millis(nowNanos)));
    }
  }

  private void replicate(Write write) {
    replicator.replicate(write);
    writes.confirmWhenReady(write);
  }

  /**
   * Deletes expired values, as many as the limits allow; the rest is for later. Each delete needs
   * the quorum of the value's own write, or all followers if there are fewer. Call it every few
   * milliseconds to tens of milliseconds while writes are accepted.
   */
  public void deleteExpired(long nowNanos) {
    if (!isServing()) {
      return;
    }
    for (Key ended : state.store().expiries().due(clock.millis(nowNanos), MOST_ENDED_LOOKED_AT)) {
      int required = requiredToEnd(ended);
      if (admission.refusal(required, nowNanos) == null) {
        replicate(writes.appendExpiry(ended, required, nowNanos + limits.linkTimeoutNanos()));
      }
    }
  }

  private int requiredToEnd(Key ended) {
    int required =
        state.store().newest(ended) instanceof Entry.Expiring ending ? ending.required() : 0;
    return required == 0
        ? 0
        : Math.min(Math.max(required, settings.minWriteQuorum()), followers.size());
  }

  /**
   * Does what is due: expires deadlines, sends heartbeats, counts silent followers as lost,
   * collects tombstones. Call it every few milliseconds to tens of milliseconds.
   */
  public void tick(long nowNanos) {
    if (stopped) {
      return;
    }
    writes.expire(nowNanos);
    retention.forgetReceipts(clock.millis(nowNanos));
    lead(nowNanos);
    replicator.tick(nowNanos);
    retention.collectTombstones(followers.leastAcknowledged(), followers::isNeededBySnapshot);
  }

  /** Begins to lead if nothing stands in the way any more. */
  public void lead(long nowNanos) {
    if (!claim.isWon() && claim.tryWin()) {
      // Until here the clock follows the followers' time, since a restarted leader may be refused.
      clock.lead(nowNanos);
      state.cluster().propose(claim.leadership().epoch(), claim.leadership().id());
      state.enter(new EpochState(claim.leadership(), 0, true, false, List.of()));
      replicator.heartbeatAll(nowNanos);
    }
    if (!serving
        && claim.isWon()
        && followers.entered() >= settings.servingFollowers(followers.size())
        && followers.isChangeKnown()) {
      serving = true;
      settleMembers();
      writes.serve(claim.leadership().epoch());
    }
    writes.takenOverBy(followers.holding(settings.base()));
  }

  /** No node that has not heard of the latest change of the nodes can be elected any more. */
  private void settleMembers() {
    Membership members = state.membership();
    if (members != null) {
      state.storeMembership(members.settled());
    }
  }

  /** A follower answered a heartbeat. */
  public void onHeartbeatReply(int follower, long heartbeatNumber, Reply reply, long nowNanos) {
    replicator.onHeartbeatReply(follower, heartbeatNumber, reply, nowNanos);
    lead(nowNanos);
  }

  /** This node's log is persisted through this position. */
  public void onPersisted(long position) {
    writes.onPersisted(position);
  }

  /** Calls the listener, from now on, with each mutation that is confirmed. */
  public void onConfirmed(Consumer<Mutation> listener) {
    writes.onConfirmed(listener);
  }

  /** A leadership of a later epoch that a follower has granted; null when none is known. */
  public @Nullable Leadership newer() {
    return replicator.newer();
  }

  /**
   * Until when confirmed reads may be served: leases keep every other node from winning an epoch
   * before that. {@link Long#MAX_VALUE} when no lease is needed.
   */
  public long readableUntilNanos() {
    int needed = settings.leaseFollowers(followers.size());
    if (needed == 0) {
      return Long.MAX_VALUE;
    }
    Long sentNanos = followers.heartbeatAnsweredBy(needed);
    return sentNanos == null ? Long.MIN_VALUE : sentNanos + settings.leaseNanos();
  }

  /** A follower answered an append. */
  public void onAppendReply(int follower, Reply reply, long nowNanos) {
    replicator.onAppendReply(follower, reply, nowNanos);
  }

  /** A follower answered a chunk of a snapshot. */
  public void onSnapshotReply(int follower, SnapshotChunk chunk, Reply reply, long nowNanos) {
    replicator.onSnapshotReply(follower, chunk, reply, nowNanos);
    lead(nowNanos);
  }

  /** A request of this session failed, or was not answered in time. */
  public void onLost(int follower, long session, long nowNanos) {
    replicator.onLost(follower, session, nowNanos);
  }

  /** Stops leading: waiting writes end with an unknown outcome; later ones are refused. */
  public void stop() {
    stopped = true;
    writes.store().serve(0);
    writes.abandon();
  }

  /** Whether no write waits for its quorum any more. */
  public boolean isQuiet() {
    return writes.pending().waiting() == 0;
  }

  /**
   * An append of these mutations to {@code process}, with the present confirmed version and
   * tombstone floor.
   */
  public Append append(ProcessIdentity process, List<Mutation> mutations) {
    return new Append(
        leadership(),
        process,
        writes.announcedConfirmedVersion(),
        retention.tombstoneFloor(),
        mutations);
  }

  /**
   * Passes the mutations from version {@code first} to {@code last} to the sink, as {@link
   * MutationBytes}. Passes nothing and returns false when the backlog no longer has them all.
   */
  public boolean encoded(long first, long last, MutationBytes.Sink sink) {
    return writes.backlog().encoded(first, last, sink);
  }

  /** How many writes wait for their quorum, and have not timed out. */
  public int unconfirmed() {
    return writes.pending().waiting();
  }

  /** The most followers that an unconfirmed write has to be acknowledged by; 0 without any. */
  public int largestQuorum() {
    return writes.pending().largestQuorum();
  }

  /** Any thread may read it. */
  public Store store() {
    return writes.store();
  }

  /** {@link Leadership#NONE} until it leads. */
  public Leadership leadership() {
    return claim.leadership();
  }

  /** Whether this leader accepts reads and writes. */
  public boolean isServing() {
    return serving && !stopped;
  }

  public ServingState servingState() {
    if (stopped) {
      return ServingState.Basic.STOPPING;
    }
    if (!claim.isWon()) {
      return claim.servingState();
    }
    if (serving) {
      return ServingState.Basic.SERVING;
    }
    int needed = settings.servingFollowers(followers.size());
    return followers.entered() >= needed
        ? followers.awaitingMembership()
        : new ServingState.AwaitingEpoch(claim.leadership().epoch(), followers.entered(), needed);
  }

  /** What this leader knows about its followers. */
  public Followers followers() {
    return followers;
  }

  public LeaderStatus status() {
    PendingWrites pending = writes.pending();
    Write oldest = pending.oldest();
    return new LeaderStatus(
        followers.leastAcknowledged(),
        oldest == null
            ? null
            : new LeaderStatus.Pending(oldest.last(), oldest.required(), oldest.acknowledgements()),
        new LeaderLoad(
            pending.waiting(),
            pending.overdue(),
            pending.sizeBytes(),
            writes.backlog().sizeBytes()));
  }

  /** Whether the leadership was granted, but some follower has not entered its epoch yet. */
  public boolean lacksFollowers() {
    return settings.elected() && followers.entered() < followers.size();
  }

  /** Whether it has a leadership, serving or not. */
  public boolean isWon() {
    return claim.isWon();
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

  /** Whether this version is confirmed. Everything taken over from earlier epochs is. */
  public boolean hasConfirmed(Revision token) {
    long epoch = leadership().epoch();
    return token.epoch() < epoch
        || (token.epoch() == epoch && writes.hasConfirmed(token.version()));
  }

  /**
   * The write of this version, as long as it is remembered: while it is pending, or in the backlog.
   */
  public @Nullable WriteView write(Revision token) {
    return token.epoch() == leadership().epoch() ? writes.find(token.version()) : null;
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
