package io.quorate.admin.backup.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.backup.folder.Mark;
import io.quorate.admin.backup.past.FolderCheck;
import io.quorate.admin.backup.past.PastState;
import io.quorate.admin.backup.past.StateSnapshot;
import io.quorate.core.data.Leadership;
import io.quorate.core.state.StateHead;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.snapshot.Snapshots;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which state a revision or a time stands for. Times are milliseconds since 1970. */
final class MomentsTest {
  private static final long TOMORROW = System.currentTimeMillis() + Duration.ofDays(1).toMillis();

  private RecordedFolder folder;

  @BeforeEach
  void begin(@TempDir Path path) throws Exception {
    folder = new RecordedFolder(path);
    folder.write("a=0");
    folder.beginRun(10_000);
    folder.base(10_100);
    folder.write("a=1");
    folder.mark(11_000);
    folder.write("a=2", "b=2");
    folder.mark(12_000);
    folder.mark(13_000);
  }

  @AfterEach
  void stop() throws Exception {
    folder.close();
  }

  @Test
  void timeNeverIncludesAWriteThatMayBeLater() throws Exception {
    PastState state = folder.atTime(11_999);
    assertThat(RecordedFolder.values(state)).isEqualTo(Map.of("a", "1"));
    assertThat(state.description())
        .isEqualTo(
            "revision 1.2: the state at 1970-01-01 00:00:11.999 UTC, except for any writes of the"
                + " 1009 ms before that time");
    assertThat(folder.atTime(12_000).revision()).hasToString("1.4");
  }

  @Test
  void timeIsExactIfNothingWasWrittenAroundIt() throws Exception {
    assertThat(folder.atTime(12_500).description())
        .isEqualTo("revision 1.4: the state at 1970-01-01 00:00:12.500 UTC");
  }

  @Test
  void timeWhileTheBackupWasStoppedIsRefusedWithTheNearestRevisions() throws Exception {
    folder.close();
    folder.resume();
    folder.write("a=3");
    folder.mark(900_000);
    assertThatThrownBy(() -> folder.atTime(600_000))
        .hasMessageContainingAll("no times", "1.4 at 1970-01-01 00:00:13", "1.5 at 1970");
    assertThatThrownBy(() -> folder.atTime(18_000)).hasMessageContaining("no times");
    assertThat(folder.atTime(17_000).revision()).hasToString("1.4");
  }

  @Test
  void timeWhileTheBackupWasStoppedIsExactIfNothingWasWritten() throws Exception {
    folder.mark(900_000);
    assertThat(folder.atTime(600_000).description())
        .isEqualTo("revision 1.4: the state at 1970-01-01 00:10:00.000 UTC");
  }

  @Test
  void clockThatWasAheadSpoilsOnlyTheTimesThatItMissed() throws Exception {
    folder.mark(TOMORROW);
    folder.write("a=while the clock is ahead");
    folder.mark(TOMORROW + 1_000);
    assertThatThrownBy(() -> folder.atTime(30_000)).hasMessageContainingAll("1.4", "1.5");

    folder.mark(60_000);
    folder.write("a=after the correction");
    folder.mark(61_000);
    assertThat(folder.atTime(11_500).revision()).hasToString("1.2");
    assertThatThrownBy(() -> folder.atTime(30_000)).hasMessageContainingAll("1.4", "1.5");
    assertThat(folder.atTime(61_500).revision()).hasToString("1.6");
    assertThatThrownBy(() -> folder.atTime(70_000)).hasMessageContaining("after the latest");
  }

  @Test
  void timeThatOnlyAWrongClockHasShownIsRefused() throws Exception {
    folder.mark(100_000);
    folder.mark(101_000);
    folder.mark(20_000);
    folder.write("a=after the correction");
    folder.mark(21_000);
    for (long millis : new long[] {50_000, 100_500}) {
      assertThatThrownBy(() -> folder.atTime(millis)).hasMessageContaining("from 1.4 to 1.5");
    }
  }

  @Test
  void wrongClockIsNoticedAcrossAGap() throws Exception {
    folder.mark(TOMORROW);
    folder.missWrites();
    folder.write("a=missed");
    folder.beginRun(60_000);
    folder.base(61_000);
    assertThatThrownBy(() -> folder.atTime(30_000)).hasMessageContaining("in a gap");
    assertThat(folder.atTime(60_500).revision()).hasToString("1.5");
    assertThatThrownBy(() -> folder.atTime(70_000)).hasMessageContaining("after the latest");
  }

  @Test
  void timeThatAClockMissedWhileItWasBehindIsRefused() throws Exception {
    folder.mark(1_000);
    folder.write("a=while the clock is behind");
    folder.mark(2_000);
    folder.mark(60_000);
    folder.mark(61_000);
    for (long millis : new long[] {1_500, 5_000, 30_000}) {
      assertThatThrownBy(() -> folder.atTime(millis)).hasMessageContaining("ambiguous");
    }
    assertThat(folder.atTime(60_500).revision()).hasToString("1.5");
  }

