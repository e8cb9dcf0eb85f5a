package io.quorate.core.state;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.SnapshotChunk;
import io.quorate.core.data.SnapshotHead;
import org.jspecify.annotations.Nullable;

/** Receives the snapshots that other nodes send to this one, one at a time. */
public final class IncomingSnapshot {

  private final NodeState state;

  /** Most bytes of a snapshot that are staged. A larger one is installed in place. */
  private final long stagedBytesLimit;

  /** The snapshot that is arriving. */
  private @Nullable SnapshotInstall install;

  /** Whether the arriving snapshot shows every write after the history's last. */
  private boolean seesEveryWrite;

  /**
   * Newest version that any snapshot of this epoch showed. This node already holds those writes
   * above its applied version, but its history gets them only with the leader's appends.
   */
  private long shownThrough;

  IncomingSnapshot(NodeState state, long stagedBytesLimit) {
    this.state = state;
    this.stagedBytesLimit = stagedBytesLimit;
  }

  /** Begins a new snapshot, and abandons one that is still arriving. */
  public void begin(SnapshotHead head) {
    boolean entering = !head.leadership().equals(state.epochState().leadership());
    abandon();
    var over =
        new SnapshotInstall.Over(state.isComplete(), state.isUninitialised(), state.isEmpty());
    var arriving = new SnapshotInstall(head, state.store(), entering, over);
    installs(arriving);
    if (arriving.isInPlace()) {
      state.setComplete(false);
    }
    seesEveryWrite = head.everyWrite() && head.since() == state.applied().through();
    state.disk().installBegun(head);
  }

  /**
   * Abandons the arriving snapshot. If it was installed in place, its entries stay in the store,
   * unless the store holds nothing else: then it is emptied.
   */
  void abandon() {
    SnapshotInstall left = install;
    if (left != null && left.replacesAll() && left.over().empty()) {
      state.clear();
      state.setComplete(left.over().complete());
    }
    state.history().cutAfter(state.applied().through());
    installs(null);
  }

  /** While a snapshot is installed in place, clients must not read the store. */
  private void installs(@Nullable SnapshotInstall arriving) {
    install = arriving;
    state.store().becomesPartial(arriving != null && arriving.isInPlace());
  }

  /** Takes a chunk of the snapshot that is arriving; the last chunk completes it. */
  public void take(SnapshotChunk chunk) {
    chunk.mutations().forEach(this::show);
    takeChunk(chunk.number());
    if (chunk.last()) {
      complete();
    }
  }

  /** Takes one mutation of the arriving snapshot. */
  public void show(Mutation mutation) {
    takeShown(mutation);
    state.disk().shown(mutation);
    SnapshotInstall arriving = arriving();
    if (!arriving.isInPlace() && arriving.stagedBytes() > stagedBytesLimit) {
      goInPlace();
    }
  }

  /** As {@link #show}, but does not check whether there is too much to stage. */
  void takeShown(Mutation mutation) {
    SnapshotInstall arriving = arriving();
    if (arriving.isInPlace()) {
      arriving.put(mutation, state.store());
      state.seenThrough(arriving.newestShown());
    } else {
      arriving.stage(mutation);
    }
    if (seesEveryWrite) {
      state.history().append(mutation, 0);
    }
  }

  /** The arriving snapshot is too large to stage, so it is installed in place from now on. */
  void goInPlace() {
    SnapshotInstall arriving = arriving();
    arriving.goInPlace();
    installs(arriving);
    state.setComplete(false);
    arriving.putStaged(state.store());
    state.seenThrough(arriving.newestShown());
    state.disk().wentInPlace();
  }

  private SnapshotInstall arriving() {
    SnapshotInstall arriving = install;
    if (arriving == null) {
      throw new IllegalStateException("no snapshot is arriving");
    }
    return arriving;
  }

  /** All mutations of the chunk with this number were taken. */
  public void takeChunk(int number) {
    SnapshotInstall arriving = install;
    if (arriving != null) {
      arriving.taken(number);
    }
    state.disk().chunkTaken(number);
  }

  /**
   * The snapshot is complete: keys that it did not show are dropped, and its epoch is entered.
   *
   * <p>A candidate also takes snapshots from nodes that do not lead. Such a snapshot does not
   * restore what this node has lost, because it need not hold all confirmed writes. A leader goes
   * on collecting tombstones while its snapshot is read, so any tombstone through its version may
   * be missing.
   */
  public void complete() {
    SnapshotInstall arriving = arriving();
    SnapshotHead head = arriving.head();
    state.store().becomesPartial(head.isFull() || arriving.isInPlace());
    arriving.putStaged(state.store());
    arriving.dropUnseen(state.store());
    if (arriving.replacesAll()) {
      state.store().receipts().retain(arriving.receiptsShown());
    }
    installs(null);
    EpochState led = head.epochState();
    EpochState before = state.epochState();
    boolean entering = !led.leadership().equals(before.leadership());
    boolean own = before.own() && before.isOf(led.leadership());
    boolean ofLeader = head.leadership().equals(state.votedFor());
    state.enterAt(
        new EpochState(led.leadership(), led.base(), own, led.unclean(), led.ancestors()),
        head.version());
    state.setComplete(ofLeader || arriving.isOverComplete());
    noteInHistory(arriving, entering, ofLeader);
    shownThrough = Math.max(entering ? 0 : shownThrough, arriving.newestShown());
    state.seenThrough(arriving.newestShown());
    if (head.isFull()) {
      state.lacksTombstones(ofLeader ? head.version() : head.tombstoneFloor(), entering);
    }
    state.disk().installed();
  }

  /**
   * The history has no gap if the snapshot showed every write, or if there was no write since what
   * this node held. A node other than the leader need not have shown every write above its version.
   */
  private void noteInHistory(SnapshotInstall shown, boolean entering, boolean ofLeader) {
    SnapshotHead head = shown.head();
    History history = state.history();
    long epoch = state.epochState().leadership().epoch();
    if (entering) {
      history.dropAllAhead();
    }
    if (head.isFull() || (!seesEveryWrite && shown.newestShown() > 0)) {
      if (entering) {
        history.restart(epoch, head.version());
      }
      history.lose(ofLeader ? head.version() : Math.max(head.version(), shown.newestShown()));
    }
    seesEveryWrite = false;
    history.advance(epoch, state.applied().through());
  }

  /**
   * Called after the leader's appends were applied: ends a snapshot of the same leader that has
   * nothing newer to show.
   */
  void endIfLate() {
    SnapshotInstall late = install;
    if (late != null
        && late.head().leadership().equals(state.epochState().leadership())
        && late.isLate(state.applied().through())) {
      state.setComplete(true);
      installs(null);
    }
  }

  /** A mutation was applied while the snapshot arrives. */
  void applied(Mutation mutation) {
    if (install != null) {
      install.applied(mutation);
    }
  }

  /** Writes that the snapshot showed above this version are held, but are not in the history. */
  void loseShownAfter(long version) {
    if (shownThrough > version) {
      state.history().lose(shownThrough);
    }
  }

  /** Whether a snapshot is arriving. */
  public boolean isArriving() {
    return install != null;
  }

  /** The snapshot that is arriving, or null. */
  public @Nullable SnapshotInstall install() {
    return install;
  }

  /**
   * Whether a write with this version comes too late and must not be applied: the arriving snapshot
   * covers it, and has already dropped keys that such writes alone would not restore.
   */
  public boolean shows(long version) {
    SnapshotInstall arriving = install;
    return arriving != null && arriving.hasDropped() && version <= arriving.head().version();
  }
}
