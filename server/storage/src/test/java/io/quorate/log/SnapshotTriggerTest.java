package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.log.storage.MemoryStorage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

final class SnapshotTriggerTest {
  private static final int MIB = 1 << 20;
  private static final int SEGMENT_BYTES = MIB / 4;
  private static final int INTERVAL_MIB = 8;
  private static final int WRITES_PER_MIB = 64;
  private static final int FAST_MILLIS_PER_WRITE = 8;
  private static final int SLOW_MILLIS_PER_WRITE = 40;
  private static final byte[] VALUE = new byte[MIB / WRITES_PER_MIB];
  private static final LogSettings SETTINGS =
      new LogSettings(Fsync.NEVER, SEGMENT_BYTES, (long) INTERVAL_MIB * MIB);

  private final MemoryStorage storage = new MemoryStorage(1);
  private final CatchUpProcess node;
  private long nanos;
  private long version;

  SnapshotTriggerTest() throws Exception {
    node =
        new CatchUpProcess(
            storage, SETTINGS, 0, CatchUpProcess.Release.CURRENT, () -> nanos, new LogTally());
    node.tick();
  }

  private void pass(int millis) {
    nanos += TimeUnit.MILLISECONDS.toNanos(millis);
    node.tick();
    node.stepSnapshot();
    long storeBytes = node.state.store().sizeBytes();
    assertThat(storage.usedBytes()).isLessThan(DiskSpace.peakBytes(SETTINGS, storeBytes));
  }

  private void write(int mebibytes, int millisPerWrite, LongUnaryOperator keyOfVersion) {
    for (int i = 0; i < mebibytes * WRITES_PER_MIB; i++) {
      version++;
      node.state.apply(
          new Mutation(Key.of("key" + keyOfVersion.applyAsLong(version)), VALUE, 1, version));
      pass(millisPerWrite);
    }
  }

  private long snapshotVersion() {
    return node.log.counts().snapshotVersion();
  }

  @Test
  void growingStoreGetsItsSnapshotWhenTheLoadHasEnded() {
    write(5 * INTERVAL_MIB / 2, FAST_MILLIS_PER_WRITE, LongUnaryOperator.identity());
    assertThat(snapshotVersion()).isZero();

    for (int tick = 0; tick < 300; tick++) {
      pass(20);
    }

    assertThat(snapshotVersion()).isEqualTo(version);
  }

  @Test
  void snapshotIsNotPostponedBeyondTheLogLimitOfAnEmptyStore() {
    long limitWrites = 3L * INTERVAL_MIB * WRITES_PER_MIB;

    write(5 * INTERVAL_MIB, FAST_MILLIS_PER_WRITE, LongUnaryOperator.identity());

    assertThat(snapshotVersion()).isBetween(limitWrites - WRITES_PER_MIB, limitWrites);
  }

  @Test
  void nearlyFullDiskPostponesNothing() {
    storage.setCapacityBytes(5L * INTERVAL_MIB * MIB / 2);
    node.log.space().measure();

    write(INTERVAL_MIB + 1, FAST_MILLIS_PER_WRITE, LongUnaryOperator.identity());

    assertThat(snapshotVersion()).isPositive();
  }

  @Test
  void diskBelowTheIntervalNeverCountsAsFull() {
    storage.setCapacityBytes(INTERVAL_MIB * MIB / 2);

    for (int i = 0; i < INTERVAL_MIB * WRITES_PER_MIB; i++) {
      node.state.apply(new Mutation(Key.of("key" + i % 20), VALUE, 1, ++version));
      pass(FAST_MILLIS_PER_WRITE);
      assertThat(node.log.isFull()).as("after version %d", version).isFalse();
    }
  }

  @Test
  void deletesThatMakeTheSnapshotFitFreeAFullDisk() {
    write(1, FAST_MILLIS_PER_WRITE, LongUnaryOperator.identity());
    fillDiskAndOverwrite();
    assertThat(snapshotVersion()).isZero();

    deleteKeysAndWait();

    assertThat(node.log.isFull()).isFalse();
  }

  @Test
  void deletesFreeTheLastSnapshotOfAFullDisk() throws Exception {
    write(1, FAST_MILLIS_PER_WRITE, LongUnaryOperator.identity());
    fillDiskAndOverwrite();
    pass(2_000);
    storage.setCapacityBytes(Long.MAX_VALUE);
    node.log.beginSnapshot(node.state.head(), node.state.store()).complete();
    storage.setCapacityBytes(storage.usedBytes() + SEGMENT_BYTES / 2);
    pass(2_000);
    assertThat(node.log.isFull()).isTrue();
    assertThat(node.log.counts().logBytes()).isEqualTo(SEGMENT_BYTES);

    deleteKeysAndWait();

    assertThat(node.log.isFull()).isFalse();
  }

  /** Leaves less than a segment free, and writes until the log needs one. */
  private void fillDiskAndOverwrite() {
    storage.setCapacityBytes(storage.usedBytes() + SEGMENT_BYTES / 2);
    while (!node.log.isFull()) {
      node.state.apply(new Mutation(Key.of("key1"), VALUE, 1, ++version));
      pass(FAST_MILLIS_PER_WRITE);
    }
  }

  private void deleteKeysAndWait() {
    for (int key = 1; key <= WRITES_PER_MIB; key++) {
      node.state.apply(new Mutation(Key.of("key" + key), null, 1, ++version));
    }
    for (int tick = 0; tick < 20; tick++) {
      pass(100);
    }
  }

  @Test
  void overwritesCountDuringTheLoad() {
    write(2 * INTERVAL_MIB, FAST_MILLIS_PER_WRITE, LongUnaryOperator.identity());
    write(INTERVAL_MIB - 1, FAST_MILLIS_PER_WRITE, each -> each % 100 + 1);
    assertThat(snapshotVersion()).isZero();

    write(INTERVAL_MIB / 2, FAST_MILLIS_PER_WRITE, each -> each % 100 + 1);

    assertThat(snapshotVersion()).isPositive();
  }

  @Test
  void slowGrowthPostponesNothing() {
    write(INTERVAL_MIB + 1, SLOW_MILLIS_PER_WRITE, LongUnaryOperator.identity());

    assertThat(snapshotVersion()).isPositive();
  }
}
