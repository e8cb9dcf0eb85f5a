package io.quorate.log;

import static io.quorate.log.LogInvariantViolation.check;

import io.quorate.core.data.Mutation;
import io.quorate.log.LogInvariantViolation.Invariant;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.offline.Verify;
import io.quorate.log.recovery.Recovery;
import io.quorate.log.segment.SegmentFormat;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.MemoryStorage;
import io.quorate.log.storage.NoSpaceException;
import io.quorate.log.storage.RefusedException;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Several processes, one after the other, use one log over a {@code MemoryStorage}. Each appends
 * records, and then is closed, is killed or crashes with its machine. The next start has to find
 * what was promised.
 *
 * <p>The log's own word excuses it from no check until the simulator has found the cause: see
 * {@link #checkReports}.
 */
final class LogSimulation {

  private static final int PROCESSES = 6;
  private static final int STEPS = 60;
  private static final int MIN_WRITE_QUORUM = 1;
  private static final long INTERVAL_NANOS = 50_000_000;
  private static final long IDLE_NANOS = 1_000_000_000;

  private final Random random;
  private final LogTally tally;
  private final MemoryStorage storage;
  private final History history = new History();
  private final JournalCalls calls;
  private final LogSettings settings;
  private final long incarnation;
  private long nanos;

  /** Position that the next start has to reach. */
  private long mustSurvive;

  /** The same if the machine crashes. */
  private long mustSurviveCrash;

  /** The same after bit rot, unless the start fails. */
  private long mustSurviveBitRot;

  private boolean corrupted;

  /** Whether the last process ended in the middle of an operation. */
  private boolean diedLast;

  /** Whether the disk has been short of space since the current process started. */
  private boolean lackedSpace;

  LogSimulation(long seed, LogTally tally) {
    this.random = new Random(seed);
    this.tally = tally;
    this.storage = new MemoryStorage(random.nextLong());
    this.calls = new JournalCalls(random.nextLong());
    this.incarnation = random.nextLong();
    Fsync fsync =
        List.of(Fsync.ALWAYS, Fsync.ALWAYS, Fsync.NEVER, Fsync.interval(INTERVAL_NANOS))
            .get(random.nextInt(4));
    this.settings = new LogSettings(fsync, 2048 << random.nextInt(3), 1500);
    storage.setCopiesOnWrite(random.nextInt(3) == 0);
    storage.setSupportsDirectIo(seed % 4 != 0);
  }

  void run() throws IOException {
    for (int process = 0; process < PROCESSES; process++) {
      if (!runProcess()) {
        break;
      }
    }
    if (storage.directWrites() > 0) {
      tally.count("wrote with direct I/O");
    }
  }

  /** Runs one process; false when its start refused damaged files, as it may. */
  private boolean runProcess() throws IOException {
    if (random.nextInt(diedLast ? 2 : 4) == 0) {
      storage.crashAfter(random.nextInt(12));
    }
    diedLast = false;
    try {
      if (random.nextInt(5) == 0) {
        tally.count("started on a full disk");
        storage.setCapacityBytes(random.nextInt(3) == 0 ? 30_000 : 0);
      }
      LogProcess process = start();
      if (process == null) {
        return false;
      }
      lackedSpace = false;
      if (storage.isCapacityLimited()) {
        fillDisk(process);
      }
      if (random.nextInt(2) == 0) {
        storage.crashAfter(random.nextInt(200));
      }
      runSteps(process);
      end(process);
    } catch (MemoryStorage.SimulatedCrash died) {
      diedLast = true;
      if (random.nextInt(3) == 0) {
        tally.count("killed at an operation");
        storage.kill();
      } else {
        tally.count("machine died at an operation");
        crash();
      }
    }
    if (random.nextInt(6) == 0) {
      flipBit();
    }
    return true;
  }

  private @Nullable LogProcess start() throws IOException {
    boolean wasCorrupted = corrupted;
    String verified = verify();
    try {
      LogProcess process = opened(wasCorrupted);
      check(!verified.startsWith("!"), Invariant.VERIFY, "a start is fine, but: " + verified);
      check(
          process.recovered().droppedBytes() == 0 || !verified.contains("clean end"),
          Invariant.VERIFY,
          "a start cuts a torn end, but: " + verified);
      return process;
    } catch (CorruptionException | RefusedException refused) {
      check(wasCorrupted, Invariant.STARTS, refused.toString());
      tally.count("refused");
      check(verified.startsWith("!"), Invariant.VERIFY, refused + ", but: " + verified);
      return null;
    }
  }

  private LogProcess opened(boolean wasCorrupted)
      throws RefusedException, CorruptionException, IOException {
    try {
      DataDirectory directory = DataDirectory.open(storage, MIN_WRITE_QUORUM, incarnation);
      LogProcess process = new LogProcess(directory, settings, () -> nanos);
      checkRecovered(process, wasCorrupted);
      return process;
    } catch (NoSpaceException full) {
      check(
          mustSurvive == 0,
          Invariant.STARTS,
          "needs free space, although there is data to read: " + full);
      storage.kill();
      storage.setCapacityBytes(Long.MAX_VALUE);
      return opened(wasCorrupted);
    }
  }

  /** One line, with an exclamation mark in front when something is wrong. */
  private String verify() throws IOException {
    if (!storage.has(DataDirectory.IDENTITY)) {
      return "new";
    }
    Map<String, Integer> before = storage.fingerprint();
    String found;
    try {
      found = Verify.directory(storage);
    } catch (CorruptionException | RefusedException error) {
      found = "!" + error.getMessage();
    }
    check(storage.fingerprint().equals(before), Invariant.VERIFY, "changed something");
    return found;
  }

  private void checkRecovered(LogProcess process, boolean wasCorrupted)
      throws CorruptionException, IOException {
    StateModel state = process.replay();
    long found = process.log.position();
    tally.count(process.recovered().droppedBytes() > 0 ? "torn end cut" : "clean end");
    check(history.hasEnd(found), Invariant.A_PREFIX, "ends between records: " + found);
    String expected = history.through(found).toString();
    check(
        state.toString().equals(expected),
        Invariant.A_PREFIX,
        "found " + state + "\nbut expected " + expected);
    if (wasCorrupted) {
      tally.count("rot survived");
      check(
          found >= mustSurviveBitRot,
          Invariant.BIT_ROT_IS_DETECTED,
          found + " of " + mustSurviveBitRot);
    } else {
      check(found >= mustSurvive, Invariant.PERSISTED_IS_KEPT, found + " of " + mustSurvive);
    }
    boolean repaired = process.persisted == found && (found > 0 || !storage.isCapacityLimited());
    tally.count(repaired ? "repaired at the start" : "repaired once space was free");
    check(
        !repaired || verify().contains("clean end"),
        Invariant.TAIL_IS_CUT,
        "still torn: " + process.recovered());
    check(
        repaired || storage.isCapacityLimited(),
        Invariant.ACCEPTED_RECORDS_FIT,
        "not repaired, although space is free");
    corrupted = false;
    history.cut(found);
    mustSurvive = found;
    mustSurviveCrash = repaired ? found : Math.min(mustSurviveCrash, found);
    mustSurviveBitRot = Math.min(mustSurviveBitRot, found);
    calls.started(state.isInstalling());
  }

  private void runSteps(LogProcess process) {
    for (int step = 0; step < STEPS; step++) {
      nanos += random.nextInt(30_000_000);
      int roll = random.nextInt(100);
      if (roll < 45) {
        mutation(process);
      } else if (roll < 55) {
        other(process);
      } else if (roll < 80) {
        drain(process);
      } else if (roll < 95) {
        for (int steps = random.nextInt(8); steps >= 0; steps--) {
          process.snapshot(tally);
        }
      } else if (roll < 96) {
        fillDisk(process);
      } else if (roll < 97 && random.nextBoolean()) {
        injectFault();
      } else if (roll == 99) {
        idle(process);
      }
      updateExpectations(process);
      checkFull(process);
    }
  }

  private void mutation(LogProcess process) {
    List<Mutation> write = calls.write(process.state.lastVersion() + 1);
    if (process.log.freeBytes() < write.stream().mapToInt(Mutation::sizeBytes).sum()) {
      tally.count(process.log.isFull() ? "refused for lack of space" : "found the log busy");
      return;
    }
    process.append(
        history,
        journal -> {
          if (write.size() == 1) {
            journal.stored(write.get(0));
          } else {
            journal.storedBatch(write);
          }
        });
  }

  private void other(LogProcess process) {
    if (process.log.freeBytes() > 0) {
      process.append(history, calls.other(process.state.lastVersion()));
    }
  }

  private long drain(LogProcess process) {
    long due = process.interval(nanos - INTERVAL_NANOS);
    long nextNanos = process.drain();
    if (process.failed == null) {
      check(
          process.persisted == process.log.position() || storage.isCapacityLimited(),
          Invariant.ACCEPTED_RECORDS_FIT,
          String.format(
              Locale.ROOT, "appended %d, persisted %d", process.log.position(), process.persisted));
      checkCapacity(process.log, nextNanos);
      // No log can keep the interval while the file system refuses to fsync.
      if (settings.fsync().kind() == Fsync.Kind.INTERVAL && !storage.hasRefusedFsync()) {
        mustSurviveCrash = Math.max(mustSurviveCrash, due);
      }
    }
    updateExpectations(process);
    return nextNanos;
  }

  /**
   * The log's thread may sleep only if the log is full or has capacity for half a segment, which is
   * the limit of an append. The thread of a full log has to wake up by itself.
   */
  private void checkCapacity(Log log, long sleepNanos) {
    check(
        sleepNanos == 0 || log.isFull() || log.freeBytes() > settings.segmentBytes() / 2,
        Invariant.BUSY_LOG_GAINS_CAPACITY,
        "not full, and sleeps with " + log.freeBytes() + " bytes");
    check(
        !log.isFull() || sleepNanos <= IDLE_NANOS,
        Invariant.RESUMES_AFTER_FULL_DISK,
        "full, and sleeps for " + sleepNanos + " ns");
  }

  /** Appends nothing for a second, and drains only when the log's thread would wake up. */
  private void idle(LogProcess process) {
    long until = nanos + IDLE_NANOS;
    long nextNanos = drain(process);
    for (int wakeUps = 0; wakeUps < STEPS && nextNanos <= until - nanos; wakeUps++) {
      nanos += nextNanos;
      nextNanos = drain(process);
    }
    check(
        nextNanos == GroupCommit.NOTHING_TO_DO || storage.isCapacityLimited(),
        Invariant.IDLE_LOG_RESTS,
        "wakes up in " + nextNanos + " ns");
  }

  /** Damages the last byte of the log in a copy of the files, which must not pass as a torn end. */
  private void checkSealed(LogProcess process) throws IOException {
    if (process.failed != null || storage.isCapacityLimited()) {
      return;
    }
    MemoryStorage copy = storage.copy();
    Recovery.LastSegment last;
    try {
      last = new Recovery(copy, incarnation, new StateModel()).run(0).last();
    } catch (CorruptionException undamaged) {
      throw new LogInvariantViolation(Invariant.STARTS, undamaged.toString());
    }
    if (last == null || last.offset() == SegmentFormat.HEADER_BYTES) {
      check(!process.hasAppended, Invariant.SEALED_IS_KEPT, "the last segment is empty");
      return;
    }
    String segment = SegmentFormat.name(last.number());
    byte[] bytes = copy.bytes(segment);
    bytes[(int) last.offset() - 1] ^= 1;
    copy.replace(segment, bytes);
    try {
      throw new LogInvariantViolation(Invariant.SEALED_IS_KEPT, Verify.directory(copy));
    } catch (CorruptionException | RefusedException detected) {
      tally.count("damaged last write detected");
    }
  }

  /** Updates the positions that the next start must reach. */
  private void updateExpectations(LogProcess process) {
    mustSurvive = Math.max(mustSurvive, process.persisted);
    mustSurviveBitRot = Math.max(mustSurviveBitRot, process.fsyncedBeforeLast);
    if (settings.fsync().kind() == Fsync.Kind.ALWAYS) {
      // A start on a full disk finds records that it cannot fsync, and does not report them.
      mustSurviveCrash = Math.max(mustSurviveCrash, process.persisted);
    }
    mustSurviveCrash =
        Math.max(mustSurviveCrash, Math.max(process.snapshotThrough, process.promised()));
    process.written(nanos);
    checkReports(process);
  }

  /**
   * Checks the reports on which other checks depend. A failure ends most of them, and an aborted
   * snapshot is not expected to survive.
   */
  private void checkReports(LogProcess process) {
    check(
        process.failed == null || storage.hasFailed(),
        Invariant.FAILS_ONLY_AFTER_A_FAULT,
        String.valueOf(process.failed));
    check(
        !process.hasAbortedSnapshot || lackedSpace || storage.hasFailed(),
        Invariant.SNAPSHOTS_COMPLETE,
        "aborted on a healthy disk");
  }

  private void fillDisk(LogProcess process) {
    if (!storage.isCapacityLimited()) {
      storage.setCapacityBytes(random.nextInt(30_000));
    }
    tally.count("no space");
    lackedSpace = true;
    int drainOneIn = 2 + random.nextInt(20);
    for (int i = 0; i < 30; i++) {
      mutation(process);
      if (random.nextInt(drainOneIn) == 0) {
        drain(process);
      }
      if (random.nextInt(8) == 0) {
        process.snapshot(tally);
      }
    }
    if (random.nextInt(4) == 0) {
      return;
    }
    storage.setCapacityBytes(Long.MAX_VALUE);
    nanos += 2_000_000_000L;
    drain(process);
    drain(process);
    check(
        process.failed != null || process.log.freeBytes() > settings.segmentBytes() / 3,
        Invariant.RESUMES_AFTER_FULL_DISK,
        process.log.freeBytes() + " bytes");
    checkFull(process);
  }

  /** A log that calls itself full is not expected to gain capacity, and gets no records. */
  private void checkFull(LogProcess process) {
    check(
        storage.isCapacityLimited() || process.log.isFull() == (process.failed != null),
        Invariant.FULL_ONLY_WITHOUT_SPACE,
        "full: " + process.log.isFull() + ", failure: " + process.failed);
  }

  private void injectFault() {
    if (random.nextInt(3) == 0) {
      storage.failWrites(1);
    } else {
      storage.failFsyncs(1);
    }
    tally.count("fault planted");
  }

  private void end(LogProcess process) throws IOException {
    switch (random.nextInt(5)) {
      case 0 -> {
        process.close();
        updateExpectations(process);
        if (process.failed == null) {
          check(
              process.persisted == process.log.position() || storage.isCapacityLimited(),
              Invariant.ACCEPTED_RECORDS_FIT,
              "closed, and not all is persisted");
          if (!storage.isCapacityLimited()) {
            mustSurviveCrash = mustSurvive;
          }
        }
        tally.count("closed");
        storage.kill();
        if (random.nextBoolean()) {
          crash();
        }
        checkSealed(process);
      }
      case 1 -> {
        tally.count("killed");
        storage.kill();
      }
      case 2 -> {
        idle(process);
        crash();
        checkSealed(process);
      }
      default -> {
        tally.count("crashed");
        crash();
      }
    }
  }

  private void crash() {
    storage.crash();
    mustSurvive = mustSurviveCrash;
  }

  private void flipBit() {
    List<String> files =
        storage.list().stream().filter(file -> storage.bytes(file).length > 0).toList();
    if (files.isEmpty()) {
      return;
    }
    String file = files.get(random.nextInt(files.size()));
    byte[] bytes = storage.bytes(file);
    int within = random.nextInt(3) == 0 ? Math.min(bytes.length, 64) : bytes.length;
    bytes[random.nextInt(within)] ^= (byte) (1 << random.nextInt(8));
    storage.replace(file, bytes);
    corrupted = true;
    mustSurviveBitRot = Math.min(mustSurviveBitRot, mustSurvive);
    tally.count("bits rotted");
  }
}
