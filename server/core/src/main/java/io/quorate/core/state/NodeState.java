package io.quorate.core.state;

import io.quorate.core.data.Disk;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Invariants;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.data.VersionSet;
import io.quorate.core.data.ZoneSettings;
import io.quorate.core.identity.StoredIdentity;
import io.quorate.core.message.Reply;
import io.quorate.core.store.HeapRegions;
import io.quorate.core.store.Store;
import io.quorate.core.store.UnconfirmedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * All data that a node holds, in every role. Every change that must survive a restart is made here,
 * and also written to the disk.
 */
public final class NodeState {

  /** The maximum number of tombstones that one call removes. Each takes some microseconds. */
  private static final int MAX_COLLECTED_PER_CALL = 2_000;

  private final Store store;

  private final StoredIdentity clusterIdentity = new StoredIdentity();
  private final QuorumEvidence quorumEvidence = new QuorumEvidence();
  private final RollbackGuard rollbackGuard = new RollbackGuard(this);
  private final History history;

  private final Capacity capacity;

  private final IncomingSnapshot incoming;

  /** Receives every change; {@link Disk#NONE} while the stored state is replayed into this one. */
  private Disk disk = Disk.NONE;

  /** Versions applied here, or skipped because something newer of the same key is held. */
  private final VersionSet applied = new VersionSet();

  private EpochState epochState = EpochState.NONE;

  /**
   * The latest vote. Invariant, unless {@link #discard} is under way: its epoch never decreases,
   * and is the entered epoch or a later one.
   */
  private Leadership votedFor = Leadership.NONE;

  /** The newest version seen. Invariant: a leader's next write has the version after it. */
  private long lastVersion;

  /**
   * In this epoch, tombstones at or below this version are gone. Never decreases within the epoch.
   */
  private long tombstoneFloor;

  /** In this epoch, tombstones at or below this version may be removed, a few at a time. */
  private long collectable;

  /**
   * Whether the node still has everything that it ever acknowledged. False during an in-place
   * snapshot install.
   */
  private boolean intact = true;

  /** Whether an abandoned snapshot has evicted entries since the node was last intact. */
  private boolean evicted;

  /** Not stored, because a restart replaces the data in memory. */
  private boolean diverged;

  private @Nullable Membership membership;

  /** An empty state without a limit on the store's size. */
  public NodeState(long historyBytes) {
    this(historyBytes, Long.MAX_VALUE, HeapRegions.NONE);
  }

  /**
   * An empty state, in a heap that has these regions.
   *
   * @param historyBytes the limit of the history, which serves followers and watches, and of a
   *     staged snapshot
   * @param storeBytes above this size the node refuses what its leader sends, so that memory does
   *     not run out
   */
  public NodeState(long historyBytes, long storeBytes, HeapRegions regions) {
    this.store = new Store(regions);
    this.capacity = new Capacity(this, storeBytes);
    this.history = new History(historyBytes);
    this.incoming = new IncomingSnapshot(this, historyBytes);
  }

  /** Restores the state from the disk. Call it before {@link #attach}. */
  public Replay replay() {
    return new StateReplay(this, null);
  }

  /**
   * As {@link #replay()}, but drops tombstones and expired receipts when they exceed these limits.
   */
  public Replay replay(LeaderLimits limits) {
    return new StateReplay(this, limits);
  }

  /** Journals every change to this disk from now on. The disk's state must have been replayed. */
  public void attach(Disk newDisk) {
    store.tombstoneList().sort();
    collectThrough(tombstoneFloor, Integer.MAX_VALUE);
    store.markDropped(epochState.leadership().epoch(), tombstoneFloor);
    disk = newDisk;
  }

  void load(StateHead head) {
    epochState = head.epochState();
    votedFor = head.votedFor();
    lastVersion = head.lastVersion();
    applied.addThrough(head.appliedVersion());
    VersionRanges above = head.appliedAbove();
    for (int range = 0; range < above.size(); range++) {
      for (long version = above.first(range); version <= above.last(range); version++) {
        applied.add(version);
      }
    }
    history.restart(epochState.leadership().epoch(), applied.through());
    history.advance(epochState.leadership().epoch(), applied.through());
    if (!epochState.isAbandoned()) {
      history.markGap(lastVersion);
    }
    tombstoneFloor = head.tombstoneFloor();
    intact = head.intact();
    membership = head.membership();
  }

