package io.quorate.log;

import static io.quorate.log.LogInvariantViolation.check;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationCodec;
import io.quorate.log.CatchUpProcess.Release;
import io.quorate.log.LogInvariantViolation.Invariant;
import io.quorate.log.segment.SegmentFormat;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.MemoryStorage;
import io.quorate.log.storage.RefusedException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A node overwrites a small store on a disk that is smaller than the interval of its snapshots, or
 * hardly larger. Writes come in bursts, the node crashes, and its leader sends it snapshots. The
 * node must take writes again whenever it is left alone.
 *
 * <p>In some runs, an earlier release first fills the disk, or another program takes a part of it.
 * Only then may the node stay full, and only if no snapshot fits.
 */
final class SmallDiskSimulation {

  private static final int ROUNDS = 6;
  private static final int STEPS_PER_ROUND = 60;
  private static final int STEPS_PER_SECOND = 10;

  /** Enough for the retry of an aborted snapshot, and for several transfers. */
  private static final int CALM_STEPS = 40 * STEPS_PER_SECOND;

  private static final int APPEND_BYTES = 1024;

  /** Holds two snapshots, a transfer and three of eight segments. */
  private static final int MIN_DISK_BYTES = 110_000;

  private static final int MAX_DISK_BYTES = 400_000;

  private final Random random;
  private final LogTally tally;
  private final MemoryStorage storage;
  private final CatchUpSender sender;
  private final int diskBytes;
  private final LogSettings settings;
  private final long stagedBytes;

  /** The newest version of each key that the node has acknowledged. */
  private final Map<Key, Long> acknowledged = new HashMap<>();

  private Release release;
  private CatchUpProcess process;
  private long steps;
  private boolean needsTransfer = true;

  /** Whether anything but the current release has taken space. */
  private boolean disturbed;

  SmallDiskSimulation(long seed, LogTally tally) throws IOException {
    this.random = new Random(new Random(seed).nextLong());
    this.tally = tally;
    this.storage = new MemoryStorage(random.nextLong());
    this.sender = new CatchUpSender(random);
    this.diskBytes = random.nextInt(MIN_DISK_BYTES, MAX_DISK_BYTES);
    this.release = seed % 4 == 0 ? Release.EARLIER : Release.CURRENT;
    // An earlier release does not start without space for one segment.
    int maxSegmentBytes = release == Release.EARLIER ? diskBytes * 9 / 10 : 2 * diskBytes;
    int segmentBytes =
        random.nextInt(2 * APPEND_BYTES, random.nextBoolean() ? maxSegmentBytes : diskBytes / 8);
    long snapshotBytes = random.nextLong(diskBytes * 3L / 4, diskBytes * 2L);
    this.settings =
        new LogSettings(Fsync.ALWAYS, segmentBytes, snapshotBytes, Long.MAX_VALUE, APPEND_BYTES);
    this.stagedBytes = random.nextBoolean() ? 10_000 : 1;
    storage.setCapacityBytes(diskBytes);
    this.process = start();
  }

  void run() throws IOException {
    if (release == Release.EARLIER) {
      fillWithEarlierRelease();
    }
    boolean sharesDisk = random.nextInt(4) == 0;
    for (int round = 0; round < ROUNDS; round++) {
      if (sharesDisk && random.nextBoolean()) {
        letAnotherProgramTakeSpace();
      }
      strain();
      if (random.nextBoolean()) {
        storage.setCapacityBytes(diskBytes);
      }
      if (round % 3 == 2) {
        checkResumes();
      }
    }
    checkRests();
    restart();
  }

  private void fillWithEarlierRelease() throws IOException {
    disturbed = true;
    int refusals = 0;
    for (int step = 0; step < 20 * CALM_STEPS && refusals < CatchUpSender.KEYS * 2; step++) {
      step();
      refusals = write() ? 0 : refusals + 1;
    }
    release = Release.CURRENT;
    restart();
    if (checkResumes()) {
      tally.count("freed the log of an earlier release");
    }
  }

  private void letAnotherProgramTakeSpace() {
    disturbed = true;
    long usedBytes = storage.usedBytes();
    storage.setCapacityBytes(random.nextLong(usedBytes, diskBytes + 1L));
  }

