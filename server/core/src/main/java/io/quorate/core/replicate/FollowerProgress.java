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
import io.quorate.core.health.FollowerHealth;
import io.quorate.core.health.LagDetector;
import io.quorate.core.kv.Reads;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Reply;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.view.FollowerProblem;
import io.quorate.core.view.FollowerState;
import io.quorate.core.view.Regression;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The leader's replication state for one follower: its process, and what that has stored. {@link
 * FollowerHeartbeats} and {@link FollowerHealth} have the rest of what the leader knows about it.
 */
public final class FollowerProgress implements LagDetector.Position {

  /**
   * How many of the follower's earlier processes are remembered, so that their replies are ignored.
   */
  private static final int MAX_RETIRED_PROCESSES = 64;

  /** An interrupted snapshot is discarded once it would have to reread more keys than this. */
  private static final int MAX_KEYS_TO_REREAD = 100_000;

  final int index;
  final String name;
  final FollowerHeartbeats heartbeats;
  final FollowerHealth health = new FollowerHealth();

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

  /** Whether the follower is being removed. It then gets only heartbeats, which notify it. */
  boolean leaving;

  /** Invariant: a follower that lags is not streaming. */
  FollowerState state = FollowerState.PROBING;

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

  /**
   * Whether the follower may enter the epoch. Invariant: while this is false, it gets no last chunk
   * of a snapshot. It could otherwise acknowledge writes while a vote that it has forgotten counts.
   */
  boolean admitted;

  /** How many snapshots were started. */
  long snapshotAttempts;

  /** Increases with each link reset. Sessions below 2 belong to the election. */
  long session = 1;

  /** The acknowledged prefix when the latest heartbeat was sent. Its reply must cover that. */
  long acknowledgedAtHeartbeat;

  /** The latest finding that the follower has lost acknowledged writes; null if there is none. */
  @Nullable Regression regression;

  /** When the follower acknowledged the end of a snapshot; {@link Long#MIN_VALUE} if never. */
  long snapshotEndNanos = Long.MIN_VALUE;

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
    this.heartbeats = new FollowerHeartbeats(retryNanos);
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
      heartbeats.forgetReadLease();
      storedPolicy = QuorumPolicy.NONE;
      storedMembership = false;
    }
    process = newProcess;
    forgetAcknowledgements();
  }

  /** From now on, only what the follower reports anew counts. */
  void forgetAcknowledgements() {
    entered = false;
    admitted = false;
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
      if (!kept) {
        interrupted = null;
      }
    }
  }

  @Override
  public long base() {
    return acknowledged.endOfRun(snapshot == null ? 0 : snapshot.head().version());
  }

  /**
   * Writes pass a snapshot in progress, but on a narrow link they queue behind its chunks. So the
   * snapshot's versions count only once a later one is acknowledged.
   */
  @Override
  public long reached() {
    long base = base();
    return snapshot == null || base > snapshot.head().version() ? base : acknowledged.through();
  }

  public int index() {
    return index;
  }

  public boolean isVoter() {
    return voter;
  }

  public long session() {
    return session;
  }

  /** Whether the leader has no working link to the follower. */
  public boolean isProbing() {
    return state == FollowerState.PROBING;
  }

  /** False without a working link, and for an empty node that gets chunks before it is admitted. */
  boolean canAcknowledge() {
    return !isProbing() && admitted;
  }

  public boolean isSentSnapshot() {
    return snapshot != null;
  }

  public FollowerHealth health() {
    return health;
  }

  public FollowerHealth.Verdict verdict() {
    return health.verdict(!canAcknowledge(), entered);
  }

  /** See {@link Followers#isNeededBySnapshot}. */
  boolean snapshotNeedsTombstone(long version) {
    return snapshot != null
        && snapshot.tombstonesNeededAbove() < version
        && !acknowledged.contains(version);
  }

  void checkInvariants(long lastVersion) {
    health.checkInvariants();
    Invariants.check(acknowledged.through() < next, "the next version is not acknowledged");
    Invariants.check(next <= lastVersion + 1, "only assigned versions are queued");
    Invariants.check(
        !health.isLagging() || state != FollowerState.STREAMING,
        "a lagging follower is not streaming");
  }

  /** How many mutations are queued or sent, and not acknowledged. */
  long inFlight() {
    long base = base();
    return next - 1 - base - acknowledged.countBetween(base, next - 1);
  }
}
