package io.quorate.replication.rollback;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.CommitPoint;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.state.Capacity.Fit;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Rollback;
import io.quorate.log.storage.FileSystemStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archive and its files in a real directory. The test runs the background tasks itself. */
final class RollbackArchiveTest {
  private static final Rollback ROLLBACK =
      new Rollback(new Revision(1, 1), new Revision(1, 3), false);
  private static final Leadership LEADERSHIP = new Leadership(1, 7);

  @TempDir Path directory;
  private final NodeState state = new NodeState(1 << 20);
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private long nowNanos;

  @BeforeEach
  void fill() {
    state.enterEpoch(new EpochState(LEADERSHIP, 0, false, false, List.of()));
    state.apply(new Mutation(Key.of("shared"), new byte[0], 1, 1));
    state.apply(new Mutation(Key.of("put"), new byte[] {-1}, 1, 2));
    state.apply(new Mutation(Key.of("gone"), null, 1, 3));
  }

  private RollbackArchive open() throws IOException {
    return RollbackArchive.attach(
        FileSystemStorage.of(directory), state, tasks::add, () -> nowNanos);
  }

  private Fit save(RollbackArchive archive) {
    assertThat(archive.save(ROLLBACK)).isNotEqualTo(Fit.FITS);
    tasks.remove().run();
    return archive.save(ROLLBACK);
  }

  @Test
  void fileSurvivesAnInterruptedSnapshotAndIsAProblemUntilItIsRemoved() throws IOException {
    assertThat(save(open())).isEqualTo(Fit.FITS);
    state.store().remove(Key.of("put"), 1, 2);
    RollbackArchive restarted = open();
    assertThat(restarted.problems()).hasSize(1);
    assertThat(save(restarted)).isEqualTo(Fit.FITS);

    Path file = directory.resolve("rollback-1.1-1.3.jsonl");
    assertThat(Files.readAllLines(file))
        .containsExactlyInAnyOrder(
            "{\"key\":\"put\",\"revision\":\"1.2\",\"value_base64\":\"/w==\"}",
            "{\"key\":\"gone\",\"revision\":\"1.3\",\"deleted\":true}");
    Files.delete(file);
    restarted.tick();
    tasks.remove().run();
    assertThat(restarted.problems()).isEmpty();
  }

  @Test
  void failedAttemptIsReportedAndRepeatedLater() throws IOException {
    Path inTheWay = Files.createDirectory(directory.resolve("rollback.unfinished"));
    RollbackArchive archive = open();
    assertThat(save(archive)).isEqualTo(Fit.FULL);
    assertThat(archive.problems()).singleElement().asString().contains("does not rejoin");
    assertThat(tasks).isEmpty();

    Files.deleteIfExists(inTheWay);
    nowNanos += TimeUnit.MINUTES.toNanos(1);
    assertThat(save(archive)).isEqualTo(Fit.FITS);
    assertThat(archive.problems()).singleElement().asString().contains("has saved them");
  }

  @Test
  void saveThatWaitsForAHungDiskIsAProblem() throws IOException {
    RollbackArchive archive = open();
    state.rollbackGuard().onCommitted(LEADERSHIP, 3);
    archive.tick();
    assertThat(archive.save(ROLLBACK)).isEqualTo(Fit.BUSY);
    assertThat(archive.problems()).isEmpty();

    nowNanos += TimeUnit.MINUTES.toNanos(1);
    assertThat(archive.problems()).singleElement().asString().contains("is still saving");

    tasks.remove().run();
    assertThat(save(archive)).isEqualTo(Fit.FITS);
    assertThat(archive.problems()).singleElement().asString().contains("has saved them");
  }

  @Test
  void filesAreBoundedInSizeAndNumber() throws IOException {
    var files = new RollbackFiles(FileSystemStorage.of(directory), 1);
    for (int number = 0; number <= RollbackFiles.MAX_FILES; number++) {
      files.save(new Rollback(ROLLBACK.after(), new Revision(1, 3 + number), false), state.store());
    }
    assertThat(files.list())
        .hasSize(RollbackFiles.MAX_FILES)
        .startsWith("rollback-1.1-1.4-partial.jsonl");
    assertThat(Files.readAllLines(directory.resolve(files.list().get(0)))).hasSize(1);
  }

  @Test
  void commitPointSurvivesARestartUnlessItIsDamaged() throws IOException {
    RollbackArchive archive = open();
    state.rollbackGuard().onCommitted(LEADERSHIP, 3);
    archive.tick();
    tasks.remove().run();
    open();
    assertThat(state.rollbackGuard().committed()).isEqualTo(new CommitPoint(LEADERSHIP, 3));

    byte[] bytes = Files.readAllBytes(directory.resolve("committed"));
    bytes[30]++;
    Files.write(directory.resolve("committed"), bytes);
    open();
    assertThat(state.rollbackGuard().committed()).isEqualTo(CommitPoint.NONE);
  }
}
