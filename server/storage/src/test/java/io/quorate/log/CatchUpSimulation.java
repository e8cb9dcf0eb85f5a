package io.quorate.log;

import static io.quorate.log.LogInvariantViolation.check;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.state.NodeState;
import io.quorate.log.CatchUpProcess.Release;
import io.quorate.log.LogInvariantViolation.Invariant;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.MemoryStorage;
import io.quorate.log.storage.RefusedException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A node receives snapshots that are interrupted again and again: by kills, crashes, cut links and
 * elections. Its disk use must stay within the manual's bound, it must keep what it has
 * acknowledged, and it must catch up once it is left alone. In some runs, release 1.3 first fills a
 * small disk.
 */
final class CatchUpSimulation {

  private static final int STEPS = 1_200;
  private static final int SEGMENT_BYTES = 4096;
  private static final long SNAPSHOT_BYTES = 8192;
  private static final LogSettings SETTINGS =
      new LogSettings(Fsync.ALWAYS, SEGMENT_BYTES, SNAPSHOT_BYTES);

  /** The size of a full store, in which an entry takes 100 bytes besides its key and value. */
  private static final long STORE_BYTES = CatchUpSender.KEYS * (CatchUpSender.VALUE_BYTES + 103);

  /** The largest snapshot that is staged, in the runs that stage any. */
  private static final long STAGED_BYTES = STORE_BYTES / 2;

  /** The sum in docs/internals/log.md, without the ends of the segments. */
  private static final long MAX_BYTES =
      2 * STORE_BYTES + SNAPSHOT_BYTES + 2 * STORE_BYTES + 4 * SEGMENT_BYTES;

  /** Each full segment of the log may end with less free space than an entry needs. */
  private static final long UNUSED_END_BYTES =
      (SNAPSHOT_BYTES + 2 * STORE_BYTES) / SEGMENT_BYTES * (STORE_BYTES / CatchUpSender.KEYS);

  private final Random random;
  private final LogTally tally;
  private final MemoryStorage storage;
  private final CatchUpSender sender;
  private final long stagedBytes;

  /** The newest version of each key that the node has acknowledged. */
  private final Map<Key, Long> acknowledged = new HashMap<>();

  private Leadership votedFor = Leadership.NONE;
  private Release release;
  private long nanos;
  private CatchUpProcess process;

  CatchUpSimulation(long seed, LogTally tally) throws IOException {
    this.random = new Random(new Random(seed).nextLong());
    this.tally = tally;
    this.storage = new MemoryStorage(random.nextLong());
    this.sender = new CatchUpSender(random);
    this.stagedBytes = random.nextBoolean() ? STAGED_BYTES : 1;
    this.release = seed % 3 == 0 ? Release.EARLIER : Release.CURRENT;
    this.process = start();
  }

  void run() throws IOException {
    if (random.nextBoolean()) {
      catchUp();
    }
    if (release == Release.EARLIER) {
      fillDisk();
      upgrade();
    } else {
      strain();
    }
    catchUp();
  }

  private void strain() throws IOException {
    int interruptOneIn = List.of(6, 25, 400).get(random.nextInt(3));
    int kind = random.nextInt(5);
    int writesPerStep = random.nextInt(4);
    int snapshotStepOneIn = List.of(1, 4, 30).get(random.nextInt(3));
    for (int step = 0; step < STEPS; step++) {
      try {
        if (random.nextInt(interruptOneIn) == 0) {
          interrupt(kind == 4 ? random.nextInt(4) : kind);
        }
        for (int write = 0; write < writesPerStep; write++) {
          sender.write();
          append();
        }
        step(snapshotStepOneIn);
      } catch (MemoryStorage.SimulatedCrash died) {
        restart();
      }
      check(
          storage.usedBytes()
              <= MAX_BYTES + UNUSED_END_BYTES + (stagedBytes == 1 ? 0 : 2 * STAGED_BYTES),
          Invariant.DISK_USE_IS_BOUNDED,
          storage.usedBytes() + " bytes in " + storage.list());
    }
    restart();
  }

  private void interrupt(int kind) {
    switch (kind) {
      case 0 -> storage.crashAfter(random.nextInt(3));
      case 1 -> sender.cutLink();
      case 2 -> sender.changeLeader();
      default -> startElection();
    }
  }

  /** The node pulls the state as a candidate from now on. */
  private void startElection() {
    sender.changeLeader();
    vote(new Leadership(sender.leadership().epoch() + 1, 2));
  }

