package io.quorate.core.sim;

import io.quorate.core.data.Append;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Reply;
import io.quorate.core.data.Revision;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.StateHead;
import io.quorate.core.store.Entry;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Monitors one incarnation of a node: its store, the versions that it reports as applied, and what
 * its disk has persisted.
 */
final class NodeWatch {

  final int node;

  /** Grows with each incarnation of this node. */
  final int ordinal;

  private final SimWorld world;
  private final @Nullable SimDisk disk;

  /** The state of the running process, or of the last one. */
  private NodeState state = new NodeState(0);

  private StateChanges changes;
  private StoreWatch store;
  private TogetherWatch atomicity;

  /** Checks the state that would survive a crash now. */
  private final @Nullable TogetherWatch persistedAtomicity;

  /** How much the disk had persisted when {@link #persistedAtomicity} last checked. */
  private long persistedChecked;

  /** Per epoch: the candidate that received this incarnation's vote reply. */
  private final Map<Long, Leadership> sentVotes = new HashMap<>();

  private Leadership votedFor = Leadership.NONE;

  /** Per vote: whether the node still held everything that it had ever acknowledged. */
  private final Map<Leadership, Boolean> completeAtVote = new HashMap<>();

  /** Per key: the last local read, and its epoch. */
  private final Revision[] readLocally;

  private final long[] readInEpoch;

  NodeWatch(SimWorld world, int node, int ordinal, @Nullable SimDisk disk) {
    this.world = world;
    this.node = node;
    this.ordinal = ordinal;
    this.disk = disk;
    int keys = world.plan.keys();
    this.readLocally = new Revision[keys];
    this.readInEpoch = new long[keys];
    this.changes = new StateChanges(state, world.oracle.keys);
    this.store = new StoreWatch(world, state, toString());
    this.atomicity = new TogetherWatch(world, state, toString());
    this.persistedAtomicity =
        disk == null ? null : new TogetherWatch(world, disk.shadow(), this + ", persisted,");
  }

  /** Starts monitoring a new process that has recovered this incarnation's data. */
  void begin(NodeState recovered) {
    state = recovered;
    changes = new StateChanges(recovered, world.oracle.keys);
    store = new StoreWatch(world, recovered, toString());
    atomicity = new TogetherWatch(world, recovered, toString());
    votedFor = recovered.votedFor();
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
        || durable.complete() != found.complete()) {
      throw new PromiseBroken(Promise.RECOVERY, this + " recovered " + found + " of " + durable);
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
        throw new PromiseBroken(
            Promise.RECOVERY,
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
  NodeState kept() {
    return disk == null ? state : disk.shadow();
  }

  /** Runs after each step of the node. */
  void check() {
    Leadership now = state.votedFor();
    if (!now.equals(votedFor)) {
      votedFor = now;
      boolean own = state.epochState().leadership().equals(now);
      if (!own) {
        completeAtVote.put(now, !state.isUninitialised() && state.isComplete());
      }
    }
    if (changes.poll()) {
      store.check();
      atomicity.check();
    }
    if (persistedAtomicity != null && disk != null && disk.persisted() != persistedChecked) {
      persistedChecked = disk.persisted();
      persistedAtomicity.check();
    }
  }

  /**
   * Whether the node voted for this leadership while it held everything it had ever acknowledged.
   */
  boolean countsFor(Leadership leadership) {
    return completeAtVote.getOrDefault(leadership, false);
  }

  boolean hasAnswered(Leadership leadership) {
    return leadership.equals(sentVotes.get(leadership.epoch()));
  }

  /**
   * Checks a reply to a vote request. A second vote in an epoch is allowed only for a leadership
   * that has already begun.
   */
  void answersGrant(Leadership candidate, Reply reply) {
    if (reply.verdict() != Reply.Verdict.ACCEPTED) {
      if (reply.verdict() == Reply.Verdict.LEASED) {
        world.tally.note(Happening.GRANT_LEASED);
      }
      return;
    }
    world.tally.note(Happening.GRANTED);
    Leadership before = sentVotes.putIfAbsent(candidate.epoch(), candidate);
    boolean begun = world.oracle.ledger(candidate) != null;
    if (before != null && !before.equals(candidate) && !begun) {
      throw new PromiseBroken(
          Promise.GRANTED_ONCE, this + " voted for " + candidate + " and " + before);
    }
  }

  /** Checks a reply to an append. */
  void answersAppend(Append append, Reply reply) {
    answers(reply);
    long newest = sentVotes.keySet().stream().mapToLong(Long::longValue).max().orElse(0);
    if (reply.verdict() == Reply.Verdict.ACCEPTED && newest > append.leadership().epoch()) {
      throw new PromiseBroken(
          Promise.OLDER_REFUSED, this + " voted in epoch " + newest + " and accepts an append of " + append.leadership());
    }
  }

  /** Checks that the disk has persisted everything that the reply reports. */
  void answers(Reply reply) {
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
                    || !covers(persisted, reply.acknowledged())));
    if (notPersisted) {
      throw new PromiseBroken(
          Promise.PERSISTED_FIRST, this + " replies " + reply + ", persisted is " + persisted);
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
  boolean coversAll(ClientWrite write) {
    for (ClientWrite each : write.together) {
      if (!covers(each)) {
        return false;
      }
    }
    return true;
  }

  /** Whether this mutation, or something newer, would survive a crash now. */
  boolean covers(ClientWrite write) {
    NodeState durable = kept();
    Entry held = durable.store().newest(world.oracle.keys.get(write.key));
    if (held != null) {
      return write.isIn(held);
    }
    Leadership epochState = durable.epochState().leadership();
    boolean passed =
        epochState.epoch() > write.token.epoch()
            || (epochState.epoch() == write.token.epoch()
                && durable.head().appliedVersion() >= write.token.version());
    return passed && world.oracle.mayBeAbsent(write);
  }

  /** Records the mutations of an incoming append that a newer entry supersedes. */
  void noteSkipped(Append append) {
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
        world.tally.note(Happening.SKIPPED_OLDER);
      }
    }
  }

  /** Checks that local reads are monotonic within an epoch. */
  void readLocally(int key, @Nullable Entry entry) {
    Revision read = entry == null ? Revision.NONE : entry.revision();
    long epoch = state.epochState().leadership().epoch();
    Revision before = readLocally[key];
    if (before != null
        && readInEpoch[key] == epoch
        && read.compareTo(before) < 0
        && !(entry == null && world.oracle.hasDelete(key, before))) {
      throw new PromiseBroken(
          Promise.NEWER_STAYS, this + " returned key" + key + " @" + before + ", then @" + read);
    }
    readLocally[key] = read;
    readInEpoch[key] = epoch;
  }

  @Override
  public String toString() {
    return "n" + node + " in incarnation " + ordinal;
  }
}
