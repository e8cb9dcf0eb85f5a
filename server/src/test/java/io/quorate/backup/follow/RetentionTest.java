package io.quorate.backup.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.backup.folder.BaseFile;
import io.quorate.backup.folder.Catalog;
import io.quorate.backup.folder.RecordedRun;
import io.quorate.command.JsonOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RetentionTest {
  private final Retention retention = new Retention(Duration.ofSeconds(40));

  @TempDir Path path;
  private RecordedFolder folder;
  private Path first;
  private Path second;
  private Path third;

  @BeforeEach
  void record() throws Exception {
    folder = new RecordedFolder(path);
    folder.beginRun(10_000);
    first = folder.base(10_000);
    folder.write("a=1");
    second = folder.base(20_000);
    folder.write("a=2");
    third = folder.base(30_000);
  }

  @AfterEach
  void stop() throws Exception {
    folder.close();
  }

  @Test
  void keepsTheBaseBeforeTheOldestKeptMoment() throws Exception {
    assertThat(expireAt(60_000)).isTrue();
    assertThat(first).exists();

    assertThat(expireAt(65_000)).isTrue();
    assertThat(first).doesNotExist();
    assertThat(RecordedFolder.values(folder.atTime(25_000))).isEqualTo(Map.of("a", "1"));
    assertThatThrownBy(() -> folder.at("1.0")).hasMessageContaining("before the earliest");
    assertThat(folder.verify().problems()).isEmpty();
  }

  @Test
  void neverDeletesTheLastBase() throws Exception {
    folder.beginRun(1_000_000);
    assertThat(expireAt(9_000_000)).isTrue();
    assertThat(second).doesNotExist();
    assertThat(RecordedFolder.values(folder.at("1.2"))).isEqualTo(Map.of("a", "2"));
  }

  @Test
  void damagedBaseReplacesNothing() throws Exception {
    byte[] bytes = Files.readAllBytes(third);
    bytes[bytes.length - 30] ^= 1;
    Files.write(third, bytes);
    assertThat(expireAt(9_000_000)).isFalse();
    assertThat(second).exists();
  }

  @Test
  void leavesOtherFilesAlone() throws Exception {
    Path foreign = Files.createFile(path.resolve("0000000001.notes"));
    assertThat(expireAt(9_000_000)).isTrue();
    assertThat(foreign).exists();
  }

  @Test
  void baseIsDueAfterAQuarterOfTheTimeOrOnceTheLastIsMissing() throws Exception {
    assertThat(retention.needsBase(run(), 39_999)).isFalse();
    assertThat(retention.needsBase(run(), 40_000)).isTrue();

    Files.delete(third);
    assertThat(retention.needsBase(run(), 39_999)).isTrue();
  }

  private RecordedRun run() throws Exception {
    return Objects.requireNonNull(Catalog.read(path).lastRun());
  }

  private boolean expireAt(long millis) throws Exception {
    BaseFile kept = Objects.requireNonNull(retention.oldestNeeded(Catalog.read(path), millis));
    folder.writer().expireBefore(kept.base().firstFile());
    folder.failOver();
    var reporter = new Reporter(RecordedFolder.SILENT, new JsonOption());
    return Retention.deleteBefore(Catalog.read(path), kept, Long.MAX_VALUE, reporter);
  }
}