  private void strain() throws IOException {
    int maxBurst = List.of(2, 10, 150).get(random.nextInt(3));
    int interruptOneIn = List.of(8, 40, 1_000).get(random.nextInt(3));
    boolean snapshotsAreSlow = random.nextBoolean();
    for (int step = 0; step < (maxBurst > 10 ? STEPS_PER_ROUND / 6 : STEPS_PER_ROUND); step++) {
      try {
        for (int writes = random.nextInt(maxBurst); writes > 0; writes--) {
          write();
        }
        if (random.nextInt(interruptOneIn) == 0) {
          interrupt();
        }
        if (!snapshotsAreSlow || random.nextBoolean()) {
          step();
        }
      } catch (MemoryStorage.SimulatedCrash died) {
        restart();
      }
    }
    storage.crashAfter(Long.MAX_VALUE);
  }

  private void interrupt() throws IOException {
    switch (random.nextInt(4)) {
      case 0 -> storage.crashAfter(random.nextInt(30));
      case 1 -> restart();
      case 2 -> sender.cutLink();
      default -> sender.changeLeader();
    }
    needsTransfer = true;
  }

  /** Returns whether the node has accepted a write. */
  private boolean write() {
    if (!sender.hasAppends()) {
      sender.write();
    }
    Mutation write = sender.append(process.state);
    process.log.drain();
    if (write != null && process.log.persisted() == process.log.position()) {
      acknowledged.merge(write.key(), write.version(), Math::max);
    }
    return write != null;
  }

  private void step() {
    if (++steps % STEPS_PER_SECOND == 0) {
      process.log.space().measure();
    }
    process.tick();
    process.stepSnapshot();
    if (!process.state.votedFor().equals(sender.leadership())) {
      process.state.voteFor(sender.leadership());
    }
    if (needsTransfer) {
      needsTransfer = !sender.sendChunk(process.state);
    }
  }

  /** Returns whether the node has caught up and accepts writes. */
  private boolean checkResumes() {
    for (int step = 0; step < CALM_STEPS; step++) {
      step();
      if (!needsTransfer && write()) {
        return true;
      }
    }
    check(
        disturbed && !snapshotWouldFreeSpace(),
        Invariant.LOG_IS_FREED,
        storage.usableBytes() + " of " + diskBytes + " bytes free, beside " + storage.list());
    tally.count("stayed full");
    return false;
  }

  /** A node that is still sent snapshots may have freed its log, and filled it again. */
  private boolean snapshotWouldFreeSpace() {
    needsTransfer = false;
    pass(CALM_STEPS);
    needsTransfer = true;
    long entryBytes = 0;
    for (var entry : process.state.store().entries()) {
      entryBytes += MutationCodec.sizeBytes(entry.getValue().toMutation(entry.getKey()));
    }
    // The log's margin is an eighth of a segment, which is at most an eighth of the disk.
    long marginBytes = diskBytes / 64 + 100L;
    return process.log.capacityBytes() < APPEND_BYTES
        && storage.list().stream().filter(SegmentFormat::isName).count() > 1
        && storage.usableBytes() >= entryBytes + marginBytes;
  }

  /** A snapshot that is due by its interval is retried even if it did not fit. */
  private void checkRests() {
    needsTransfer = false;
    pass(CALM_STEPS);
    int begun = process.snapshotsBegun;
    pass(CALM_STEPS);
    check(
        process.snapshotsBegun == begun || settings.snapshotBytes() < diskBytes,
        Invariant.NO_FUTILE_SNAPSHOTS,
        (process.snapshotsBegun - begun) + " snapshots without a write, beside " + storage.list());
  }

  private void pass(int count) {
    for (int step = 0; step < count; step++) {
      step();
    }
  }

  private void restart() throws IOException {
    storage.killOrCrash(random.nextInt(8));
    sender.cutLink();
    needsTransfer = true;
    process = start();
    acknowledged.forEach(
        (key, version) ->
            check(
                sender.holds(process.state, key, version),
                Invariant.ACKNOWLEDGED_IS_KEPT,
                "lost version " + version + " of " + key));
  }

  private CatchUpProcess start() throws IOException {
    try {
      return new CatchUpProcess(storage, settings, stagedBytes, release, this::nanos, tally);
    } catch (RefusedException | CorruptionException refused) {
      throw new LogInvariantViolation(Invariant.STARTS, refused.toString());
    }
  }

  private long nanos() {
    return steps * (1_000_000_000 / STEPS_PER_SECOND);
  }
}
