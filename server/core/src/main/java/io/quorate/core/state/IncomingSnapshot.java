package io.quorate.core.state;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.message.SnapshotChunk;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Receives the snapshots that other nodes send to this one, one at a time. */
public final class IncomingSnapshot {

  private final NodeState state;

  /** The maximum bytes of a snapshot to stage. A larger snapshot is installed in place. */
  private final long stagedBytesLimit;

  /** The same for the heap that the staged mutations take. */
  private long heapLimitBytes = Long.MAX_VALUE;

  /** The snapshot that is arriving. */
  private @Nullable SnapshotInstall install;

  /** Whether the incoming snapshot contains every write after the history's last. */
  private boolean containsEveryWrite;

  /**
   * The newest version in any snapshot of this epoch. This node already holds those writes above
   * its applied version, but its history gets them only with the leader's appends.
   */
  private long receivedThrough;

  /** The same, without the latest snapshot. */
  private long receivedEarlier;

  /** Whether a snapshot was abandoned, and none has been completed since. */
  private boolean interrupted;

  private Runnable beginListener = () -> {};

  IncomingSnapshot(NodeState state, long stagedBytesLimit) {
    this.state = state;
    this.stagedBytesLimit = stagedBytesLimit;
  }

  /**
   * The listener runs just before each snapshot begins, when no other is in progress. If one
   * attempt follows another, that is the only moment at which a checkpoint can begin.
   */
  public void setBeginListener(Runnable listener) {
    beginListener = listener;
  }

  /** Begins a new snapshot, and abandons one that is still arriving. */
  public void begin(SnapshotHead head) {
    boolean entering = !head.leadership().equals(state.epochState().leadership());
    boolean continuesEviction = head.attempt() == 0 && install != null && install.hasEvicted();
    abandon();
    beginListener.run();
    var prior =
        new SnapshotInstall.PriorState(state.isIntact(), state.isUninitialised(), state.isEmpty());
    var arriving = new SnapshotInstall(head, state.store(), entering, prior);
    if (continuesEviction) {
      arriving.markEvicted(); // or late appends could make the node count as complete
    }
    setInstall(arriving);
    if (arriving.isInPlace()) {
      state.setIntact(false);
    }
    if (arriving.replacesAll() && !head.leadership().equals(state.votedFor())) {
      // A candidate takes over the tombstone floor of its voter. If it collected the voter's
      // tombstones by its own floor meanwhile, its incremental snapshots would lack those deletes.
      state.stopCollection();
    }
    // The leader repeats a snapshot whose last reply was lost, which begins before the applied
    // version.
    long through = state.applied().through();
    containsEveryWrite =
        head.everyWrite() && (entering ? head.since() == through : head.since() <= through);
    state.disk().installStarted(head);
  }

  /**
   * Abandons the arriving snapshot. If it was installed in place, its entries stay in the store,
   * unless the store holds nothing else: then it is emptied.
   */
  public void abandon() {
    SnapshotInstall abandoned = install;
    interrupted |= abandoned != null;
    if (abandoned != null && abandoned.hasEvicted()) {
      state.markEvicted();
    }
    if (abandoned != null && abandoned.replacesAll() && abandoned.priorState().empty()) {
      state.clear();
      state.setIntact(abandoned.priorState().intact());
    }
    state.history().truncateAfter(state.applied().through());
    setInstall(null);
  }

  /** Sets the current install. During an in-place install, clients must not read the store. */
  private void setInstall(@Nullable SnapshotInstall arriving) {
    install = arriving;
    state.store().setPartial(arriving != null && arriving.isInPlace());
  }

  /** Receives a chunk of the incoming snapshot. The last chunk completes the install. */
  public void receive(SnapshotChunk chunk) {
    chunk.mutations().forEach(this::receiveMutation);
    endChunk(chunk.number());
    if (chunk.last()) {
      complete();
    }
  }

