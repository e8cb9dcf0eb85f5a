package io.quorate.core.sim.checks;

import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimNode;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The oracle's record of one leadership: its initial state and all writes that it appended. */
public final class Ledger {

  /** A cluster time, and the leader's monotonic clock at that instant. */
  private record ClockSample(long millis, long nanos) {}

  public final Leadership leadership;
  public final long base;

  /** The election with which this leadership began. */
  public final Ballot ballot;

  public final Lineage lineage;

  private final boolean durable;

  /** The node that leads. */
  public final SimNode leader;

  /** The membership of this leadership. */
  public final Membership members;

  /** When a later leadership took over without this one noticing, in simulated time. */
  long replacedNanos = Long.MAX_VALUE;

  /**
   * When the read leases end that the forced promotion of a later leadership has ignored, in
   * simulated time. Not promised: "It waits for no read lease".
   */
  private long readLeaseIgnoredUntilNanos = Long.MIN_VALUE;

  /** The leader's first cluster time; null until it is sampled. */
  private @Nullable ClockSample clock;

  /** Per key: the leader's entry when the leadership began. */
  private final List<@Nullable Entry> inherited;

  private final List<ClientWrite> byVersion = new ArrayList<>();
  private final List<List<ClientWrite>> byKey = new ArrayList<>();

  /** Writes whose quorum is not yet known to have held them. */
  final List<ClientWrite> awaitingQuorum = new ArrayList<>();

  /** Per node: the newest incarnation whose heartbeat reply has reached the leader. */
  final @Nullable NodeMonitor[] known;

  /** Nodes that have persisted their entry into this epoch. */
  public final Set<Integer> entered = new HashSet<>();

  /** Incarnations that have entered this epoch. */
  final Set<NodeMonitor> processes = new HashSet<>();

  /** Per key: no confirmed read of this leadership may return anything older. */
  final @Nullable ClientWrite[] readFloor;

  /** Per key: the newest write that this leadership has confirmed or shown, and that must last. */
  final @Nullable ClientWrite[] floor;

  public final CompletionCheck completions;

  /**
   * Per node: the highest version through which it has ever persisted this leadership's writes; -1
   * if it never entered.
   */
  public final long[] persistedThrough;

  /** Per node: until when, in simulated time, this leadership's heartbeats can bind it. */
  final long[] boundUntilNanos;

  /** The smallest quorum above 0 among the writes since the minimum was last raised. */
  int smallestQuorum = Integer.MAX_VALUE;

  /** The leader's latest policy. */
  public QuorumPolicy policy;

  public boolean served;

  /** When this leadership began to serve, in simulated time. */
  public long servingSinceNanos = Long.MAX_VALUE;

  /** Whether a later leadership of the same branch began before this one. */
  boolean late;

  /** Newest version reported as confirmed with a quorum of at least one follower. */
  long newestConfirmed;

  /** The highest confirmed prefix observed. */
  public long confirmedThrough;

  Ledger(Ballot ballot, long base, Membership members, List<@Nullable Entry> inherited, Plan plan) {
    this.durable = plan.durable();
    this.leadership = ballot.leadership;
    this.base = base;
    this.leader = ballot.candidate;
    this.ballot = ballot;
    this.lineage = Lineage.of(leader.world(), ballot);

    this.members = members;

    this.inherited = inherited;
    this.known = new NodeMonitor[plan.totalNodes()];
    this.confirmedThrough = base;
    this.boundUntilNanos = new long[plan.totalNodes()];
    this.persistedThrough = new long[plan.totalNodes()];
    Arrays.fill(persistedThrough, -1);
    this.policy = members.policy();
    this.readFloor = new ClientWrite[inherited.size()];
    this.floor = new ClientWrite[inherited.size()];
    this.completions = new CompletionCheck(members.others().size());
    for (int key = 0; key < inherited.size(); key++) {
      byKey.add(new ArrayList<>());
    }
  }

  /** The operator has forced the promotion of a later leadership. */
  void onReadLeaseIgnored() {
    SimWorld world = leader.world();
    // A tenth covers the drift of the clocks.
    readLeaseIgnoredUntilNanos = world.timeline.nowNanos() + world.plan.readLeaseNanos() * 11 / 10;
  }

  boolean isReadLeaseIgnored() {
    return leader.world().timeline.nowNanos() <= readLeaseIgnoredUntilNanos;
  }

  /** Newest version appended. */
  public long appended() {
    return base + byVersion.size();
  }

  /** The epoch below which batches may have been inherited in part, or 0. */
  public long partialBatchesBelowEpoch() {
    return lineage.partialBatchesBelowEpoch();
  }

  /** Whether the promises hold between the two leaderships; see {@link Lineage}. */
  public boolean sharesBranchWith(@Nullable Ledger other) {
    return other == this
        || (durable && other != null && lineage.branch().equals(other.lineage.branch()));
  }

  /** Whether this leadership's branch began with an election that could lose confirmed writes. */
  public boolean mayHaveLostWrites() {
    return !lineage.branch().equals(Leadership.NONE);
  }

