package io.quorate.core.sim.checks;

import io.quorate.core.Cores;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.message.Append;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.SimDisk;
import io.quorate.core.sim.world.SimEvent;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.StateHead;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Monitors one incarnation of a node: its store, the versions that it reports as applied, and what
 * its disk has persisted.
 */
public final class NodeMonitor {

  final int node;

  /** Grows with each incarnation of this node. */
  public final int ordinal;

  /** When this incarnation began, in simulated time. */
  final long createdNanos;

  private final SimWorld world;
  private final @Nullable SimDisk disk;

  /** The state of the running process, or of the last one. */
  private NodeState state = new NodeState(0);

  final InstallMonitor installs;

  private StateChanges changes;
  private StoreMonitor store;
  private AtomicityMonitor atomicity;

  /** Checks the state that would survive a crash now. */
  private final @Nullable AtomicityMonitor persistedAtomicity;

  /** How much the disk had persisted when {@link #persistedAtomicity} last checked. */
  private long persistedChecked;

  /** Per epoch: the candidate that received this incarnation's vote reply. */
  private final Map<Long, Leadership> sentVotes = new HashMap<>();

  /**
   * This process had no way to get the single writes through this version: it has started since, or
   * got a snapshot from a leader, or from a voter that had nothing better to send. The promise of
   * watches covers that: "A node that cannot continue says so".
   */
  long missedThrough;

  /**
   * Per transfer: the newest version in the chunks that were delivered. A transfer that the sender
   * continues after this node's restart still includes the earlier chunks.
   */
  private final Map<SnapshotHead, Long> deliveredThrough = new HashMap<>();

  private QuorumPolicy policy = QuorumPolicy.NONE;

  /** The votes that this incarnation has cast, by candidate. */
  private final Map<Leadership, Vote> votes = new HashMap<>();

  /** Per key: the last local read, and its epoch. */
  private final Revision[] readLocally;

  private final long[] readInEpoch;

  public NodeMonitor(SimWorld world, int node, int ordinal, @Nullable SimDisk disk) {
    this.world = world;
    this.node = node;
    this.ordinal = ordinal;
    this.createdNanos = world.timeline.nowNanos();
    this.disk = disk;
    int keys = world.plan.keys();
    this.readLocally = new Revision[keys];
    this.readInEpoch = new long[keys];
    this.changes = new StateChanges(state, world.oracle.keys);
    this.installs = new InstallMonitor(world.plan.limits().backlogBytes(), toString());
    this.store = new StoreMonitor(world, state, installs, toString());
    this.atomicity = new AtomicityMonitor(world, state, installs, toString());
    this.persistedAtomicity =
        disk == null
            ? null
            : new AtomicityMonitor(world, disk.shadow(), installs, this + ", persisted,");
  }

  /** Starts monitoring a new process that has recovered this incarnation's data. */
  public void begin(NodeState recovered) {
    state = recovered;
    missedThrough = recovered.lastVersion();
    changes = new StateChanges(recovered, world.oracle.keys);
    store = new StoreMonitor(world, recovered, installs, toString());
    atomicity = new AtomicityMonitor(world, recovered, installs, toString());
    policy = recovered.policy();
    if (disk != null) {
      checkRecovered(disk.shadow(), recovered);
    }
  }

  private void checkRecovered(NodeState persisted, NodeState recovered) {
    StateHead durable = persisted.head();
    StateHead found = recovered.head();
    if (!durable.epochState().equals(found.epochState())
        || !durable.votedFor().equals(found.votedFor())
        || durable.appliedVersion() != found.appliedVersion()
        || !durable.appliedAbove().equals(found.appliedAbove())
        || durable.intact() != found.intact()) {
      throw new InvariantViolation(
          Invariant.RECOVERY, this + " recovered " + found + " of " + durable);
    }
    for (Key key : world.oracle.keys) {
      Entry had = persisted.store().newest(key);
      Entry has = recovered.store().newest(key);
      boolean collected =
          has == null
              && had != null
              && had.isTombstone()
              && had.version() <= found.tombstoneFloor();
      if (!collected && (had == null ? has != null : has == null || !isSame(had, has))) {
        throw new InvariantViolation(
            Invariant.RECOVERY,
            this + " recovered " + key + ": " + revisionOf(has) + " of " + revisionOf(had));
      }
    }
  }

