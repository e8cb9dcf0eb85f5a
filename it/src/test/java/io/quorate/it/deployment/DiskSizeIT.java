package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.it.durability.SmallDisk;
import io.quorate.log.DiskSpace;
import io.quorate.log.Fsync;
import io.quorate.log.Log;
import io.quorate.log.LogSettings;
import io.quorate.log.directory.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** An ext4 of the size that the manual or the chart gives is not nearly full. */
final class DiskSizeIT {

  private static final long MIB = 1L << 20;
  private static final long GIB = 1L << 30;

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(longs = {0, 256, 2_300, 20_000})
  void advisedDiskIsNotNearlyFull(long storeMebibytes) throws Exception {
    assertThat(Path.of("../docs/operate/deploy.md"))
        .content()
        .contains("| Disk | Five times the store, plus 1 GiB.");
    long store = storeMebibytes * MIB;

    assertThat(shortfall(5 * store + GIB, store, LogSettings.DEFAULT)).isZero();
  }

  @Test
  void diskWithoutSpaceForTheFileSystemIsNearlyFull() throws Exception {
    assertThat(shortfall(4 * (3 * GIB) + GIB, 3 * GIB, LogSettings.DEFAULT)).isPositive();
  }

  @ParameterizedTest
  @ValueSource(strings = {"values.yaml", "values-one-machine.yaml"})
  void volumeOfTheChartHoldsAFullStore(String file) throws Exception {
    JsonNode values = readValues(file);
    LogSettings settings =
        new LogSettings(
            Fsync.ALWAYS,
            values.at("/env/SEGMENT_BYTES").asInt(LogSettings.DEFAULT.segmentBytes()),
            values.at("/env/SNAPSHOT_BYTES").asLong(LogSettings.DEFAULT.snapshotBytes()));
    // The store gets half of the heap, which gets 55 % of the memory.
    long store = bytes(values.at("/resources/limits/memory")) * 55 / 100 / 2;

    assertThat(shortfall(bytes(values.at("/persistence/size")), store, settings)).isZero();
  }

  private static JsonNode readValues(String file) throws IOException {
    Object values = new Yaml().load(Files.readString(Path.of(HelmRelease.CHART, file)));
    return new ObjectMapper().valueToTree(values);
  }

  private static long bytes(JsonNode quantity) {
    String text = quantity.asText();
    assertThat(text).matches("\\d+[MG]i");
    return Long.parseLong(text.substring(0, text.length() - 2)) * (text.endsWith("Gi") ? GIB : MIB);
  }

  /** The verdict counts used and free space together, so the disk need not hold the store. */
  private long shortfall(long diskBytes, long storeBytes, LogSettings settings) throws Exception {
    Path mountPoint = directory.resolve("disk");
    SmallDisk disk = SmallDisk.mountExt4(mountPoint, diskBytes);
    try (disk;
        DataDirectory data = DataDirectory.open(mountPoint.resolve("node"), 1, 1)) {
      DiskSpace space = new Log(data, settings, System::nanoTime, new NothingIsWritten()).space();
      space.measure();
      assertThat(space.freeBytes().orElseThrow()).isLessThan(diskBytes);
      return space.checkShortfall(storeBytes);
    }
  }

  private static final class NothingIsWritten implements Log.Listener {
    @Override
    public void persisted(long position) {
      throw new AssertionError("persisted " + position);
    }

    @Override
    public void failed(IOException cause) {
      throw new AssertionError(cause);
    }
  }
}