  /** Whether a leadership of another branch has begun in this epoch or a later one. */
  boolean hasRival() {
    return leader.world().oracle.ledgers().stream()
        .anyMatch(other -> !sharesBranchWith(other) && !isAfter(other));
  }

  /** Whether a leadership of another branch has this epoch. */
  public boolean hasRivalIn(long epoch) {
    return leader.world().oracle.ledgers().stream()
        .anyMatch(other -> other.leadership.epoch() == epoch && !sharesBranchWith(other));
  }

  /** Counts the writes that require this many followers. */
  long appendedWith(int required) {
    return byVersion.stream()
        .filter(write -> write.required == required && write == write.last())
        .count();
  }

  /** Samples the leader's cluster time on the first call. The clock must continue from there. */
  void sampleClock() {
    if (clock == null) {
      long nowNanos = leader.nowNanos();
      clock = new ClockSample(leader.node().clusterMillis(nowNanos), nowNanos);
    }
  }

  /** The cluster time that the leader's clock must show now; 0 before the first sample. */
  public long millis() {
    ClockSample sample = clock;
    return sample == null ? 0 : sample.millis() + (leader.nowNanos() - sample.nanos()) / Plan.MILLI;
  }

  /** Whether this cluster time is the current one, apart from rounding. */
  boolean isNow(long millis) {
    return Math.abs(millis - millis()) <= 1;
  }

  /** The cluster time when the leadership began. */
  long beganMillis() {
    ClockSample sample = clock;
    return sample == null ? 0 : sample.millis();
  }

  /** Returns the voters' URLs in a new set. */
  Set<String> voters() {
    Set<String> voters = new HashSet<>();
    for (String url : members.urls()) {
      if (JointConfig.contains(members.config().incoming(), members.urls().indexOf(url))) {
        voters.add(url);
      }
    }
    return voters;
  }

  /** Whether the incarnation belongs to a voter. */
  boolean isVoter(NodeMonitor process) {
    return leader.world().nodes.get(process.node).isIn(members, members.config().incoming());
  }

  /**
   * Whether this leadership must hold the write, because it appended or inherited the write, or
   * because the write was confirmed earlier.
   */
  boolean holds(ClientWrite write) {
    boolean guaranteed = durable && write.reportedConfirmed && write.required > 0;
    boolean kept = guaranteed && sharesBranchWith(write.ledger) && isAfter(write.ledger);
    return write.ledger == this || kept || lineage.includes(write);
  }

  private boolean isAfter(Ledger other) {
    return leadership.epoch() > other.leadership.epoch();
  }

  void add(ClientWrite write) {
    if (write.revision.version() != appended() + 1
        || write.revision.epoch() != leadership.epoch()) {
      throw new InvariantViolation(
          Invariant.ONLY_WHAT_WAS_WRITTEN, write + " was appended after version " + appended());
    }
    byVersion.add(write);
    byKey.get(write.key).add(write);
    awaitingQuorum.add(write);
  }

  /** Whether the write's confirmation may have waited for that of another write. */
  boolean mayHaveWaited(ClientWrite write) {
    return write.isTransaction()
        || byVersion.stream()
            .skip(confirmedThrough - base)
            .anyMatch(other -> other.isTransaction() && other.involves(write.key));
  }

  /** The size of the mutations that are newer than the revision. */
  long bytesAfter(Revision after) {
    return byVersion.stream()
        .filter(write -> write.revision.compareTo(after) > 0)
        .mapToLong(write -> write.sizeBytes)
        .sum();
  }

  long largestWriteBytes() {
    return byVersion.stream()
        .mapToLong(write -> write.batch.stream().mapToLong(each -> each.sizeBytes).sum())
        .max()
        .orElse(0);
  }

  public ClientWrite get(long version) {
    return byVersion.get((int) (version - base) - 1);
  }

  /**
   * The write with this version, if this leadership has appended it or inherited it without a gap
   * before it; else null.
   */
  public @Nullable ClientWrite inHistory(long version) {
    if (version > base) {
      return version <= appended() ? get(version) : null;
    }
    Ledger parent = lineage.parent();
    return parent == null || version > lineage.through() ? null : parent.inHistory(version);
  }

  public List<ClientWrite> ofKey(int key) {
    return byKey.get(key);
  }

  public @Nullable ClientWrite newest(int key) {
    List<ClientWrite> writes = byKey.get(key);
    return writes.isEmpty() ? null : writes.get(writes.size() - 1);
  }

  public @Nullable Entry inherited(int key) {
    return inherited.get(key);
  }

  /** The write of this leadership that created this entry; throws if there is none. */
  ClientWrite require(int key, Entry entry, String where) {
    ClientWrite write =
        entry.version() <= base || entry.version() > appended() ? null : get(entry.version());
    if (entry.epoch() != leadership.epoch()
        || write == null
        || write.key != key
        || !write.matches(entry)) {
      throw new InvariantViolation(
          Invariant.ONLY_WHAT_WAS_WRITTEN,
          where + " has key" + key + " @" + entry.revision() + ", the write there is " + write);
    }
    return write;
  }
}
