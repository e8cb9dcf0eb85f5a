package io.quorate.log;

import static io.quorate.log.LogInvariantViolation.check;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.log.LogInvariantViolation.Invariant;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.MemoryStorage;
import io.quorate.log.storage.RefusedException;
import java.io.IOException;

/**
 * A second snapshot replaces a first. At one of its operations the process or its machine crashes;
 * then the machine crashes again at an operation of the next start.
 */
final class SnapshotCrash {

  /** More than the number of operations of a second snapshot or a start. */
  static final int OPERATIONS = 16;

  private static final int MUTATIONS = 30;
  private static final LogSettings SETTINGS = new LogSettings(Fsync.ALWAYS, 2048, 100);

  private final MemoryStorage storage;
  private final History history = new History();
  private long version;

  SnapshotCrash(long seed) {
    this.storage = new MemoryStorage(seed);
  }

  /**
   * @param killed whether the first crash ends only the process
   * @param first number of write operations before the first crash
   * @param second number of write operations of the next start before the second crash
   */
  void run(boolean killed, int first, int second) throws IOException {
    LogProcess process = start();
    appendMutations(process);
    snapshot(process);
    appendMutations(process);
    storage.crashAfter(first);
    try {
      snapshot(process);
    } catch (MemoryStorage.SimulatedCrash expected) {
      // as planned
    }
    if (killed) {
      storage.kill();
    } else {
      storage.crash();
    }
    storage.crashAfter(second);
    try {
      start();
    } catch (MemoryStorage.SimulatedCrash expected) {
      // as planned
    }
    storage.crash();
    String found = start().state.toString();
    String expected = history.through(Long.MAX_VALUE).toString();
    check(found.equals(expected), Invariant.A_PREFIX, found + "\nbut expected " + expected);
  }

  private LogProcess start() throws IOException {
    try {
      return LogProcess.start(storage, 5, SETTINGS);
    } catch (CorruptionException | RefusedException refused) {
      throw new LogInvariantViolation(Invariant.STARTS, refused.toString());
    }
  }

  private void appendMutations(LogProcess process) {
    for (int i = 0; i < MUTATIONS; i++) {
      version++;
      Mutation mutation = new Mutation(Key.of("key" + version % 7), new byte[50], 1, version);
      process.append(history, journal -> journal.stored(mutation));
      process.drain();
    }
  }

  private static void snapshot(LogProcess process) {
    LogTally tally = new LogTally();
    for (int i = 0; i < 12 && tally.of("snapshots done") == 0; i++) {
      process.snapshot(tally);
    }
    check(tally.of("snapshots done") == 1, Invariant.ACCEPTED_RECORDS_FIT, "no snapshot: " + tally);
  }
}