  /**
   * The whole state except the entries of the store. A head cannot say that entries were evicted,
   * so it then claims no more than {@link #leaveEpoch} would.
   */
  public StateHead head() {
    VersionSet held = applied;
    if (evicted) {
      held = new VersionSet();
      held.add(applied.last());
    }
    return new StateHead(
        epochState,
        votedFor,
        lastVersion,
        held.through(),
        held.above(),
        tombstoneFloor,
        intact,
        membership);
  }

  /**
   * Stores the mutations of the next write that this node appends as the leader.
   *
   * @param required the write's quorum, in follower acknowledgements
   * @return what the store needs to confirm a batch; null for any other write
   */
  public @Nullable UnconfirmedBatch append(List<Mutation> write, int required) {
    Invariants.check(
        write.get(0).version() == lastVersion + 1, "a leader neither repeats nor skips a version");
    UnconfirmedBatch batch = null;
    if (Mutation.areBatch(write)) {
      batch = store.putUnconfirmed(write);
    } else {
      for (int i = 0; i < write.size(); i++) {
        store.putUnconfirmed(write.get(i));
      }
    }
    for (Mutation mutation : write) {
      recordSeen(mutation);
      applied.add(mutation.version());
      history.append(mutation, required);
    }
    appendToLog(write);
    return batch;
  }

  private void appendToLog(List<Mutation> write) {
    if (write.size() == 1) {
      disk.stored(write.get(0));
    } else {
      disk.storedBatch(write);
    }
  }

  /**
   * Applies one write of the leader atomically, except mutations for which something newer is held.
   */
  public void apply(List<Mutation> write) {
    if (write.size() == 1) {
      apply(write.get(0));
    } else if (!applied.contains(write.get(write.size() - 1).version())) {
      List<Mutation> newer = Mutation.areBatch(write) ? store.applyBatch(write) : applyList(write);
      newer.forEach(incoming::applied);
      for (Mutation mutation : write) {
        recordSeen(mutation);
        applied.add(mutation.version());
      }
      history.applied(write, epochState.leadership().epoch(), applied.through());
      disk.storedBatch(write);
      incoming.endIfObsolete();
    }
  }

  private List<Mutation> applyList(List<Mutation> items) {
    List<Mutation> newer = new ArrayList<>(items.size());
    for (Mutation item : items) {
      if (store.apply(item)) {
        newer.add(item);
      }
    }
    return newer;
  }

  /** Applies complete writes, one after the other. */
  public void applyAll(List<Mutation> mutations, Consumer<List<Mutation>> beforeEach) {
    for (int begin = 0; begin < mutations.size(); ) {
      int end = begin + 1 + mutations.get(begin).attributes().mutationsAfter();
      List<Mutation> write = mutations.subList(begin, end);
      beforeEach.accept(write);
      apply(write);
      begin = end;
    }
  }

  /** Applies a mutation of the leader, or skips it if something newer is held. */
  public void apply(Mutation mutation) {
    if (applied.contains(mutation.version())) {
      return;
    }
    boolean newer = store.apply(mutation);
    if (newer) {
      incoming.applied(mutation);
    }
    recordSeen(mutation);
    if (newer || mutation.attributes().receipt() != null) {
      disk.stored(mutation);
    } else {
      disk.skipped(mutation.version());
    }
    applied.add(mutation.version());
    history.applied(List.of(mutation), epochState.leadership().epoch(), applied.through());
    incoming.endIfObsolete();
  }

  /** Records a mutation's version and receipt, whether or not the mutation was stored. */
  private void recordSeen(Mutation mutation) {
    advanceLastVersion(mutation.version());
    store.addReceipt(mutation);
  }

  void advanceLastVersion(long version) {
    lastVersion = Math.max(lastVersion, version);
  }

  /** Replays what {@link #apply} did when it skipped a mutation. */
  void skip(long version) {
    advanceLastVersion(version);
    applied.add(version);
    history.markGap(version);
    history.advance(epochState.leadership().epoch(), applied.through());
    disk.skipped(version);
    incoming.endIfObsolete();
  }

  /**
   * Votes for the leadership: refuses every lower epoch from now on, and abandons a snapshot from
   * an earlier leadership.
   */
  public void voteFor(Leadership leadership) {
    Invariants.check(leadership.epoch() >= votedFor.epoch(), "a vote never goes back");
    recordVote(leadership);
  }

  /** As {@link #voteFor}, but unchecked: for a vote read from the disk, and for a discard. */
  void recordVote(Leadership leadership) {
    if (!leadership.equals(votedFor)) {
      incoming.abandon();
      if (!intact) {
        leaveEpoch();
      }
    }
    votedFor = leadership;
    disk.voted(leadership);
  }