  private static boolean isSame(Entry had, Entry has) {
    return had.revision().equals(has.revision()) && had.expiresAtMillis() == has.expiresAtMillis();
  }

  private static @Nullable Revision revisionOf(@Nullable Entry entry) {
    return entry == null ? null : entry.revision();
  }

  /** The state that would survive a crash now; without a disk, the state in memory. */
  public NodeState durableState() {
    return disk == null ? state : disk.shadow();
  }

  /** Whether {@link #durableState} must hold everything that it has acknowledged. */
  boolean mustBeDurablyIntact() {
    return installs.mustBeIntact(durableState());
  }

  /** Records a leader's chunk before it is received. */
  public void onChunk(SnapshotChunk chunk) {
    installs.onSent(chunk, state);
    if (!chunk.head().everyWrite()) {
      onKeysReceived(chunk);
    }
  }

  /** Records a chunk that has no single writes. */
  void onKeysReceived(SnapshotChunk chunk) {
    SnapshotHead head = chunk.head();
    long newest =
        chunk.mutations().stream().mapToLong(Mutation::version).reduce(head.version(), Math::max);
    missedThrough = Math.max(missedThrough, deliveredThrough.merge(head, newest, Math::max));
  }

  /** Runs after each step of the node. */
  public void check() {
    installs.check(state);
    if (policy.epoch() == state.policy().epoch() && policy.isNewerThan(state.policy())) {
      throw new InvariantViolation(
          Invariant.MINIMUM_HOLDS, this + " had " + policy + ", and now has " + state.policy());
    }
    policy = state.policy();
    if (changes.poll()) {
      store.check(changes::newest);
      atomicity.check();
    }
    if (persistedAtomicity != null && disk != null && disk.persisted() != persistedChecked) {
      persistedChecked = disk.persisted();
      installs.check(disk.shadow());
      persistedAtomicity.check();
    }
  }

  /** Records a voter's chunk before this candidate receives it. */
  public void onPulled(Ballot ballot, SnapshotChunk chunk) {
    installs.onPulled(ballot, chunk, state);
  }

  /** Records a vote at the moment when this node casts it. */
  public void onVote(Leadership candidate) {
    List<@Nullable Entry> entries = new ArrayList<>();
    world.oracle.keys.forEach(key -> entries.add(state.store().newest(key)));
    EpochState entered = state.epochState();
    votes.put(
        candidate,
        new Vote(
            this,
            entered.leadership(),
            state.appliedVersion(),
            state.applied().above(),
            installs.mustBeIntact(state),
            entered.unclean(),
            state.policy(),
            entries));
  }

  public @Nullable Vote voteFor(Leadership candidate) {
    return votes.get(candidate);
  }

  public boolean hasSentVote(Leadership leadership) {
    return leadership.equals(sentVotes.get(leadership.epoch()));
  }

  /**
   * Checks a reply to a vote request. A second vote in an epoch is allowed only for a leadership
   * that has already begun.
   */
  public void checkVoteReply(Leadership candidate, Reply reply) {
    if (reply.verdict() != Reply.Verdict.ACCEPTED) {
      if (reply.verdict() == Reply.Verdict.BLOCKED_BY_READ_LEASE) {
        world.events.record(SimEvent.VOTE_BLOCKED_BY_READ_LEASE);
      }
      return;
    }
    world.events.record(SimEvent.VOTED);
    Leadership before = sentVotes.putIfAbsent(candidate.epoch(), candidate);
    boolean begun = world.oracle.ledger(candidate) != null;
    if (before != null && !before.equals(candidate) && !begun) {
      throw new InvariantViolation(
          Invariant.ONE_VOTE_PER_EPOCH, this + " voted for " + candidate + " and " + before);
    }
  }