  private void vote(Leadership leadership) {
    if (process.state.votedFor().epoch() < leadership.epoch()) {
      process.state.voteFor(leadership);
      if (persists()) {
        votedFor = leadership;
      }
    }
  }

  private boolean persists() {
    process.log.drain();
    return process.log.persisted() == process.log.position();
  }

  private void append() {
    Mutation write = sender.append(process.state);
    if (write != null && persists()) {
      acknowledged.merge(write.key(), write.version(), Math::max);
    }
  }

  /** Returns whether a transfer was completed. */
  private boolean step(int snapshotStepOneIn) {
    nanos += 100_000_000;
    process.tick();
    if (random.nextInt(snapshotStepOneIn) == 0) {
      process.stepSnapshot();
    }
    vote(sender.leadership());
    boolean completed = sender.sendChunk(process.state);
    if (completed && persists()) {
      acknowledgeStore();
    }
    return completed;
  }

  private void acknowledgeStore() {
    for (var entry : process.state.store().entries()) {
      acknowledged.merge(entry.getKey(), entry.getValue().version(), Math::max);
    }
  }

  /** Interrupts nearly every attempt, until the disk is full. */
  private void fillDisk() throws IOException {
    storage.setCapacityBytes(MAX_BYTES + random.nextInt(SEGMENT_BYTES));
    boolean forced = random.nextInt(3) == 0;
    boolean firstCompletes = !forced && random.nextBoolean();
    int snapshotStepOneIn = random.nextInt(3) == 0 ? 1 : Integer.MAX_VALUE;
    for (int attempt = 0; attempt < 100 && !process.log.isFull(); attempt++) {
      sender.cutLink();
      for (int write = random.nextInt(CatchUpSender.KEYS); write > 0; write--) {
        sender.write();
      }
      int chunks = firstCompletes && attempt == 0 ? CatchUpSender.KEYS : 8 + random.nextInt(20);
      for (int chunk = chunks; chunk > 0; chunk--) {
        step(snapshotStepOneIn);
        if (random.nextInt(3) == 0) {
          sender.write();
        }
        if (chunk == 1) {
          append();
        }
      }
      if (forced && attempt == 0) {
        forcePromotion();
      }
    }
    for (int chunk = 0; chunk < CatchUpSender.KEYS / 2 && process.log.isFull(); chunk++) {
      step(snapshotStepOneIn);
    }
  }

  /** The node leads with whatever it holds, and is then replaced. */
  private void forcePromotion() {
    NodeState state = process.state;
    var own = new Leadership(sender.leadership().epoch() + 1, 2);
    vote(own);
    state.enterEpoch(new EpochState(own, state.appliedVersion(), true, true, List.of()));
    if (persists()) {
      acknowledgeStore();
    }
    sender.changeLeader();
  }

  private void upgrade() throws IOException {
    // A segment can be replaced only if the records that it keeps fit into the free space.
    storage.setCapacityBytes(storage.usedBytes() + Math.max(storage.usableBytes(), 1024));
    release = Release.CURRENT;
    storage.kill();
    storage.crashAfter(random.nextInt(200));
    try {
      start();
    } catch (MemoryStorage.SimulatedCrash died) {
      tally.count("died while compacting");
    }
    if (random.nextBoolean()) {
      release = Release.EARLIER;
      restart();
      release = Release.CURRENT;
    }
    restart();
  }

  private void catchUp() {
    sender.changeLeader();
    for (int step = 0; !step(1); step++) {
      check(step < STEPS, Invariant.CATCHES_UP, "stuck with " + storage.list());
    }
  }

  private void restart() throws IOException {
    storage.killOrCrash(random.nextInt(8));
    sender.cutLink();
    process = start();
    NodeState state = process.state;
    check(
        state.votedFor().epoch() >= votedFor.epoch(),
        Invariant.ACKNOWLEDGED_IS_KEPT,
        "lost its vote for " + votedFor);
    acknowledged.forEach(
        (key, version) ->
            check(
                sender.holds(state, key, version),
                Invariant.ACKNOWLEDGED_IS_KEPT,
                "lost version " + version + " of " + key));
    process.tick();
  }

  private CatchUpProcess start() throws IOException {
    try {
      return new CatchUpProcess(storage, SETTINGS, stagedBytes, release, () -> nanos, tally);
    } catch (RefusedException | CorruptionException refused) {
      throw new LogInvariantViolation(Invariant.STARTS, refused.toString());
    }
  }
}
