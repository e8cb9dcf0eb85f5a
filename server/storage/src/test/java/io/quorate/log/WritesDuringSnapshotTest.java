package io.quorate.log;

import static io.quorate.log.SmallLog.SEGMENT_BYTES;
import static io.quorate.log.SmallLog.STORE_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class WritesDuringSnapshotTest {

  private static final long AMPLE_BYTES = STORE_BYTES + 3 * SEGMENT_BYTES;

  @Test
  void preallocatedSpaceTakesWritesHoweverLittleIsFree() throws Exception {
    for (long free = 0; free <= AMPLE_BYTES; free += SEGMENT_BYTES / 2) {
      SmallLog node = new SmallLog();
      node.setFreeBytes(free);
      String disk = free + " bytes free";
      node.finish(
          node.beginSnapshot(),
          () -> {
            assertThat(node.takesWrite()).as(disk).isTrue();
            assertThat(node.log.isFull()).as(disk).isFalse();
            node.write();
          });
    }
  }

  @Test
  void logReportsAFullDiskBeforeItRefusesAWrite() throws Exception {
    for (long free = 0; free <= AMPLE_BYTES; free += SEGMENT_BYTES / 2) {
      SmallLog node = new SmallLog();
      node.setFreeBytes(free);
      node.beginSnapshot().step();
      while (!node.log.isFull()) {
        node.write();
        assertThat(node.log.freeBytes()).as("%d bytes free", free).isGreaterThan(SEGMENT_BYTES / 2);
      }
    }
  }

  @Test
  void snapshotThatFitsCompletesUnderAnyLoadAndEndsTheFullDisk() throws Exception {
    for (long free = STORE_BYTES; free <= AMPLE_BYTES; free += SEGMENT_BYTES / 2) {
      SmallLog node = new SmallLog();
      node.writeUpTo(3 * SEGMENT_BYTES);
      node.setFreeBytes(free);

      boolean done = node.finish(node.beginSnapshot(), () -> node.writeUpTo(STORE_BYTES));

      assertThat(done).as("%d bytes free", free).isTrue();
      assertThat(node.log.isFull()).isFalse();
      assertThat(node.takesWrite()).isTrue();
    }
  }

  @Test
  void snapshotThatDoesNotFitLeavesItsSpaceToTheLog() throws Exception {
    SmallLog node = new SmallLog();
    node.setFreeBytes(STORE_BYTES / 2);

    assertThat(node.finish(node.beginSnapshot(), () -> node.writeUpTo(STORE_BYTES))).isFalse();

    assertThat(node.log.isFull()).isFalse();
    assertThat(node.takesWrite()).isTrue();
  }

  @Test
  void writesDuringASnapshotLeaveSpaceForTheNextOne() throws Exception {
    SmallLog node = new SmallLog();
    node.log.scheduler().expectNext(STORE_BYTES, 0);
    node.setFreeBytes(2 * STORE_BYTES + 4 * SEGMENT_BYTES);

    assertThat(node.finish(node.beginSnapshot(), () -> node.writeUpTo(STORE_BYTES))).isTrue();

    assertThat(node.log.space().freeBytes().orElseThrow()).isGreaterThan(STORE_BYTES);
  }

  @Test
  void segmentsLeaveSpaceForTheSnapshotOfAGrowingStore() throws Exception {
    SmallLog node = new SmallLog();
    node.log.scheduler().expectNext(STORE_BYTES, 0);
    node.setFreeBytes(2 * STORE_BYTES);

    node.writeUpTo(2 * STORE_BYTES);

    assertThat(node.log.space().freeBytes().orElseThrow())
        .isGreaterThanOrEqualTo(STORE_BYTES + 2 * SEGMENT_BYTES);
  }

  @Test
  void logAtItsLimitOffersNoBytesUntilTheSnapshotEnds() throws Exception {
    SmallLog node = new SmallLog();
    SnapshotTask task = node.beginSnapshot();
    node.writeUpTo(3 * STORE_BYTES);
    assertThat(node.log.freeBytes()).isZero();
    assertThat(node.log.isFull()).isFalse();

    node.finish(task, () -> {});

    assertThat(node.takesWrite()).isTrue();
  }

  @Test
  void retryOfAFailedSnapshotDoesNotPauseALogBeyondItsLimit() throws Exception {
    SmallLog node = new SmallLog();
    node.beginSnapshot().abort();
    node.writeUpTo(3 * STORE_BYTES);

    node.finish(node.beginSnapshot(), () -> assertThat(node.takesWrite()).isTrue());
  }
}
