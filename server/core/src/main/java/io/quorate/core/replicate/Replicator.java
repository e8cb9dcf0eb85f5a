package io.quorate.core.replicate;

import io.quorate.core.data.Disk;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationCodec;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Revision;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.handle.ReplicatorHandle;
import io.quorate.core.health.FollowerHealth;
import io.quorate.core.kv.Reads;
import io.quorate.core.message.Acknowledgement;
import io.quorate.core.message.Append;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.LeaderHealth;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.Outbox;
import io.quorate.core.message.Probe;
import io.quorate.core.message.Reply;
import io.quorate.core.message.ReportedPolicy;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.state.ElectionQuorum;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.ReadLeasePromise;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import io.quorate.core.view.FollowerProblem;
import io.quorate.core.view.FollowerState;
import java.util.List;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Drives replication to every follower: identifies its process, sends it the writes that it lacks
 * from the backlog or in a snapshot, and counts that process's acknowledgements.
 *
 * <pre>
 *          heartbeat accepted                all writes queued, no lag
 *  PROBING ------------------> CATCHING_UP ----------------------> STREAMING
 *     ^                            |   ^                               |
 *     |  failure, other process or |   |  lags, fell behind by a       |
 *     +----- other leadership -----+   +- window, or off the backlog --+
 * </pre>
 *
 * A streaming follower returns to PROBING for the same reasons as one that is catching up.
 */
public final class Replicator implements ReplicatorHandle {

  private final LeadershipClaim claim;
  private final NodeState state;
  private final ReplicatedWrites writes;
  private final Followers followers;
  private final LeaderStanding standing;
  private final CatchUp catchUp;
  private final ObjLongConsumer<FollowerProgress> roundTrips;
  private final Outbox outbox;
  private final LeaderLimits limits;
  private final LeaderSettings settings;
  private final RequestNumbers numbers;
  private @Nullable Leadership newerLeadership;

  /**
   * Whether this leader was forced, and too few followers have entered its epoch to block an
   * election. Invariant: once false, it stays so, even if those followers lose their data.
   */
  private boolean lacksQuorumSinceForced;

  /**
   * Stays set if a follower that had stored the membership loses its data, because that node's vote
   * then counts for no candidate. Otherwise it could wait for its own entry into the epoch.
   */
  private boolean membershipWasCommitted;

  /**
   * Creates the replicator of one leadership.
   *
   * @param roundTrips is told the nanoseconds that each heartbeat has taken
   */
  public Replicator(
      LeadershipClaim claim,
      LeaderSettings settings,
      NodeState state,
      ReplicatedWrites writes,
      Followers followers,
      LeaderStanding standing,
      Outbox outbox,
      LeaderLimits limits,
      RequestNumbers numbers,
      ObjLongConsumer<FollowerProgress> roundTrips) {
    this.claim = claim;
    this.settings = settings;
    this.writes = writes;
    this.state = state;
    this.followers = followers;
    this.standing = standing;
    this.catchUp = new CatchUp(claim, state, writes, followers.lag(), outbox, limits, numbers);
    this.roundTrips = roundTrips;
    this.outbox = outbox;
    this.limits = limits;
    this.numbers = numbers;
    this.lacksQuorumSinceForced = settings.forced();
  }

  /**
   * Queues a newly appended write for every follower whose window admits it.
   *
   * @param hold whether the write is held back until {@link #pumpAll}
   */
  public void replicate(List<Mutation> write, Reads reads, boolean hold) {
    for (FollowerProgress follower : followers.all()) {
      if (reads.barrier() > 0) {
        follower.onRead(reads);
      }
      follower.onAppended(write);
      if (follower.state != FollowerState.PROBING && follower.entered) {
        catchUp.pump(follower, write, hold);
      }
    }
  }

  /**
   * An append of these mutations to {@code process}, with the current confirmed version and
   * tombstone floor.
   */
  @Override
  public Append newAppendRequest(ProcessIdentity process, List<Mutation> mutations) {
    return new Append(
        claim.leadership(),
        process,
        writes.announcedConfirmedVersion(),
        writes.tombstoneFloor(),
        mutations);
  }