  /** Checks a reply to an append. */
  public void checkAppendReply(Append append, Reply reply) {
    checkReply(reply);
    long newest = sentVotes.keySet().stream().mapToLong(Long::longValue).max().orElse(0);
    if (reply.verdict() == Reply.Verdict.ACCEPTED && newest > append.leadership().epoch()) {
      throw new InvariantViolation(
          Invariant.OLDER_REFUSED,
          this + " voted in epoch " + newest + " and accepts an append of " + append.leadership());
    }
  }

  /** Checks that the disk has persisted everything that the reply reports. */
  public void checkReply(Reply reply) {
    if (disk == null || reply.leading() || reply.verdict() != Reply.Verdict.ACCEPTED) {
      return;
    }
    StateHead persisted = disk.shadow().head();
    long epochOfState = persisted.epochState().leadership().epoch();
    boolean notPersisted =
        persisted.votedFor().epoch() < reply.votedFor().epoch()
            || epochOfState < reply.leadership().epoch()
            || (persisted.epochState().leadership().equals(reply.leadership())
                && (persisted.appliedVersion() < reply.appliedVersion()
                    || !covers(persisted, Cores.versionsIn(reply))));
    if (notPersisted) {
      throw new InvariantViolation(
          Invariant.PERSISTED_FIRST, this + " replies " + reply + ", persisted is " + persisted);
    }
  }

  private static boolean covers(StateHead persisted, VersionRanges acknowledged) {
    for (int range = 0; range < acknowledged.size(); range++) {
      for (long v = acknowledged.first(range); v <= acknowledged.last(range); v++) {
        if (v > persisted.appliedVersion() && !contains(persisted.appliedAbove(), v)) {
          return false;
        }
      }
    }
    return true;
  }

  private static boolean contains(VersionRanges ranges, long version) {
    for (int range = 0; range < ranges.size(); range++) {
      if (ranges.first(range) <= version && version <= ranges.last(range)) {
        return true;
      }
    }
    return false;
  }

  /** Whether the complete write, or something newer, would survive a crash now. */
  public boolean coversAll(ClientWrite write) {
    for (ClientWrite each : write.batch) {
      if (!covers(each)) {
        return false;
      }
    }
    return true;
  }

  /** Whether this mutation, or something newer, would survive a crash now. */
  public boolean covers(ClientWrite write) {
    NodeState durable = durableState();
    Entry held = durable.store().newest(world.oracle.keys.get(write.key));
    if (held != null) {
      return write.isCoveredBy(held);
    }
    Leadership epochState = durable.epochState().leadership();
    boolean passed =
        epochState.epoch() > write.revision.epoch()
            || (epochState.epoch() == write.revision.epoch()
                && durable.head().appliedVersion() >= write.revision.version());
    return passed && world.oracle.mayBeAbsent(write);
  }

  /** Records the mutations of an incoming append that a newer entry supersedes. */
  public void observeSkipped(Append append) {
    if (!append.leadership().equals(state.epochState().leadership())) {
      return;
    }
    StateHead head = state.head();
    for (Mutation mutation : append.mutations()) {
      Entry held = state.store().newest(mutation.key());
      if (held != null
          && mutation.version() > head.appliedVersion()
          && !contains(head.appliedAbove(), mutation.version())
          && held.revision().compareTo(mutation.revision()) > 0) {
        world.events.record(SimEvent.SKIPPED_OLDER);
      }
    }
  }

  /** Checks that local reads are monotonic within an epoch. */
  public void readLocally(int key, @Nullable Entry entry) {
    Revision read = entry == null ? Revision.NONE : entry.revision();
    long epoch = state.epochState().leadership().epoch();
    Revision before = readLocally[key];
    if (before != null
        && readInEpoch[key] == epoch
        && read.compareTo(before) < 0
        && !(entry == null && world.oracle.hasDelete(key, before))) {
      throw new InvariantViolation(
          Invariant.NEWER_STAYS, this + " returned key" + key + " @" + before + ", then @" + read);
    }
    readLocally[key] = read;
    readInEpoch[key] = epoch;
  }

  @Override
  public String toString() {
    return "n" + node + " in incarnation " + ordinal;
  }
}