  /**
   * Receives and journals one mutation, and switches to an in-place install if too much is staged.
   */
  public void receiveMutation(Mutation mutation) {
    addMutation(mutation);
    state.disk().snapshotMutation(mutation);
    SnapshotInstall arriving = arriving();
    if (!arriving.isInPlace()
        && (arriving.stagedBytes() > stagedBytesLimit
            || arriving.stagedHeapBytes() > heapLimitBytes)) {
      switchToInPlace();
    }
  }

  /** From now on, a snapshot is also installed in place if staging it takes more heap than this. */
  public void setHeapLimit(long bytes) {
    heapLimitBytes = bytes;
  }

  /** The heap of the staged mutations. */
  public long stagedHeapBytes() {
    SnapshotInstall arriving = install;
    return arriving == null || arriving.isInPlace() ? 0 : arriving.stagedHeapBytes();
  }

  /** Stages or stores one mutation, without journaling it or checking the staging limit. */
  void addMutation(Mutation mutation) {
    SnapshotInstall arriving = arriving();
    if (arriving.isInPlace()) {
      arriving.put(mutation, state.store());
      state.advanceLastVersion(arriving.newestReceived());
    } else {
      arriving.stage(mutation);
    }
    if (containsEveryWrite) {
      state.history().append(mutation, 0);
    }
  }

  /** The arriving snapshot is too large to stage, so it is installed in place from now on. */
  void switchToInPlace() {
    SnapshotInstall arriving = arriving();
    arriving.switchToInPlace();
    setInstall(arriving);
    state.setIntact(false);
    arriving.putStaged(state.store());
    state.advanceLastVersion(arriving.newestReceived());
    state.disk().switchedToInPlace();
  }

  private SnapshotInstall arriving() {
    SnapshotInstall arriving = install;
    if (arriving == null) {
      throw new IllegalStateException("no snapshot is arriving");
    }
    return arriving;
  }

  /** All mutations of the chunk with this number were received. */
  public void endChunk(int number) {
    SnapshotInstall arriving = install;
    if (arriving != null) {
      arriving.onChunkReceived(number);
    }
    state.disk().chunkReceived(number);
  }

  /**
   * Completes the install: drops the keys that a full snapshot did not contain, and enters its
   * epoch.
   *
   * <p>A candidate also pulls snapshots from nodes that do not lead. Such a snapshot does not make
   * an incomplete state complete, because it need not hold all confirmed writes. A leader keeps
   * collecting tombstones while its snapshot is read, so any tombstone through the snapshot's
   * version may be missing.
   */
  public void complete() {
    SnapshotInstall arriving = arriving();
    SnapshotHead head = arriving.head();
    if (head.isFull()) {
      state.store().markDropped(head.epochState().leadership().epoch(), head.version());
    }
    state.store().setPartial(head.isFull() || arriving.isInPlace());
    if (arriving.replacesAll()) {
      state.store().clientSlots().clear();
    }
    arriving.putStaged(state.store());
    arriving.dropUnseen(state.store());
    if (arriving.replacesAll()) {
      state.store().receipts().retain(arriving.receivedReceiptIds());
    }
    setInstall(null);
    EpochState sent = head.epochState();
    EpochState before = state.epochState();
    boolean entering = !sent.leadership().equals(before.leadership());
    boolean own = before.ledBySelf() && before.isOf(sent.leadership());
    boolean fromLeader = head.leadership().equals(state.votedFor());
    state.enterAt(
        new EpochState(
            sent.leadership(), sent.startVersion(), own, sent.unclean(), sent.ancestors()),
        head.version());
    state.setIntact(fromLeader || arriving.wasComplete());
    updateHistory(arriving, entering);
    receivedEarlier = entering ? 0 : receivedThrough;
    receivedThrough = Math.max(receivedEarlier, arriving.newestReceived());
    state.advanceLastVersion(arriving.newestReceived());
    if (head.isFull()) {
      state.markTombstonesMissing(fromLeader ? head.version() : head.tombstoneFloor(), entering);
    }
    interrupted = false;
    state.disk().installed();
  }