  /**
   * Passes the mutations from version {@code first} to {@code last} to the sink, as {@link
   * MutationCodec}. Passes nothing and returns false when the backlog no longer has them all.
   */
  @Override
  public boolean encoded(long first, long last, MutationCodec.Sink sink) {
    return state.history().backlog().encoded(first, last, sink);
  }

  /** Queues for every follower what it lacks, as far as its window allows. */
  public void pumpAll() {
    for (FollowerProgress follower : followers.all()) {
      if (follower.entered && follower.state != FollowerState.PROBING) {
        catchUp.pump(follower);
      }
    }
  }

  public void tick(long nowNanos) {
    followers.lag().tick(nowNanos);
    for (FollowerProgress follower : followers.all()) {
      follower.checkInvariants(state.history().backlog().last());
      followers.lag().measure(follower.health, follower, follower.isProbing());
      if (follower.health.isLagging() && follower.state == FollowerState.STREAMING) {
        follower.state = FollowerState.CATCHING_UP;
      }
      FollowerHeartbeats heartbeats = follower.heartbeats;
      if (follower.state != FollowerState.PROBING
          && heartbeats.isSilent(nowNanos - heartbeats.pausedNanos, limits.linkTimeoutNanos())) {
        backOff(follower, nowNanos);
      }
      if (heartbeats.isDue(nowNanos)) {
        sendHeartbeat(follower, nowNanos);
      }
    }
  }

  private void sendHeartbeat(FollowerProgress follower, long nowNanos) {
    FollowerHeartbeats heartbeats = follower.heartbeats;
    heartbeats.onSent(numbers.next(), followers.wallOffsetMillis(), limits, nowNanos);
    follower.acknowledgedAtHeartbeat = follower.acknowledged.through();
    if (claim.hasEpoch()) {
      LeaderHeartbeat heartbeat = heartbeat(follower, nowNanos);
      heartbeats.requestedReadLeaseNanos = heartbeat.requestedReadLeaseNanos();
      outbox.heartbeat(follower.index, heartbeats.number, heartbeat);
    } else {
      outbox.heartbeat(follower.index, heartbeats.number, new Probe(settings.shared()));
    }
  }

  private LeaderHeartbeat heartbeat(FollowerProgress follower, long nowNanos) {
    boolean couldLead =
        follower.verdict() == FollowerHealth.Verdict.KEEPS_UP && !follower.health.isDiskFull();
    LeaderHealth health =
        standing
            .health(follower.heartbeats.roundTripNanos, couldLead, nowNanos)
            .withReceiverLagging(follower.health.isLagging());
    return new LeaderHeartbeat(
        new LeaderHeartbeat.Mandate(claim.leadership(), settings.startVersion(), settings.origin()),
        addressee(follower),
        LeaderHeartbeat.Progress.assignedThrough(state.history().backlog().last())
            .confirmedThrough(writes.announcedConfirmedVersion())
            .committedThrough(state.rollbackGuard().committedVersion(claim.leadership())),
        LeaderHeartbeat.Floors.NONE
            .withTombstoneFloor(writes.tombstoneFloor())
            .withReceiptFloor(writes.receiptFloor()),
        settings.shared(),
        health,
        state.quorumEvidence().marks());
  }

  /**
   * The process that a heartbeat names. Before a cluster's first write, that allows an empty node
   * to enter the epoch at once. So the leader then names a founder from the start, and any other
   * process only once it has entered by a snapshot: that one may have lost a disk.
   */
  private ProcessIdentity addressee(FollowerProgress follower) {
    ProcessIdentity process = follower.process;
    if (process == null) {
      return settings.founders().getOrDefault(follower.name, ProcessIdentity.NONE);
    }
    boolean couldEnterAtOnce =
        state.disk() != Disk.NONE && state.history().backlog().last() == 0 && !follower.entered;
    return couldEnterAtOnce && !settings.containsDataOf(process) ? ProcessIdentity.NONE : process;
  }

