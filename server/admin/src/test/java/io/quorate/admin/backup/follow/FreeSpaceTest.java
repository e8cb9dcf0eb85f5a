package io.quorate.admin.backup.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.backup.folder.Catalog;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup leaves the nodes their space, and says what it gives up for that. */
final class FreeSpaceTest {

  private static final long MIB = 1 << 20;
  private static final long GIB = 1 << 30;
  private static final long DISK_BYTES = 16 * MIB;
  private static final String LARGE = "x".repeat(100_000);

  @TempDir Path path;

  /** What other programs have on the disk. */
  private final AtomicLong otherBytes = new AtomicLong();

  private final AtomicLong leastFreeBytes = new AtomicLong(DISK_BYTES);

  @Test
  void reserveIsWhatAllNodesNeedUpToHalfOfTheDisk() {
    var space = new FreeSpace(() -> 100 * GIB, () -> 60 * GIB, OptionalLong.empty());
    space.onCluster(1, 0);
    assertThat(space.reserveBytes()).isEqualTo(768 * MIB);
    space.onCluster(4, GIB);
    assertThat(space.reserveBytes()).isEqualTo(17 * GIB);
    space.onCluster(6, 10 * GIB);
    assertThat(space.reserveBytes()).isEqualTo(50 * GIB);
  }

  @Test
  void smallestReserveStillHasSpaceForASmallBase() {
    var space = new FreeSpace(() -> 100 * GIB, () -> 256 * MIB, OptionalLong.of(0));
    assertThat(space.allowsWrites()).isFalse();
    space.lendTo(FreeSpace.Borrower.BASE);
    assertThat(space.allowsBase(100 * MIB)).isTrue();
  }

  @Test
  void diskThatReportsNoSizeHasNoLimit() {
    var space = new FreeSpace(() -> 0, () -> 0, OptionalLong.of(GIB));
    assertThat(space.allowsBase(GIB)).isTrue();
    assertThat(space.isLow(GIB)).isFalse();
  }

  @Test
  void oldestMomentsGoWhileTheBackupKeepsRecording() throws Exception {
    try (var node = new ScriptedNode();
        var backup = new RunningBackup(path, smallDisk(), node.url())) {
      backup.awaitPrinted("saved a base");
      for (int i = 0; i < 200; i++) {
        node.put(LARGE + i);
      }
      node.put("last");

      backup.awaitRestorable("last");
      backup.awaitPrinted("gave up the moments before");
      backup.awaitPrinted("8 MiB that stay free for the nodes, so the backup gives up");
    }
    assertThat(leastFreeBytes).hasValueGreaterThan(DISK_BYTES / 4);
  }

  @Test
  void backupPausesAndKeepsItsMomentsIfOthersHaveTakenTheSpace() throws Exception {
    try (var node = new ScriptedNode();
        var backup = new RunningBackup(path, smallDisk(), node.url())) {
      backup.awaitPrinted("saved a base");
      for (int i = 0; i < 20; i++) {
        node.put(LARGE + i);
      }
      backup.awaitRestorable(LARGE + 19);

      otherBytes.set(10 * MIB);
      backup.awaitPrinted("the backup pauses after 1.20");
      node.put("during the pause");
      otherBytes.set(0);

      backup.awaitRestorable("during the pause");
    }
    assertThat(Catalog.read(path).runs()).hasSize(1);
    assertThat(Catalog.read(path).bases().get(0).version()).isZero();
  }

  private FreeSpace smallDisk() {
    return new FreeSpace(() -> DISK_BYTES, this::freeBytes, OptionalLong.empty());
  }

  private long freeBytes() {
    File[] files = Objects.requireNonNull(path.toFile().listFiles());
    long free = DISK_BYTES - otherBytes.get() - Arrays.stream(files).mapToLong(File::length).sum();
    leastFreeBytes.accumulateAndGet(free, Math::min);
    return free;
  }
}
