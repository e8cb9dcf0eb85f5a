package io.quorate.log;

import io.quorate.core.state.NodeState;
import io.quorate.core.state.StateHead;
import io.quorate.core.store.Store;
import io.quorate.log.snapshot.SnapshotTurn;
import io.quorate.log.snapshot.StoreGrowth;
import java.util.function.BiConsumer;

/**
 * Begins the snapshots that keep a node's log short. Runs on the thread that owns the state.
 *
 * <p>A snapshot on disk cannot describe a transfer from another node that is under way. So it
 * begins between two transfers, or between two attempts of one. An attempt that lets the log
 * outgrow its limit, or fill the disk, is given up for that purpose.
 */
public final class SnapshotTrigger {

  /** A log that grows more slowly than this leaves time for snapshots. */
  private static final long LOAD_BYTES_PER_SECOND = 1 << 20;

  private final Log log;
  private final NodeState state;
  private final BiConsumer<StateHead, Store> begin;
  private final StoreGrowth growth;
  private final SpaceShortage shortage;

  private SnapshotTrigger(
      Log log, NodeState state, BiConsumer<StateHead, Store> begin, long loadBytesPerSecond) {
    this.log = log;
    this.state = state;
    this.begin = begin;
    this.shortage = new SpaceShortage(log, state);
    this.growth =
        new StoreGrowth(
            loadBytesPerSecond, state.store().encodedBytes(), log.position(), log.nanoTime());
  }

  /**
   * Watches a state that was replayed from this log.
   *
   * @param begin begins a snapshot, as {@link LogThreads#beginSnapshot} does
   */
  public static SnapshotTrigger attach(
      Log log, NodeState state, BiConsumer<StateHead, Store> begin) {
    return attach(log, state, begin, LOAD_BYTES_PER_SECOND);
  }

  static SnapshotTrigger attach(
      Log log, NodeState state, BiConsumer<StateHead, Store> begin, long loadBytesPerSecond) {
    var trigger = new SnapshotTrigger(log, state, begin, loadBytesPerSecond);
    state.incoming().setBeginListener(trigger::beforeTransfer);
    trigger.shortage.reserveSpace();
    return trigger;
  }

  /** Begins a snapshot if one is due. Call it periodically. */
  public void tick() {
    growth.tick(log.position(), log.nanoTime());
    shortage.reserveSpace();
    boolean dueForSpace = shortage.isSnapshotDue();
    if (!dueForSpace && !log.snapshotDue(uncountedBytes()) && !isDueInTurn()) {
      return;
    }
    if (!state.incoming().isInProgress()) {
      beginSnapshot();
    } else if (log.position() > log.scheduler().limitPosition(dataBytes())
        || (dueForSpace && shortage.stallsTransfer())) {
      state.incoming().startOver();
    }
  }

  private void beginSnapshot() {
    growth.onSnapshotBegun(state.store().encodedBytes());
    begin.accept(state.head(), state.store());
  }

  private long uncountedBytes() {
    if (log.space().isNearlyFull(state.store().sizeBytes())) {
      return 0; // a later snapshot is larger, and might not fit beside the log
    }
    long grownBytes = growth.uncountedBytes(state.store().encodedBytes());
    return Math.min(grownBytes, log.scheduler().maxPostponementBytes());
  }

  private boolean isDueInTurn() {
    SnapshotTurn turn = SnapshotTurn.of(state.membership());
    return !log.isLost()
        && log.scheduler()
            .isDueInTurn(
                turn, log.position(), uncountedBytes(), state.lastVersion(), log.nanoTime());
  }

  private void beforeTransfer() {
    boolean dueEarly =
        state.incoming().wasInterrupted()
            && !log.isLost()
            && log.scheduler().isDueAfterInterruption(log.position(), dataBytes(), log.nanoTime());
    // A postponed snapshot would leave the transfer too little of the log's limit.
    if (dueEarly || shortage.isSnapshotDue() || log.snapshotDue(/* uncountedBytes= */ 0)) {
      beginSnapshot();
    }
  }

  /** At least a segment, because a snapshot frees only whole segments. */
  private long dataBytes() {
    long bytes = state.store().sizeBytes() + state.incoming().stagedBytes();
    return Math.max(bytes, log.segments().segmentBytes());
  }
}