  /**
   * Announces a new leadership: every follower gets a heartbeat at the next tick, even if one is in
   * flight.
   */
  public void heartbeatAll(long nowNanos) {
    for (FollowerProgress follower : followers.all()) {
      follower.heartbeats.nextNanos = nowNanos;
      resetLink(follower);
    }
  }

  public void onHeartbeatReply(
      int index, long heartbeatNumber, HeartbeatReply reply, long nowNanos) {
    FollowerProgress follower = followers.get(index);
    if (!follower.heartbeats.inFlight || follower.heartbeats.number != heartbeatNumber) {
      return;
    }
    follower.heartbeats.inFlight = false;
    if (follower.isRetired(reply.process())) {
      backOff(follower, nowNanos);
      return;
    }
    String duplicate = duplicateReason(follower, reply.process());
    if (duplicate != null) {
      backOff(follower, nowNanos);
      follower.problem = new FollowerProblem.Other(duplicate);
      return;
    }
    if (!reply.process().equals(follower.process)
        || follower.heartbeats.isSilent(nowNanos, limits.linkTimeoutNanos())) {
      follower.health.meter().onReturned();
    }
    follower.heartbeats.recordContact(nowNanos);
    follower.problem = null;
    follower.heartbeats.recordRoundTrip(nowNanos);
    roundTrips.accept(follower, nowNanos - follower.heartbeats.sentNanos);
    String mismatch = describeMismatch(reply.verdict());
    if (mismatch != null) {
      backOff(follower, nowNanos);
      recordNewerVote(follower, reply);
      follower.problem = new FollowerProblem.Other(mismatch);
      return;
    }
    if (!claim.hasEpoch()) {
      follower.lastReply = reply;
      follower.problem = reply.isEmpty() ? null : new FollowerProblem.Other(reply.describeData());
      follower.heartbeats.retryNanos = limits.heartbeatNanos();
      return;
    }
    if (follower.detectRegression(reply, claim.leadership())
        && reply.process().equals(follower.process)) {
      refill(follower);
    }
    if (!reply.process().equals(follower.process)) {
      if (follower.process == null && reply.hasIntactData()) {
        follower.initialRevision = new Revision(reply.leadership().epoch(), reply.lastVersion());
      }
      switchProcess(follower, reply.process(), nowNanos);
      // The next heartbeat names this process: only then can it know when it has caught up.
      follower.heartbeats.nextNanos = nowNanos;
    }
    followers.zones().record(index, reply.machine().zone());
    follower.health.onReported(reply.machine());
    switch (reply.verdict()) {
      case ACCEPTED -> onAccepted(follower, reply);
      case OTHER_LEADERSHIP -> {
        backOff(follower, nowNanos);
        recordNewerVote(follower, reply);
        follower.problem =
            new FollowerProblem.Other(
                "follows another leadership, of epoch "
                    + reply.votedFor().epoch()
                    + ", "
                    + reply.describeData());
      }
      case FULL -> {
        recordReadLease(follower, reply);
        recordPolicy(follower, reply);
        backOff(follower, nowNanos);
        follower.problem = new FollowerProblem.Other(Reply.NO_CAPACITY);
      }
      case WRONG_PROCESS,
          SEND_AGAIN,
          BLOCKED_BY_READ_LEASE,
          MIN_WRITE_QUORUM_MISMATCH,
          READ_LEASE_MISMATCH,
          STALE_MEMBERSHIP ->
          backOff(follower, nowNanos);
    }
  }

  /** Why this process duplicates the leader or another follower; null if it does not. */
  private @Nullable String duplicateReason(FollowerProgress follower, ProcessIdentity process) {
    if (process.equals(settings.process())) {
      return "is this leader itself, which cannot be its own follower";
    }
    if (process.sharesDataWith(settings.process())) {
      return copyOf("this leader");
    }
    FollowerProgress alias = followers.aliasOf(follower, process);
    if (alias == null) {
      return null;
    }
    return alias.process == null || process.equals(alias.process)
        ? "is the same node as " + alias.name
        : copyOf(alias.name);
  }

