package io.quorate.log;

import static io.quorate.log.SmallLog.SEGMENT_BYTES;
import static io.quorate.log.SmallLog.STORE_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.storage.MemoryStorage;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class DiskSpaceTest {

  private static long shortfall(DiskSpace space) {
    space.measure();
    return space.checkShortfall(STORE_BYTES);
  }

  @Test
  void verdictStaysTheSameWhileTheLogGrowsAndSnapshotsReplaceIt() throws Exception {
    for (long free = 4 * STORE_BYTES; free < 5 * STORE_BYTES; free += SEGMENT_BYTES) {
      SmallLog node = new SmallLog();
      node.setFreeBytes(free);
      Set<Boolean> verdicts = new HashSet<>();
      for (int round = 0; round < 3; round++) {
        node.writeUpTo(STORE_BYTES);
        node.finish(node.beginSnapshot(), () -> verdicts.add(shortfall(node.log.space()) > 0));
      }
      assertThat(verdicts).as("%d bytes free", free).hasSize(1);
    }
  }

  @Test
  void warningComesWhileSnapshotsFitAndEndsOnceTheShortfallIsFreed() throws Exception {
    SmallLog node = new SmallLog();
    DiskSpace space = node.log.space();
    long free = 4 * STORE_BYTES;
    node.setFreeBytes(free);
    long shortfall = shortfall(space);
    assertThat(space.freeBytes()).hasValue(free);

    node.setFreeBytes(free + shortfall - 1);
    assertThat(shortfall(space)).isOne();
    node.setFreeBytes(free + shortfall);
    assertThat(shortfall(space)).isZero();
    node.setFreeBytes(free + shortfall - SEGMENT_BYTES);
    assertThat(shortfall(space)).as("a small loss does not bring it back").isZero();
  }

  @Test
  void overgrownLogDoesNotHideThatNoSnapshotFits() throws Exception {
    SmallLog node = new SmallLog();
    node.writeUpTo(5 * STORE_BYTES);
    node.setFreeBytes(STORE_BYTES / 2);

    assertThat(shortfall(node.log.space())).isPositive();
  }

  @Test
  void fileSystemWithoutASizeHasNoFigureAndNoWarning() {
    var storage = new MemoryStorage(1);
    storage.setCapacityBytes(Long.MAX_VALUE);
    var space = new DiskSpace(storage, LogSettings.DEFAULT, () -> STORE_BYTES);
    space.onSnapshotGrown(STORE_BYTES);

    assertThat(shortfall(space)).isZero();
    assertThat(space.freeBytes()).isEmpty();
  }
}
