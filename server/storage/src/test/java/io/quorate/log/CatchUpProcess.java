package io.quorate.log;

import io.quorate.core.state.NodeState;
import io.quorate.core.state.StateHead;
import io.quorate.core.store.Store;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.directory.LogSeal;
import io.quorate.log.recovery.LogCompaction;
import io.quorate.log.recovery.ReadProgress;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.MemoryStorage;
import io.quorate.log.storage.RefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A node's state on a log, connected as in the server, but without threads. */
final class CatchUpProcess implements Log.Listener {

  /** Which rules the process follows. */
  enum Release {
    /**
     * Release 1.3 compacts nothing, and begins no snapshot during a transfer or for lack of space.
     */
    EARLIER,
    CURRENT
  }

  final NodeState state;
  final Log log;
  int snapshotsBegun;
  private final LogTally tally;
  private final @Nullable SnapshotTrigger trigger;
  private @Nullable SnapshotTask task;

  CatchUpProcess(
      MemoryStorage storage,
      LogSettings configured,
      long stagedBytes,
      Release release,
      LongSupplier nanoTime,
      LogTally tally)
      throws RefusedException, CorruptionException, IOException {
    this.tally = tally;
    DataDirectory directory = DataDirectory.open(storage, 1, 1);
    LogSettings settings = release == Release.CURRENT ? configured.fittedTo(storage) : configured;
    if (release == Release.CURRENT
        && LogCompaction.run(storage, 1, LogSeal.read(storage, 1), settings.segmentBytes()) > 0) {
      tally.count("compacted");
    }
    state = new NodeState(stagedBytes);
    log = new Log(directory, settings, nanoTime, this);
    log.replay(state.replay(), new ReadProgress());
    state.attach(log);
    // Scaled to the settings, so that the small logs of the simulation are under load, too.
    long loadBytesPerSecond = settings.snapshotBytes() / 8;
    trigger =
        release == Release.CURRENT
            ? SnapshotTrigger.attach(log, state, this::begin, loadBytesPerSecond)
            : null;
  }

  private void begin(StateHead head, Store store) {
    SnapshotTask begun = log.beginSnapshot(head, store);
    begun.limitLog(store.sizeBytes(), log.snapshotFileBytes(store));
    snapshotsBegun++;
    task = begun;
    if (!head.intact()) {
      tally.count("snapshots of an incomplete state");
    }
  }

  /** Does what the event loop and the log thread do periodically. */
  void tick() {
    if (trigger != null) {
      trigger.tick();
    } else if (log.snapshotDue(0) && !state.incoming().isInProgress()) {
      task = log.beginSnapshot(state.head(), state.store());
    }
    log.drain();
  }

  void stepSnapshot() {
    SnapshotTask running = task;
    if (running != null) {
      switch (running.step()) {
        case WAITS_FOR_END_OF_LOG -> running.captureLogEnd();
        case DONE, ABORTED -> task = null;
        case MORE, WAITS_FOR_LOG -> {}
      }
    }
  }

  @Override
  public void persisted(long position) {}

  @Override
  public void failed(IOException cause) {
    throw new UncheckedIOException(cause);
  }
}