  private static String copyOf(String original) {
    return "has a copy of the DATA_DIR of " + original + ": start it with an empty one";
  }

  /**
   * Describes the setting in which the follower differs from this leader; null if there is none.
   */
  private @Nullable String describeMismatch(Reply.Verdict verdict) {
    return switch (verdict) {
      case MIN_WRITE_QUORUM_MISMATCH ->
          "has a different MIN_WRITE_QUORUM from this leader's " + settings.initialMinimum();
      case READ_LEASE_MISMATCH ->
          settings.readLeaseNanos() == 0
              ? "has a disk, and this leader has none: set DATA_DIR=none on both"
              : "has a different LEASE_MS from this leader's "
                  + settings.readLeaseNanos() / 1_000_000
                  + ", or DATA_DIR=none";
      default -> null;
    };
  }

  private void onAccepted(FollowerProgress follower, HeartbeatReply reply) {
    follower.heartbeats.retryNanos = limits.heartbeatNanos();
    recordReadLease(follower, reply);
    recordPolicy(follower, reply);
    follower.storedMembership |=
        reply.hasIntactData() && reply.votedFor().equals(claim.leadership());
    membershipWasCommitted = membershipWasCommitted || followers.isMembershipCommitted();
    if (follower.leaving) {
      return;
    }
    follower.entered = reply.leadership().equals(claim.leadership());
    if (!follower.entered) {
      onNotEntered(follower, reply);
      return;
    }
    follower.admitted = true;
    onEntered();
    catchUp.acknowledgeReported(follower, reply.appliedVersion());
    if (follower.state == FollowerState.PROBING) {
      follower.next = follower.acknowledged.through() + 1;
      follower.state = FollowerState.CATCHING_UP;
      catchUp.resume(follower, reply);
    }
    catchUp.pump(follower);
  }

  /** Sends the snapshot with which the follower enters the epoch, as far as it may get it. */
  private void onNotEntered(FollowerProgress follower, HeartbeatReply reply) {
    OutgoingSnapshot snapshot = follower.snapshot;
    boolean wasAdmitted = snapshot != null && follower.admitted;
    follower.admitted =
        wasAdmitted || !reply.isUninitialised() || mayEnter(follower, reply.process());
    if (!follower.admitted) {
      follower.problem = new FollowerProblem.NoData();
      if (!isWorthSendingEarly(follower)) {
        return;
      }
    }
    follower.state = FollowerState.CATCHING_UP;
    if (snapshot == null) {
      if (!catchUp.resume(follower, reply)) {
        catchUp.beginEntering(follower, reply, settings.containsDataOf(reply.process()));
      }
    } else if (!wasAdmitted) {
      catchUp.sendChunks(follower, snapshot);
    }
  }

  /**
   * Whether the transfer should begin while the follower waits for {@link #mayEnter}: it has
   * several chunks, and enough others followed this leader lately for that wait to end.
   */
  private boolean isWorthSendingEarly(FollowerProgress follower) {
    long latelyNanos = follower.processSinceNanos - settings.readLeaseNanos();
    return state.store().sizeBytes() > limits.chunkBytes()
        && membershipWasCommitted
        && standing.wasUnchallengedAt(latelyNanos, follower.index);
  }

  private void recordPolicy(FollowerProgress follower, HeartbeatReply reply) {
    ReportedPolicy stored = reply.stored();
    if (stored != null
        && reply.hasIntactData()
        && stored.policy().epoch() == claim.leadership().epoch()) {
      follower.storedPolicy = stored.policy();
    }
  }

  private static void recordReadLease(FollowerProgress follower, Reply reply) {
    if (reply.hasIntactData()) {
      follower.heartbeats.recordReadLease();
    }
  }

