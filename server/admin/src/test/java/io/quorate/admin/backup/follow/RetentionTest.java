package io.quorate.admin.backup.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.backup.folder.Catalog;
import io.quorate.admin.backup.folder.FileNames;
import io.quorate.admin.backup.folder.RecordedRun;
import io.quorate.admin.backup.past.FolderCheck;
import io.quorate.command.JsonOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RetentionTest {
  private static final long YEAR_MILLIS = 365L * 24 * 3_600_000;
  private static final long MARK_MILLIS = 5_000;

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
    recordAndExpire(30_000, 60_000);
    assertThat(first).exists();

    recordAndExpire(60_000, 65_000);
    assertThat(first).doesNotExist();
    assertThat(RecordedFolder.values(folder.atTime(20_000))).isEqualTo(Map.of("a", "1"));
    assertThatThrownBy(() -> folder.at("1.0")).hasMessageContaining("before the earliest");
    assertThat(folder.verify().problems()).isEmpty();
  }

  @Test
  void expiredFilesAreNotCalledMissingWhenTheOthersCannotBeRead(@TempDir Path copy)
      throws Exception {
    recordAndExpire(30_000, 130_000);
    assertThat(path.resolve(FileNames.writes(1))).doesNotExist();
    for (Path file : FileNames.list(path)) {
      // Not even root can read a directory as a file.
      Files.createDirectory(copy.resolve(file.getFileName()));
    }

    assertThat(new FolderCheck(Catalog.read(copy)).problems())
        .isNotEmpty()
        .noneMatch(line -> line.contains("missing") || line.contains("no usable base"));
  }

  @Test
  void neverDeletesTheLastBase() throws Exception {
    folder.beginRun(1_000_000);
    recordAndExpire(1_000_000, 1_100_000);
    assertThat(second).doesNotExist();
    assertThat(RecordedFolder.values(folder.at("1.2"))).isEqualTo(Map.of("a", "2"));
  }

  @Test
  void damagedBaseReplacesNothing() throws Exception {
    byte[] bytes = Files.readAllBytes(third);
    bytes[bytes.length - 30] ^= 1;
    Files.write(third, bytes);
    recordAndExpire(30_000, 130_000);
    assertThat(second).exists();
  }

  @Test
  void filesOfAnUnusableBaseDoNotExpireEarly() throws Exception {
    Files.write(first, new byte[0]);
    recordAndExpire(30_000, 60_000);
    assertThat(first).exists();
  }

  @Test
  void leavesOtherFilesAlone() throws Exception {
    Path foreign = Files.createFile(path.resolve("0000000001.notes"));
    recordAndExpire(30_000, 130_000);
    assertThat(first).doesNotExist();
    assertThat(foreign).exists();
  }

  @ParameterizedTest
  @ValueSource(longs = {70_000, YEAR_MILLIS})
  void clockThatIsAheadExpiresNothingEarly(long aheadMillis) throws Exception {
    folder.base(aheadMillis);
    recordAndExpire(aheadMillis, aheadMillis + 10_000);
    assertThat(first).exists();
  }

  @Test
  void filesExpireOnTimeAfterTheClockIsCorrected() throws Exception {
    Path ahead = folder.base(YEAR_MILLIS);
    Path corrected = folder.base(40_000);
    recordAndExpire(40_000, 80_000);
    assertThat(ahead).exists();

    recordAndExpire(80_000, 85_000);
    assertThat(ahead).doesNotExist();
    assertThat(corrected).exists();
  }

  @Test
  void baseIsDueOnceTheLastIsUnusableHoweverRecentTheOneBefore() throws Exception {
    Files.write(third, new byte[0]);
    assertThat(retention.needsBase(run(), 20_000)).isTrue();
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

  /** Records the marks after one time and through another, and then deletes what has expired. */
  private void recordAndExpire(long fromMillis, long toMillis) throws Exception {
    for (long millis = fromMillis + MARK_MILLIS; millis <= toMillis; millis += MARK_MILLIS) {
      folder.mark(millis);
    }
    try (FolderLock lock = FolderLock.acquire(path)) {
      var reporter = new Reporter(RecordedFolder.SILENT, new JsonOption());
      var cleaner = new Cleaner(lock, retention, FreeSpace.of(path, OptionalLong.of(0)), reporter);
      cleaner.expire(Catalog.read(path), folder.writer());
      // Two headers have to announce the expiry.
      folder.failOver();
      folder.failOver();
      cleaner.expire(Catalog.read(path), folder.writer());
    }
  }
}