  /**
   * Leaves an epoch whose state is incomplete. The lost data is still missing, and the remains of
   * an abandoned snapshot are not the state of any epoch. So the next snapshot replaces everything,
   * even if it is of the same epoch.
   *
   * <p>The node still holds each applied write or a newer one of its key, which a forced promotion
   * may need. After an eviction, it only knows the newest version that it may hold.
   */
  private void leaveEpoch() {
    epochState = epochState.abandoned();
    if (evicted) {
      long last = applied.last();
      applied.clear();
      applied.add(last);
    }
    collectable = 0;
    history.dropAllAhead();
    history.restart(epochState.leadership().epoch(), 0);
  }

  /** Enters an epoch whose state through its base is held now. Abandons an arriving snapshot. */
  public void enterEpoch(EpochState entered) {
    incoming.abandon();
    incoming.markGapAfter(applied.through());
    if (epochState.isAbandoned()) {
      history.restart(entered.leadership().epoch(), entered.startVersion());
    }
    if (!intact) {
      // A forced promotion can start from a part of a snapshot, which may have receipts without
      // their writes. A retry would get 200 for those, and no heartbeat would expire them.
      store.receipts().forgetAbove(entered.startVersion());
    }
    enterAt(entered, entered.startVersion());
    setIntact(true);
    history.advance(entered.leadership().epoch(), applied.through());
    disk.entered(entered);
  }

  /** Enters an epoch. The state through this version is that of its leader. */
  void enterAt(EpochState entered, long version) {
    if (!entered.leadership().equals(epochState.leadership())) {
      applied.clear();
      collectable = 0;
      lastVersion = version;
      history.forgetGapAfter(version);
    }
    // Every node in this epoch has the deletes of earlier ones.
    store.markDropped(entered.leadership().epoch(), 0);
    epochState = entered;
    applied.addThrough(version);
    advanceLastVersion(version);
    if (Revision.newer(entered.leadership().epoch(), 0, votedFor.epoch(), 0)) {
      votedFor = entered.leadership();
    }
  }

  /**
   * Drops all data and votes, as if the node had started empty, by installing an empty snapshot.
   */
  public void discard() {
    recordVote(Leadership.NONE);
    incoming.begin(new SnapshotHead(Leadership.NONE, 1, 0, 0, 0, EpochState.NONE));
    incoming.complete();
  }

  /** Empties the store. */
  void clear() {
    store.clear();
    lastVersion = 0;
  }

  void setIntact(boolean isComplete) {
    intact = isComplete;
    evicted &= !isComplete;
  }

  void markEvicted() {
    evicted = true;
  }

  /** Whether the history has each write above this version of which this node holds anything. */
  public boolean holdsEveryWriteAfter(long version) {
    return intact
        && history.holdsAllAppliedAfter(version)
        && !incoming.hasReceivedAfter(Math.max(version, applied.through()));
  }

  /**
   * Records that tombstones at or below the floor may be missing.
   *
   * @param entering whether the previous floor belongs to another leadership
   */
  void markTombstonesMissing(long floor, boolean entering) {
    tombstoneFloor = entering ? floor : Math.max(tombstoneFloor, floor);
    collectable = tombstoneFloor;
  }

  /**
   * Allows the next calls of {@link #collectTombstones} to remove tombstones at or below the floor.
   */
  public void allowCollection(long floor) {
    collectable = Math.max(collectable, floor);
  }

  /** Withdraws {@link #allowCollection}, because another state replaces this one. */
  void stopCollection() {
    collectable = 0;
  }

  /** Removes a bounded number of collectable tombstones, so that the event loop does not stall. */
  public void collectTombstones() {
    if (collectThrough(collectable, MAX_COLLECTED_PER_CALL) && collectable > tombstoneFloor) {
      recordTombstoneFloor(collectable);
    }
  }

  /**
   * During replay, removes all collectable tombstones, provided that writes are applied in order.
   */
  void dropTombstones() {
    if (intact && !incoming.isInProgress()) {
      store.tombstoneList().sort();
      if (collectThrough(applied.through(), Integer.MAX_VALUE)) {
        tombstoneFloor = Math.max(tombstoneFloor, applied.through());
      }
    }
  }

  private boolean collectThrough(long floor, int max) {
    return store.tombstoneList().collectThrough(floor, epochState.leadership().epoch(), max, store)
        > 0;
  }