  /**
   * Whether a node that lost its data may enter the epoch. Before the loss, it may have voted in a
   * later epoch for a candidate that is still collecting votes, but that vote expires after a read
   * lease. If enough other followers still follow this leader by then, the candidate has failed.
   *
   * <p>A leader without a disk has no read leases. One that was forced without a quorum has too few
   * followers to find that out, but only until enough have entered its epoch. From then on the
   * cluster can replace it in an ordinary election, and it could confirm a write that its successor
   * never sees.
   */
  private boolean mayEnter(FollowerProgress follower, ProcessIdentity process) {
    long sinceNanos =
        follower.processSinceNanos + ReadLeasePromise.withMargin(settings.readLeaseNanos());
    return !settings.elected()
        || lacksQuorumSinceForced
        || state.disk() == Disk.NONE
        || settings.containsDataOf(process)
        || (membershipWasCommitted && standing.wasUnchallengedAt(sinceNanos, follower.index));
  }

  /** Ends the exception of a forced leader once {@link #mayEnter} has enough followers to poll. */
  private void onEntered() {
    if (lacksQuorumSinceForced) {
      int minimum = state.policy().minimumOr(settings.initialMinimum());
      lacksQuorumSinceForced =
          followers.entered() < ElectionQuorum.blocking(followers.size(), minimum);
    }
  }

  /** Records a follower's vote in a later epoch, which means that this leader must step down. */
  private void recordNewerVote(FollowerProgress follower, Reply reply) {
    if (!follower.leaving
        && claim.hasEpoch()
        && reply.votedFor().epoch() > claim.leadership().epoch()) {
      newerLeadership = reply.votedFor();
    }
  }

  /** A leadership of a later epoch that some follower has voted for; null if none is known. */
  public @Nullable Leadership newerLeadership() {
    return newerLeadership;
  }

  /**
   * The follower has a new process, so the old one's acknowledgements no longer count. The new one
   * may have an empty disk, and a write would then be confirmed with fewer copies than its quorum.
   */
  private void switchProcess(FollowerProgress follower, ProcessIdentity process, long nowNanos) {
    writes.withdraw(follower.index);
    follower.switchProcess(process);
    follower.processSinceNanos = nowNanos;
    resetLink(follower);
  }

  /**
   * The follower's process has gone back in time, as a virtual machine does that is restored with
   * its memory. If its acknowledgements still counted, it would never be sent those writes again.
   */
  private void refill(FollowerProgress reverted) {
    writes.withdraw(reverted.index);
    reverted.forgetAcknowledgements();
    reverted.interrupted = null;
    resetLink(reverted);
  }

  public void onAppendReply(int index, Reply reply, long nowNanos) {
    FollowerProgress follower = followers.get(index);
    if (!validateReply(follower, reply, nowNanos)) {
      return;
    }
    follower.heartbeats.recordContact(nowNanos);
    if (reply instanceof Acknowledgement acknowledgement) {
      VersionRanges acknowledged = acknowledgement.versions();
      for (int range = 0; range < acknowledged.size(); range++) {
        catchUp.acknowledge(follower, acknowledged.first(range), acknowledged.last(range));
      }
    }
    catchUp.acknowledgeReported(follower, reply.appliedVersion());
    if (follower.state != FollowerState.PROBING) {
      catchUp.pump(follower);
    }
  }

  public void onSnapshotReply(int index, SnapshotChunk chunk, Reply reply, long nowNanos) {
    FollowerProgress follower = followers.get(index);
    OutgoingSnapshot snapshot = follower.snapshot;
    if (snapshot == null
        || !snapshot.isInFlight(chunk)
        || !validateReply(follower, reply, nowNanos)) {
      return;
    }
    follower.heartbeats.recordContact(nowNanos);
    follower.health.meter().onChunkAcknowledged(OutgoingSnapshot.sizeBytes(chunk));
    if (chunk.last()) {
      follower.snapshot = null;
      follower.snapshotEndNanos = nowNanos;
      follower.entered = true;
      onEntered();
      catchUp.acknowledgeThrough(follower, reply.appliedVersion());
      catchUp.pump(follower);
    } else {
      snapshot.acknowledge(chunk);
      catchUp.sendChunks(follower, snapshot);
    }
  }

