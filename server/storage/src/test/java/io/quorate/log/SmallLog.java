package io.quorate.log;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.storage.MemoryStorage;
import java.util.Collections;
import java.util.concurrent.TimeUnit;

/** A log in memory whose store keeps its size, on a disk whose free space a test can set. */
final class SmallLog {

  static final int SEGMENT_BYTES = 64 << 10;

  private static final Mutation ENTRY = new Mutation(Key.of("key"), new byte[4_000], 1, 1);
  private static final int ENTRIES = 150;

  /** Enough for a snapshot to be written in several steps. */
  static final long STORE_BYTES = (long) ENTRIES * ENTRY.sizeBytes();

  final Log log;
  private final MemoryStorage storage = new MemoryStorage(1);
  private long nanos;

  SmallLog() throws Exception {
    var settings = new LogSettings(Fsync.NEVER, SEGMENT_BYTES, SEGMENT_BYTES);
    var process = new LogProcess(DataDirectory.open(storage, 1, 1), settings, () -> nanos);
    process.replay();
    log = process.log;
    log.drain();
  }

  void setFreeBytes(long bytes) {
    storage.setCapacityBytes(storage.usedBytes() + bytes);
  }

  boolean takesWrite() {
    return log.freeBytes() > ENTRY.sizeBytes();
  }

  void write() {
    log.stored(ENTRY);
    log.drain();
  }

  /** Writes until the log has grown by that much, or takes no more. */
  void writeUpTo(long bytes) {
    long end = log.position() + bytes;
    while (log.position() < end && takesWrite()) {
      write();
    }
  }

  SnapshotTask beginSnapshot() {
    SnapshotTask task =
        log.beginSnapshot(
            new StateModel().stateHead(), Collections.nCopies(ENTRIES, ENTRY).iterator());
    task.limitLog(STORE_BYTES, STORE_BYTES);
    return task;
  }

  /** Runs the snapshot to its end, and returns whether it succeeded. */
  boolean finish(SnapshotTask task, Runnable beforeEachStep) {
    SnapshotTask.Step step;
    do {
      beforeEachStep.run();
      step = task.step();
      if (step == SnapshotTask.Step.WAITS_FOR_END_OF_LOG) {
        task.captureLogEnd();
      }
      nanos += TimeUnit.SECONDS.toNanos(1);
      log.drain();
    } while (step != SnapshotTask.Step.DONE && step != SnapshotTask.Step.ABORTED);
    return step == SnapshotTask.Step.DONE;
  }
}
