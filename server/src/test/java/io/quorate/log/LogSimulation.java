package io.quorate.log;

import static io.quorate.log.LogPromiseBroken.check;

import io.quorate.core.data.Mutation;
import io.quorate.log.LogPromiseBroken.Promise;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Several processes, one after the other, use one log over a {@link MemoryStorage}. Each appends
 * records, and then is closed, is killed or crashes with its machine. The next start has to find
 * what was promised.
 */
final class LogSimulation {

  private static final int LIVES = 6;
  private static final int STEPS = 60;
  private static final int FLOOR = 1;
  private static final long INTERVAL_NANOS = 50_000_000;

  private final Random random;
  private final LogTally tally;
  private final MemoryStorage storage;
  private final History history = new History();
  private final JournalCalls calls;
  private final LogSettings settings;
  private final long incarnation;
  private long nanos;

  /** Position that the next start has to reach. */
  private long kept;

  /** The same if the machine crashes. */
  private long keptInCrash;

  /** The same if bits rot, unless the start refuses. */
  private long keptInRot;

  private boolean rotten;

  /** Whether the last process ended in the middle of an operation. */
  private boolean diedLast;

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
  }

  void run() throws IOException {
    for (int process = 0; process < LIVES; process++) {
      if (!live()) {
        return;
      }
    }
  }

  /** Runs one process; false when its start refused damaged files, as it may. */
  private boolean live() throws IOException {
    if (random.nextInt(diedLast ? 2 : 4) == 0) {
      storage.dieAfter(random.nextInt(12));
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
      if (storage.isScarce()) {
        shortage(process);
      }
      if (random.nextInt(2) == 0) {
        storage.dieAfter(random.nextInt(200));
      }
      act(process);
      end(process);
    } catch (MemoryStorage.Died died) {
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
      rot();
    }
    return true;
  }

  private @Nullable LogProcess start() throws IOException {
    boolean wasRotten = rotten;
    String verified = verify();
    try {
      LogProcess process = opened(wasRotten);
      check(!verified.startsWith("!"), Promise.VERIFY, "a start is fine, but: " + verified);
      return process;
    } catch (CorruptionException | RefusedException refused) {
      check(wasRotten, Promise.STARTS, refused.toString());
      tally.count("refused");
      check(verified.startsWith("!"), Promise.VERIFY, refused + ", but: " + verified);
      return null;
    }
  }

  private LogProcess opened(boolean wasRotten)
      throws RefusedException, CorruptionException, IOException {
    try {
      DataDirectory directory = DataDirectory.open(storage, FLOOR, incarnation);
      LogProcess process = new LogProcess(directory, settings, () -> nanos);
      checkFound(process, wasRotten);
      return process;
    } catch (NoSpaceException full) {
      check(kept == 0, Promise.STARTS, "needs room, and there is something to be read: " + full);
      storage.kill();
      storage.setCapacityBytes(Long.MAX_VALUE);
      return opened(wasRotten);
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
    } catch (CorruptionException | RefusedException wrong) {
      found = "!" + wrong.getMessage();
    }
    check(storage.fingerprint().equals(before), Promise.VERIFY, "changed something");
    return found;
  }

  private void checkFound(LogProcess process, boolean wasRotten)
      throws CorruptionException, IOException {
    StateModel state = process.replay();
    long found = process.log.position();
    tally.count(process.recovered().droppedBytes() > 0 ? "torn end cut" : "clean end");
    check(history.hasEnd(found), Promise.A_PREFIX, "ends between records: " + found);
    String expected = history.through(found).toString();
    check(
        state.toString().equals(expected),
        Promise.A_PREFIX,
        "found " + state + "\nbut expected " + expected);
    if (wasRotten) {
      tally.count("rot survived");
      check(found >= keptInRot, Promise.ROT_IS_SEEN, found + " of " + keptInRot);
    } else {
      check(found >= kept, Promise.PERSISTED_IS_KEPT, found + " of " + kept);
    }
    boolean mended = process.persisted == found && (found > 0 || !storage.isScarce());
    tally.count(mended ? "mended at the start" : "mended once there was room");
    check(
        !mended || verify().contains("clean end"),
        Promise.TAIL_IS_CUT,
        "torn still: " + process.recovered());
    check(mended || storage.isScarce(), Promise.ROOM, "not mended, though there is room");
    rotten = false;
    history.cut(found);
    kept = found;
    keptInCrash = mended ? found : Math.min(keptInCrash, found);
    keptInRot = Math.min(keptInRot, found);
    calls.started(state.isInstalling());
  }

  private void act(LogProcess process) {
    for (int step = 0; step < STEPS; step++) {
      nanos += random.nextInt(30_000_000);
      int what = random.nextInt(100);
      if (what < 45) {
        mutation(process);
      } else if (what < 55) {
        other(process);
      } else if (what < 80) {
        drain(process);
      } else if (what < 95) {
        for (int steps = random.nextInt(8); steps >= 0; steps--) {
          process.snapshot(tally);
        }
      } else if (what < 96) {
        shortage(process);
      } else if (what < 97 && random.nextBoolean()) {
        fault();
      }
      note(process);
    }
  }

  private void mutation(LogProcess process) {
    List<Mutation> write = calls.write(process.state.lastVersion() + 1);
    if (process.log.freeBytes() < write.stream().mapToInt(Mutation::sizeBytes).sum()) {
      tally.count("refused for want of room");
      return;
    }
    process.tell(
        history,
        journal -> {
          if (write.size() == 1) {
            journal.stored(write.get(0));
          } else {
            journal.storedTogether(write);
          }
        });
  }

  private void other(LogProcess process) {
    if (process.log.freeBytes() > 0) {
      process.tell(history, calls.other(process.state.lastVersion()));
    }
  }

  private void drain(LogProcess process) {
    long due = process.interval(nanos - INTERVAL_NANOS);
    process.drain();
    if (process.failed == null) {
      check(
          process.persisted == process.log.position() || storage.isScarce(),
          Promise.ROOM,
          String.format(
              Locale.ROOT, "appended %d, persisted %d", process.log.position(), process.persisted));
      // No log can keep the interval while the file system refuses to fsync.
      if (settings.fsync().kind() == Fsync.Kind.INTERVAL && !storage.hasRefusedFsync()) {
        keptInCrash = Math.max(keptInCrash, due);
      }
    }
    note(process);
  }

  /** Updates what is promised now. */
  private void note(LogProcess process) {
    kept = Math.max(kept, process.persisted);
    keptInRot = Math.max(keptInRot, process.forcedBeforeLast);
    if (settings.fsync().kind() == Fsync.Kind.ALWAYS) {
      // A start on a full disk finds records that it cannot fsync, and does not report them.
      keptInCrash = Math.max(keptInCrash, process.persisted);
    }
    keptInCrash = Math.max(keptInCrash, Math.max(process.snapshotThrough, process.promised()));
    process.written(nanos);
  }

  private void shortage(LogProcess process) {
    if (!storage.isScarce()) {
      storage.setCapacityBytes(random.nextInt(30_000));
    }
    tally.count("no space");
    int seldom = 2 + random.nextInt(20);
    for (int i = 0; i < 30; i++) {
      mutation(process);
      if (random.nextInt(seldom) == 0) {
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
        Promise.ROOM_COMES_BACK,
        process.log.freeBytes() + " bytes");
  }

  private void fault() {
    if (random.nextInt(3) == 0) {
      storage.failWrites(1);
    } else {
      storage.failForces(1);
    }
    tally.count("fault planted");
  }

  private void end(LogProcess process) throws IOException {
    switch (random.nextInt(4)) {
      case 0 -> {
        process.close();
        note(process);
        if (process.failed == null) {
          check(
              process.persisted == process.log.position() || storage.isScarce(),
              Promise.ROOM,
              "closed, and not all is persisted");
          keptInCrash = storage.isScarce() ? keptInCrash : kept;
        }
        tally.count("closed");
        storage.kill();
        if (random.nextBoolean()) {
          crash();
        }
      }
      case 1 -> {
        tally.count("killed");
        storage.kill();
      }
      default -> {
        tally.count("crashed");
        crash();
      }
    }
  }

  private void crash() {
    storage.crash();
    kept = keptInCrash;
  }

  private void rot() {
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
    rotten = true;
    keptInRot = Math.min(keptInRot, kept);
    tally.count("bits rotted");
  }
}