  void recordTombstoneFloor(long floor) {
    tombstoneFloor = Math.max(tombstoneFloor, floor);
    disk.tombstonesCollected(floor);
  }

  public ZoneSettings zoneSettings() {
    return membership == null ? ZoneSettings.NONE : membership.zoning().settings();
  }

  public void storeMembership(Membership members) {
    if (!members.equals(membership)) {
      membership = members;
      disk.membership(members);
    }
  }

  /**
   * The version through which another node holds exactly what this one holds, so that it needs only
   * newer writes; 0 if it needs everything. Too low a result only costs a larger snapshot. Too high
   * a result leaves the replicas different for good, because a snapshot of the newer writes removes
   * nothing.
   *
   * @param merged whether all of the other node's data was merged into this state when the
   *     leadership began
   */
  public long commonVersion(Reply other, boolean merged) {
    long through = other.appliedVersion();
    // An interrupted install leaves a state that is no prefix of any epoch. And if tombstones above
    // the other node's version are gone, that node would keep the keys that they deleted.
    if (!other.intact() || other.isUninitialised() || tombstoneFloor > through) {
      return 0;
    }
    // One leader gives each version to one write, so equal versions mean equal writes.
    if (other.leadership().equals(epochState.leadership())) {
      return through;
    }
    // The other node has writes of an earlier epoch beyond a gap. Unless the election pulled them,
    // it may be their only holder, and would go on serving writes that the cluster has dropped.
    if (!merged && other.lastVersion() > through) {
      return 0;
    }
    // The same holds for writes that a deposed leader sent after the version that this state has
    // inherited from it, and for all writes of a leadership that is not a known ancestor.
    for (EpochState.Ancestor ancestor : epochState.ancestors()) {
      if (ancestor.leadership().equals(other.leadership())) {
        return through <= ancestor.through() ? through : 0;
      }
    }
    return 0;
  }

  /** Whether this state descends from the leadership, as far as its ancestors are remembered. */
  public boolean descendsFrom(Leadership leadership) {
    return epochState.isOf(leadership)
        || epochState.ancestors().stream()
            .anyMatch(
                ancestor ->
                    ancestor.leadership().epoch() == leadership.epoch()
                        && (leadership.isAbandoned() || ancestor.leadership().equals(leadership)));
  }

  /** The store, which any thread may read. */
  public Store store() {
    return store;
  }

  /** The identity of the cluster that the data belongs to, which is stored beside the log. */
  public StoredIdentity clusterIdentity() {
    return clusterIdentity;
  }

  public QuorumEvidence quorumEvidence() {
    return quorumEvidence;
  }

  public RollbackGuard rollbackGuard() {
    return rollbackGuard;
  }

  public Disk disk() {
    return disk;
  }

  /** Checks that what the leader sends fits. */
  public Capacity capacity() {
    return capacity;
  }

  public IncomingSnapshot incoming() {
    return incoming;
  }

  public VersionSet applied() {
    return applied;
  }

  public History history() {
    return history;
  }

  public EpochState epochState() {
    return epochState;
  }

  /** The latest vote. The node refuses every lower epoch. */
  public Leadership votedFor() {
    return votedFor;
  }

  public long lastVersion() {
    return lastVersion;
  }

  public long tombstoneFloor() {
    return tombstoneFloor;
  }

  /** All versions through this one are applied. */
  public long appliedVersion() {
    return applied.through();
  }

  /** Whether this node has applied all versions through the revision, or entered a later epoch. */
  public boolean has(Revision revision) {
    long epoch = epochState.leadership().epoch();
    return revision.epoch() < epoch
        || (revision.epoch() == epoch && revision.version() <= applied.through());
  }

  /** Whether this node still has everything that it ever acknowledged. */
  public boolean isIntact() {
    return intact;
  }

  /** Whether a comparison has found that this node's data differs from that of a majority. */
  public boolean isDiverged() {
    return diverged;
  }

  public void setDiverged(boolean differs) {
    diverged = differs;
  }

  public @Nullable Membership membership() {
    return membership;
  }

  /** Whether this node has never entered an epoch. */
  public boolean isUninitialised() {
    return epochState.leadership().equals(Leadership.NONE);
  }

  public boolean isEmpty() {
    return lastVersion == 0;
  }

  /** The newest quorum policy that this node has stored. */
  public QuorumPolicy policy() {
    return membership == null ? QuorumPolicy.NONE : membership.policy();
  }
}
