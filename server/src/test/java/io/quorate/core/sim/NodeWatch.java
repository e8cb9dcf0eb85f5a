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
 * Watches one incarnation of a node from beginning to end: its store, what it says it has applied,
 * and what its disk has persisted.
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
  private TogetherWatch together;

  /** Watches what it would hold if it crashed now. */
  private final @Nullable TogetherWatch persistedTogether;

  /** How much the disk had persisted when {@link #persistedTogether} last checked. */
  private long persistedChecked;

  /** The leadership granted in its replies, for each epoch. */
  private final Map<Long, Leadership> answeredGrants = new HashMap<>();

  private Leadership granted = Leadership.NONE;

  /** Per leadership granted: whether it then held all that it had ever acknowledged. */
  private final Map<Leadership, Boolean> countedGrants = new HashMap<>();

  /** Per key: what was read here, and in which epoch. */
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
    this.together = new TogetherWatch(world, state, toString());
    this.persistedTogether =
        disk == null ? null : new TogetherWatch(world, disk.shadow(), this + ", persisted,");
  }

  /** Another process starts with this incarnation's data. */
  void begin(NodeState recovered) {
    state = recovered;
    changes = new StateChanges(recovered, world.oracle.keys);
    store = new StoreWatch(world, recovered, toString());
    together = new TogetherWatch(world, recovered, toString());
    granted = recovered.votedFor();
    if (disk != null) {
      checkRecovered(disk.shadow(), recovered);
    }
  }

  private void checkRecovered(NodeState persisted, NodeState recovered) {
    StateHead kept = persisted.head();
    StateHead found = recovered.head();
    if (!kept.epochState().equals(found.epochState())
        || !kept.votedFor().equals(found.votedFor())
        || kept.appliedVersion() != found.appliedVersion()
        || !kept.appliedAbove().equals(found.appliedAbove())
        || kept.complete() != found.complete()) {
      throw new PromiseBroken(Promise.RECOVERY, this + " recovered " + found + " of " + kept);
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
            this + " recovered " + key + ": " + tokenOf(has) + " of " + tokenOf(had));
      }
    }
  }

  private static boolean isSame(Entry had, Entry has) {
    return had.revision().equals(has.revision()) && had.expiresAtMillis() == has.expiresAtMillis();
  }

  private static @Nullable Revision tokenOf(@Nullable Entry entry) {
    return entry == null ? null : entry.revision();
  }

  /** What it would hold after a crash now; without a disk, what it holds in memory. */
  NodeState kept() {
    return disk == null ? state : disk.shadow();
  }

  /** To be called after each step of the node. */
  void check() {
    Leadership now = state.votedFor();
    if (!now.equals(granted)) {
      granted = now;
      boolean own = state.epochState().leadership().equals(now);
      if (!own) {
        countedGrants.put(now, !state.isUninitialised() && state.isComplete());
      }
    }
    if (changes.poll()) {
      store.check();
      together.check();
    }
    if (persistedTogether != null && disk != null && disk.persisted() != persistedChecked) {
      persistedChecked = disk.persisted();
      persistedTogether.check();
    }
  }

  /** Whether it granted this leadership while it held all that it had ever acknowledged. */
  boolean countsFor(Leadership leadership) {
    return countedGrants.getOrDefault(leadership, false);
  }

  boolean hasAnswered(Leadership leadership) {
    return leadership.equals(answeredGrants.get(leadership.epoch()));
  }

  /**
   * It replies to a grant request. A leadership that has already begun no longer needs the grant.
   */
  void answersGrant(Leadership candidate, Reply reply) {
    if (reply.verdict() != Reply.Verdict.ACCEPTED) {
      if (reply.verdict() == Reply.Verdict.LEASED) {
        world.tally.note(Happening.GRANT_LEASED);
      }
      return;
    }
    world.tally.note(Happening.GRANTED);
    Leadership before = answeredGrants.putIfAbsent(candidate.epoch(), candidate);
    boolean begun = world.oracle.ledger(candidate) != null;
    if (before != null && !before.equals(candidate) && !begun) {
      throw new PromiseBroken(
          Promise.GRANTED_ONCE, this + " granted " + candidate + " and " + before);
    }
  }

  /** It replies to an append. */
  void answersAppend(Append append, Reply reply) {
    answers(reply);
    long newest = answeredGrants.keySet().stream().mapToLong(Long::longValue).max().orElse(0);
    if (reply.verdict() == Reply.Verdict.ACCEPTED && newest > append.leadership().epoch()) {
      throw new PromiseBroken(
          Promise.OLDER_REFUSED, this + " granted " + newest + " and takes " + append.leadership());
    }
  }

  /** It replies: its disk must have persisted what the reply says. */
  void answers(Reply reply) {
    if (disk == null || reply.leading() || reply.verdict() != Reply.Verdict.ACCEPTED) {
      return;
    }
    StateHead persisted = disk.shadow().head();
    long epochOfState = persisted.epochState().leadership().epoch();
    boolean less =
        persisted.votedFor().epoch() < reply.votedFor().epoch()
            || epochOfState < reply.leadership().epoch()
            || (persisted.epochState().leadership().equals(reply.leadership())
                && (persisted.appliedVersion() < reply.appliedVersion()
                    || !covers(persisted, reply.acknowledged())));
    if (less) {
      throw new PromiseBroken(
          Promise.PERSISTED_FIRST, this + " answers " + reply + ", persisted is " + persisted);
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

  /** Whether it would still hold the complete write, or something newer, if it crashed now. */
  boolean coversAll(ClientWrite write) {
    for (ClientWrite each : write.together) {
      if (!covers(each)) {
        return false;
      }
    }
    return true;
  }

  /** Whether it would still hold this mutation, or something newer, if it crashed now. */
  boolean covers(ClientWrite write) {
    NodeState kept = kept();
    Entry held = kept.store().newest(world.oracle.keys.get(write.key));
    if (held != null) {
      return write.isIn(held);
    }
    Leadership epochState = kept.epochState().leadership();
    boolean passed =
        epochState.epoch() > write.token.epoch()
            || (epochState.epoch() == write.token.epoch()
                && kept.head().appliedVersion() >= write.token.version());
    return passed && world.oracle.mayBeAbsent(write);
  }

  /** An append is about to be applied. */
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

  /** A client reads here: within an epoch, it never sees anything older than before. */
  void readLocally(int key, @Nullable Entry entry) {
    Revision read = entry == null ? Revision.NONE : entry.revision();
    long epoch = state.epochState().leadership().epoch();
    Revision before = readLocally[key];
    if (before != null
        && readInEpoch[key] == epoch
        && read.compareTo(before) < 0
        && !(entry == null && world.oracle.hasDelete(key, before))) {
      throw new PromiseBroken(
          Promise.NEWER_STAYS, this + " showed key" + key + " @" + before + ", then @" + read);
    }
    readLocally[key] = read;
    readInEpoch[key] = epoch;
  }

  @Override
  public String toString() {
    return "n" + node + " in incarnation " + ordinal;
  }
}