  /**
   * Whether the reply comes from the expected process and leadership. If not, the leader probes the
   * follower again.
   */
  private boolean validateReply(FollowerProgress follower, Reply reply, long nowNanos) {
    if (follower.isRetired(reply.process())) {
      return false;
    }
    boolean sameProcess = reply.process().equals(follower.process);
    if (sameProcess && reply.verdict() == Reply.Verdict.ACCEPTED) {
      return reply.votedFor().equals(claim.leadership());
    }
    recordNewerVote(follower, reply);
    boolean stale = sameProcess && reply.verdict() == Reply.Verdict.WRONG_PROCESS;
    if (!stale && follower.state != FollowerState.PROBING) {
      backOff(follower, nowNanos);
      follower.problem =
          reply.verdict() == Reply.Verdict.FULL
              ? new FollowerProblem.Other(Reply.NO_CAPACITY)
              : null;
    }
    return false;
  }

  /**
   * Divides this much heap among the snapshots for followers.
   *
   * @return the heap that they retain. Values that were replaced before they were sent, and
   *     tombstones that the snapshots hold back, may take it beyond the limit
   */
  @Override
  public long limitSnapshots(long maxBytes) {
    int count = 0;
    for (FollowerProgress follower : followers.all()) {
      count += snapshotOf(follower) == null ? 0 : 1;
    }
    if (count == 0) {
      return 0;
    }
    long bytes = Store.TOMBSTONE_OVERHEAD_BYTES * limits.excessTombstones(state.store());
    for (FollowerProgress follower : followers.all()) {
      OutgoingSnapshot snapshot = snapshotOf(follower);
      if (snapshot != null) {
        snapshot.setHeapLimit(maxBytes / 2 / count);
        bytes += snapshot.heapBytes();
      }
    }
    return bytes;
  }

  private static @Nullable OutgoingSnapshot snapshotOf(FollowerProgress follower) {
    return follower.snapshot == null ? follower.interrupted : follower.snapshot;
  }

  /** Drops the snapshot that retains the most heap. Its follower then gets a new one. */
  @Override
  public void abandonLargestSnapshot(long nowNanos) {
    FollowerProgress largest = null;
    long largestBytes = -1;
    for (FollowerProgress follower : followers.all()) {
      OutgoingSnapshot snapshot = snapshotOf(follower);
      if (snapshot != null && snapshot.heapBytes() > largestBytes) {
        largest = follower;
        largestBytes = snapshot.heapBytes();
      }
    }
    if (largest != null) {
      abandonSnapshot(largest, nowNanos);
    }
  }

  /** Drops the snapshots that need the oldest tombstone. Their followers then get new ones. */
  public void abandonSnapshotsThatHoldTombstones(long nowNanos) {
    Entry.Tombstone oldest = state.store().tombstoneList().oldest();
    for (FollowerProgress follower : followers.all()) {
      if (oldest != null && follower.snapshotNeedsTombstone(oldest.version())) {
        abandonSnapshot(follower, nowNanos);
      }
    }
  }

  private void abandonSnapshot(FollowerProgress follower, long nowNanos) {
    if (follower.snapshot != null) {
      backOff(follower, nowNanos);
    }
    follower.interrupted = null;
  }

  public void onRequestFailed(int index, long session, long nowNanos) {
    FollowerProgress follower = followers.get(index);
    if (session == follower.session) {
      backOff(follower, nowNanos);
    }
  }

  private void backOff(FollowerProgress follower, long nowNanos) {
    follower.heartbeats.backOff(limits, nowNanos);
    follower.lastReply = null;
    follower.problem = null;
    follower.health.meter().onLinkFailed();
    resetLink(follower);
    outbox.disconnect(follower.index);
  }

  private void resetLink(FollowerProgress follower) {
    follower.state = FollowerState.PROBING;
    if (follower.snapshot != null) {
      follower.interrupted = follower.snapshot;
      follower.snapshot = null;
    }
    catchUp.openSession(follower);
  }
}
