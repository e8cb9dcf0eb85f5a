package io.quorate.core.replicate;

import io.quorate.core.data.Invariants;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
import io.quorate.core.data.VersionSet;
import io.quorate.core.kv.Reads;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Reply;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.ReadLease;
import io.quorate.core.view.FollowerProblem;
import io.quorate.core.view.FollowerState;
import io.quorate.core.view.Regression;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The leader's replication state for one follower. */
public final class FollowerProgress {

  /**
   * How many of the follower's earlier processes are remembered, so that their replies are ignored.
   */
  private static final int MAX_RETIRED_PROCESSES = 64;

  /** An interrupted snapshot is discarded once it would have to reread more keys than this. */
  private static final int MAX_KEYS_TO_REREAD = 100_000;

  final int index;
  final String name;

  /**
   * Whether the follower is an incoming voter. Only voters' acknowledgements and read leases count.
   */
  boolean voter = true;

  /** Whether the follower was a voter before the membership change that began this epoch. */
  boolean outgoingVoter = true;

  /**
   * Whether the follower has stored this epoch's membership, and so will not vote for a candidate
   * with an older one.
   */
  boolean storedMembership;

  /**
   * The newest policy that the follower has stored while it followed this leader with intact data.
   */
  QuorumPolicy storedPolicy = QuorumPolicy.NONE;

  /** Whether the follower's latest reply to a heartbeat reported a full disk. */
  boolean diskFull;

  /** As in the follower's latest reply to a heartbeat. */
  DiskSpeed diskSpeed = DiskSpeed.NORMAL;

  /** As in the follower's latest reply to a heartbeat. An earlier leader may have found that. */
  boolean reportsDiverged;

  /** Whether this leader has found that the follower differs from a majority. */
  boolean foundDiverged;

  /** Whether the follower is being removed. It then gets only heartbeats, which notify it. */
  boolean leaving;

  FollowerState state = FollowerState.PROBING;

  /** The verdict of the {@link LagDetector}. Invariant: a follower that lags is not streaming. */
  boolean lagging;

  /**
   * Whether the follower lacks an old write and makes no progress, by the {@link LagDetector}.
   * Invariant: implies {@link #lagging}.
   */
  boolean stalled;

  /** How long a follower that lags needs for the writes that it lacks; 0 if that is not known. */
  long catchUpNanos;

  final ProgressMeter meter = new ProgressMeter();

  /** The follower's process; null before its first reply to this leadership. */
  @Nullable ProcessIdentity process;

  /**
   * The follower's newest revision in its first reply; null if it had lost data or has not replied.
   */
  @Nullable Revision initialRevision;

  /** When the current process first replied. */
  long processSinceNanos;

  /** Whether the current process has entered this epoch. Only then is it sent appends. */
  boolean entered;

  /** The versions that the current process has acknowledged. */
  final VersionSet acknowledged = new VersionSet();

  /**
   * Next version to queue on the link. Invariant: acknowledged.through() < next <= backlog.last() +
   * 1.
   */
  long next = 1;

  /** The writes below {@link #next} that are not on the link yet. */
  final DependentWrites dependent = new DependentWrites();

  /** The snapshot being sent, or null. */
  @Nullable OutgoingSnapshot snapshot;

  /** A snapshot that a link reset interrupted, and that may be resumed. */
  public @Nullable OutgoingSnapshot interrupted;

  /** How many snapshots were started. */
  long snapshotAttempts;

  /** Increases with each link reset. Sessions below 2 belong to the election. */
  long session = 1;

  /** Number of the latest heartbeat. Replies to earlier ones are ignored. */
  long heartbeatNumber;

  boolean heartbeatInFlight;
  long heartbeatSentNanos;

  /** The acknowledged prefix when the latest heartbeat was sent. Its reply must cover that. */
  long acknowledgedAtHeartbeat;

  /** The latest finding that the follower has lost acknowledged writes; null if there is none. */
  @Nullable Regression regression;

  /**
   * The send time of the latest heartbeat to which the follower replied with its data intact. Null
   * before the first.
   */
  @Nullable Long readLeaseFromNanos;

  /** When the follower acknowledged the end of a snapshot; {@link Long#MIN_VALUE} if never. */
  long snapshotEndNanos = Long.MIN_VALUE;

  /** The read lease that the latest heartbeat requested. */
  long requestedReadLeaseNanos;

  /** The wall clock's offset before the latest heartbeat was sent, see {@link ReadLease}. */
  long heartbeatOffsetMillis;

  ReadLease readLease = ReadLease.NONE;

  /** The longest recent round trip of a heartbeat. Decays with each reply. */
  long roundTripNanos;

  long nextHeartbeatNanos;

  /** The backoff after the next failure. */
  long retryNanos;

  boolean contacted;
  long lastContactNanos;

  /** How long the leader itself has been paused since the last contact. */
  long pausedNanos;

  /** The latest reply while this leader is still claiming its epoch; else null. */
  @Nullable Reply lastReply;

  /**
   * Why the follower is unusable although it responds; null if it is usable or does not respond.
   */
  @Nullable FollowerProblem problem;

  private final ArrayDeque<ProcessIdentity> retiredProcesses = new ArrayDeque<>();

  public FollowerProgress(int index, String name, long retryNanos) {
    this.index = index;
    this.name = name;
    this.retryNanos = retryNanos;
  }

  /** The followers with these names, all of them voters. */
  public static List<FollowerProgress> of(List<String> names, LeaderLimits limits) {
    List<FollowerProgress> progress = new ArrayList<>();
    for (String name : names) {
      progress.add(new FollowerProgress(progress.size(), name, limits.heartbeatNanos()));
    }
    return progress;
  }