  @Test
  void timeIsRefusedIfTheClockWasAheadFromAnEarlierTimeOn() throws Exception {
    for (long millis = 14_000; millis <= 40_000; millis += 1_000) {
      folder.mark(millis);
    }
    folder.mark(20_000);
    assertThatThrownBy(() -> folder.atTime(11_500)).hasMessageContaining("from 1.2 to 1.4");
  }

  @Test
  void revisionWithinABatchMeansTheStateBeforeIt() throws Exception {
    PastState state = folder.at("1.3");
    assertThat(RecordedFolder.values(state)).isEqualTo(Map.of("a", "1"));
    assertThat(state.description()).startsWith("revision 1.2, before the batch that includes 1.3");
  }

  @Test
  void momentOutsideTheBackupIsRefusedWithTheNearest() {
    assertThatThrownBy(() -> folder.atTime(9_999))
        .hasMessageContainingAll("before the earliest", "1.1 at 1970-01-01 00:00:10.000 UTC");
    assertThatThrownBy(() -> folder.at("1.0")).hasMessageContaining("before the earliest");
    assertThatThrownBy(() -> folder.atTime(16_000))
        .hasMessageContainingAll("after the latest", "1.4 at 1970-01-01 00:00:13.000 UTC");
    assertThatThrownBy(() -> folder.at("1.5")).hasMessageContaining("after the latest");
  }

  @Test
  void momentInAGapIsRefusedWithBothNeighbours() throws Exception {
    folder.missWrites();
    folder.write("a=missed");
    folder.write("b");
    folder.beginRun(20_000);
    folder.write("c=before the base");
    folder.base(21_000);

    String[] parts = {"in a gap", "the test began a run", "1.4 at 1970", "1.7 at 1970"};
    assertThatThrownBy(() -> folder.at("1.5")).hasMessageContainingAll(parts);
    assertThatThrownBy(() -> folder.at("1.6")).hasMessageContainingAll(parts);
    assertThatThrownBy(() -> folder.atTime(13_001)).hasMessageContainingAll(parts);
    assertThatThrownBy(() -> folder.atTime(20_500)).hasMessageContainingAll(parts);
    assertThat(RecordedFolder.values(folder.atTime(21_000))).containsOnlyKeys("a", "c");
    assertThat(folder.verify().lines(ZoneOffset.UTC))
        .containsExactly(
            "covers 1970-01-01 00:00:10.000 UTC to 1970-01-01 00:00:13.000 UTC, revisions 1.1 to 1.4",
            "gap: the test began a run",
            "covers 1970-01-01 00:00:21.000 UTC to 1970-01-01 00:00:21.000 UTC, revisions 1.7 to 1.7");
  }

  @Test
  void revisionOfAnotherEpochIsRefused() throws Exception {
    folder.failOver();
    folder.write("a=5");
    folder.write("a=6");
    assertThatThrownBy(() -> folder.at("1.5")).hasMessageContaining("not among the cluster's");
    assertThatThrownBy(() -> folder.at("2.2")).hasMessageContaining("not among the cluster's");
    assertThat(RecordedFolder.values(folder.at("2.4")))
        .isEqualTo(RecordedFolder.values(folder.at("1.4")));
  }

  @Test
  void timeThatTheClockHasShownTwiceIsRefused() throws Exception {
    folder.write("a=after the clock was set back");
    folder.writer().addMark(new Mark(5, 10_490, 10_500));
    folder.mark(14_000);
    assertThatThrownBy(() -> folder.atTime(11_500))
        .hasMessageContainingAll("ambiguous", "from 1.2 to 1.5");
    assertThat(folder.atTime(10_200).revision()).hasToString("1.1");
    assertThat(folder.atTime(13_500).revision()).hasToString("1.5");
  }

  @Test
  void snapshotOfAnEarlierEpochNamesThatEpochsLeadership() throws Exception {
    folder.failOver();
    folder.write("a=5");
    try (var snapshot = new StateSnapshot(folder.at("1.4"))) {
      SnapshotFile.Summary summary = SnapshotFile.read("state", snapshot, Snapshots.VERIFY_ONLY);
      StateHead head = summary.head().state();
      assertThat(head.epochState().leadership()).isEqualTo(new Leadership(1, 11));
      assertThat(head.lastVersion()).isEqualTo(4);
      assertThat(summary.entries()).isEqualTo(2);
    }
  }

  @Test
  void backupThatHasFallenBehindFailsItsCheck() throws Exception {
    FolderCheck stale = folder.verify();
    stale.requireMaxAge(Duration.ofHours(1));
    assertThat(stale.problems()).singleElement().asString().contains("behind");

    folder.mark(System.currentTimeMillis());
    FolderCheck current = folder.verify();
    current.requireMaxAge(Duration.ofHours(1));
    assertThat(current.problems()).isEmpty();
  }

  @Test
  void runWithoutABaseDoesNotCountAsCurrent() throws Exception {
    folder.beginRun(System.currentTimeMillis());
    FolderCheck check = folder.verify();
    assertThat(check.requireMaxAge(Duration.ofHours(1))).isFalse();
    assertThatThrownBy(folder::latest).hasMessageContainingAll("end is unknown", "--at: 1.4");
  }
}
