package io.quorate.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.bench.peers.KeyLoader;
import io.quorate.bench.peers.RealDisk;
import io.quorate.bench.rows.RestartRows;
import io.quorate.command.CommandException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parts of the rows about disks and restarts. */
final class DurableRowsTest {

  @TempDir private Path directory = Path.of("");

  @Test
  void messageForADirectoryInMemorySuggestsTheOutFlag() {
    assertThat(RealDisk.unsuitableReason(directory, "tmpfs"))
        .contains(directory.toString(), "--out");
    assertThat(RealDisk.unsuitableReason(directory, "ext4")).isNull();
  }

  @Test
  void onlyAnExistingDirectoryHasAFileSystemType() throws Exception {
    assertThat(RealDisk.kind(directory)).isNotEmpty();
    assertThatThrownBy(() -> RealDisk.kind(directory.resolve("absent")))
        .isInstanceOf(CommandException.class);
  }

  @Test
  void fsyncTakesMeasurableTimeAndLeavesNoFiles() throws Exception {
    assertThat(RealDisk.fsyncMillis(directory)).isPositive();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void restartThatLosesKeysIsNoMeasurement() throws Exception {
    RestartRows.requireKeys(7, 7);
    assertThatThrownBy(() -> RestartRows.requireKeys(6, 7))
        .hasMessage("of 7 keys 6 were recovered");
  }

  @Test
  void fillRunLastsAsLongAsTheRemainderNeedsUpToALimit() {
    assertThat(KeyLoader.nextRunSeconds(1_000, 10_000, 1)).isEqualTo(1);
    assertThat(KeyLoader.nextRunSeconds(25_000, 10_000, 1)).isEqualTo(2);
    assertThat(KeyLoader.nextRunSeconds(1_000_000, 10_000, 4)).isEqualTo(4);
    assertThat(KeyLoader.nextRunSeconds(0, 10_000, 4)).isEqualTo(1);
  }
}