  /** The other nodes of this membership. */
  public static List<FollowerProgress> of(Membership members, LeaderLimits limits) {
    List<String> names = members.others().stream().map(Membership::name).toList();
    List<FollowerProgress> progress = of(names, limits);
    JointConfig config = members.config();
    for (FollowerProgress follower : progress) {
      int node = members.nodeOf(follower.index);
      follower.voter = JointConfig.contains(config.incoming(), node);
      follower.outgoingVoter = JointConfig.contains(config.outgoing(), node);
      follower.leaving = !config.isVoterOrLearner(node);
    }
    return progress;
  }

  /** Whether the other process has the same data directory as this follower. */
  boolean sharesDataWith(ProcessIdentity other) {
    return (process != null && other.sharesDataWith(process))
        || (lastReply != null && other.sharesDataWith(lastReply.process()));
  }

  /**
   * When the follower's read lease expires; {@link Long#MIN_VALUE} if it has given none. Not before
   * the read lease began, so that reads wait for its renewal however far the wall clock was set.
   */
  long readLeaseUntilNanos(long wallOffsetMillis) {
    return readLeaseFromNanos == null
        ? Long.MIN_VALUE
        : Math.max(readLeaseFromNanos, readLease.endNanos(wallOffsetMillis));
  }

  void recordContact(long nowNanos) {
    contacted = true;
    lastContactNanos = nowNanos;
    pausedNanos = 0;
  }

  boolean isSilent(long nowNanos, long timeoutNanos) {
    return nowNanos - lastContactNanos > timeoutNanos;
  }

  boolean isRetired(ProcessIdentity other) {
    return retiredProcesses.contains(other);
  }

  /** Resets the progress for a new process, and retires the previous one for good. */
  void switchProcess(ProcessIdentity newProcess) {
    if (process != null) {
      retiredProcesses.add(process);
      if (retiredProcesses.size() > MAX_RETIRED_PROCESSES) {
        retiredProcesses.remove();
      }
    }
    if (process == null || process.incarnation() != newProcess.incarnation()) {
      interrupted = null;
      readLeaseFromNanos = null;
      readLease = ReadLease.NONE;
      storedPolicy = QuorumPolicy.NONE;
      storedMembership = false;
    }
    process = newProcess;
    forgetAcknowledgements();
  }

  /** From now on, only what the follower reports anew counts. */
  void forgetAcknowledgements() {
    entered = false;
    acknowledged.clear();
    next = 1;
    snapshot = null;
  }

  /**
   * Records a {@link #regression} if this reply to the latest heartbeat shows one.
   *
   * @return whether the follower has less than it has acknowledged to this leadership
   */
  boolean detectRegression(HeartbeatReply reply, Leadership leadership) {
    boolean sameProcess = reply.process().equals(process);
    // Later acknowledgements of one process can overtake its reply.
    long expected = sameProcess ? acknowledgedAtHeartbeat : acknowledged.through();
    long held = reply.leadership().equals(leadership) ? reply.appliedVersion() : 0;
    // A slow disk makes a node report earlier progress, and an install in place may evict entries.
    boolean mayUnderstate =
        (sameProcess && reply.machine().diskSpeed().isSlow()) || !reply.intact();
    if (held >= expected || mayUnderstate || !reply.votedFor().equals(leadership)) {
      return false;
    }
    regression = new Regression(regression == null ? 1 : regression.number() + 1, expected, held);
    return true;
  }

  /** Reports the reads of a write to the snapshots, which must not contain the write alone. */
  void onRead(Reads reads) {
    if (snapshot != null) {
      snapshot.reread(reads.keys());
    }
    if (interrupted != null) {
      interrupted.reread(reads.keys());
    }
  }

  /** Reports an appended write to the snapshots, which must contain all of it or nothing. */
  public void onAppended(List<Mutation> write) {
    if (snapshot != null) {
      snapshot.onAppended(write);
    }
    if (interrupted != null) {
      boolean kept = interrupted.onAppended(write) <= MAX_KEYS_TO_REREAD;
      interrupted = kept ? interrupted : null;
    }
  }

  /**
   * Nothing through this version is in flight: the follower has acknowledged it, or gets it in the
   * current snapshot.
   */
  long base() {
    return acknowledged.endOfRun(snapshot == null ? 0 : snapshot.head().version());
  }

  /**
   * No version through this one keeps a new write from reaching the follower. Writes pass a
   * snapshot in progress, but on a narrow link they queue behind its chunks. So the snapshot's
   * versions count only once a later one is acknowledged.
   */
  long reached() {
    long base = base();
    return snapshot == null || base > snapshot.head().version() ? base : acknowledged.through();
  }

  FollowerHealth health() {
    return FollowerHealth.of(this);
  }

  /** Whether the follower has reported that its disk is full or stalls. */
  boolean hasFailingDisk() {
    return diskFull || diskSpeed == DiskSpeed.STALLING;
  }

  /** See {@link Followers#isNeededBySnapshot}. */
  boolean snapshotNeedsTombstone(long version) {
    return snapshot != null
        && snapshot.tombstonesNeededAbove() < version
        && !acknowledged.contains(version);
  }

  void checkInvariants(long lastVersion) {
    Invariants.check(lagging || !stalled, "a follower that has stalled lags");
    Invariants.check(acknowledged.through() < next, "the next version is not acknowledged");
    Invariants.check(next <= lastVersion + 1, "only assigned versions are queued");
    Invariants.check(
        !lagging || state != FollowerState.STREAMING, "a lagging follower is not streaming");
  }

  /** How many mutations are queued or sent, and not acknowledged. */
  long inFlight() {
    long base = base();
    return next - 1 - base - acknowledged.countBetween(base, next - 1);
  }
}