  /**
   * The history has no gap if the snapshot contained every write, or none. Entries above its
   * version leave a gap only if their writes never arrive, see {@link #markGapAfter}.
   */
  private void updateHistory(SnapshotInstall installed, boolean entering) {
    SnapshotHead head = installed.head();
    History history = state.history();
    long epoch = state.epochState().leadership().epoch();
    if (entering) {
      history.dropAllAhead();
    }
    boolean noWrites = installed.newestReceived() == 0 && history.backlog().last() == 0;
    OptionalLong emptyEpoch = head.epochIfNeverWritten();
    if (entering && noWrites && emptyEpoch.isPresent()) {
      history.restart(0, 0);
      history.advance(emptyEpoch.getAsLong(), 0);
    } else if (head.isFull() || (!containsEveryWrite && installed.newestReceived() > 0)) {
      if (entering) {
        history.restart(epoch, head.version());
      }
      history.markGap(head.version());
    }
    containsEveryWrite = false;
    history.advance(epoch, state.applied().through());
  }

  /** Runs after an append: ends a snapshot from the same leader that has nothing newer to add. */
  void endIfObsolete() {
    SnapshotInstall current = install;
    if (current != null
        && current.head().leadership().equals(state.epochState().leadership())
        && current.isObsolete(state.applied().through())) {
      state.setIntact(true);
      setInstall(null);
    }
  }

  /** A mutation was applied while the snapshot arrives. */
  void applied(Mutation mutation) {
    if (install != null) {
      install.applied(mutation);
    }
  }

  /** Marks a gap in the history if a snapshot contained writes above this version. */
  void markGapAfter(long version) {
    if (hasReceivedAfter(version)) {
      state.history().markGap(receivedThrough);
    }
  }

  /** Whether a snapshot contained writes above this version, which the history may lack. */
  boolean hasReceivedAfter(long version) {
    return receivedThrough > version;
  }

  /** The sender of the latest snapshot has sent the writes above its version one by one. */
  public void onNewerWritesReceived() {
    receivedThrough = receivedEarlier;
  }

  /**
   * Makes this node count as having lost its data, before it takes entries that may belong to no
   * complete state. The log records this as an install in place that never ends.
   */
  public void markIncomplete() {
    EpochState own = state.epochState();
    long through = state.applied().through();
    begin(new SnapshotHead(own.leadership(), 1, through, Math.max(1, through), 0, own));
    switchToInPlace();
  }

  /**
   * Gives up a snapshot that a leader is sending, so that a checkpoint can begin. The leader finds
   * its next chunk refused, and starts again. A snapshot that this node pulls as a candidate
   * continues, because the election would not notice that the earlier chunks are gone.
   *
   * <p>The log records this as the start of attempt 0, which no leader sends. Its version covers
   * the entries received so far. Otherwise appends could make the node count as complete while it
   * holds part of a newer batch.
   */
  public void startOver() {
    SnapshotInstall current = install;
    if (current != null && current.head().leadership().equals(state.votedFor())) {
      SnapshotHead head = current.head();
      long version = Math.max(head.version(), current.newestReceived());
      begin(
          new SnapshotHead(
              head.leadership(),
              0,
              version,
              head.since(),
              head.tombstoneFloor(),
              head.epochState()));
    }
  }

  /** Whether a snapshot was abandoned, and none has been completed since. */
  public boolean wasInterrupted() {
    return interrupted;
  }

  /** The bytes that the arriving snapshot holds outside the store. */
  public long stagedBytes() {
    SnapshotInstall arriving = install;
    return arriving == null || arriving.isInPlace() ? 0 : arriving.stagedBytes();
  }

  /** Whether a snapshot is arriving. */
  public boolean isInProgress() {
    return install != null;
  }

  /** The snapshot that is arriving, or null. */
  public @Nullable SnapshotInstall install() {
    return install;
  }

  /**
   * Whether a write with this version is stale and must not be applied: the incoming snapshot
   * covers it, and has already evicted keys that such writes alone would not restore.
   */
  public boolean supersedes(long version) {
    SnapshotInstall arriving = install;
    return arriving != null && arriving.hasEvicted() && version <= arriving.head().version();
  }
}
