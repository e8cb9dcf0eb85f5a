package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.offline.Verify;
import io.quorate.log.segment.SegmentFormat;
import io.quorate.log.snapshot.Snapshots;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.MemoryStorage;
import io.quorate.log.storage.Storage;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class SnapshotTaskTest {

  private static final LogSettings SETTINGS = new LogSettings(Fsync.NEVER, 4096, 100);

  private final MemoryStorage storage = new MemoryStorage(1);
  private final History history = new History();
  private long version;

  private LogProcess start() throws Exception {
    return LogProcess.start(storage, 99, SETTINGS);
  }

  private void appendMutations(LogProcess process, int mutations) {
    for (int i = 0; i < mutations; i++) {
      version++;
      Mutation mutation = new Mutation(Key.of("k" + version % 9), new byte[70], 1, version);
      process.append(history, journal -> journal.stored(mutation));
      process.log.drain();
    }
  }

  @Test
  void secondSnapshotReplacesTheFirstDespiteACrashAtAnyPoint() throws Exception {
    for (int first = 0; first < SnapshotCrash.OPERATIONS; first++) {
      for (int second = 0; second < SnapshotCrash.OPERATIONS; second++) {
        for (int seed = 0; seed < 4; seed++) {
          new SnapshotCrash(seed).run(seed % 2 == 0, first, second);
        }
      }
    }
  }

  @Test
  void snapshotCompletesOnlyAfterTheLogIsFsyncedPastItsContent() throws Exception {
    LogProcess process = start();
    appendMutations(process, 10);
    SnapshotTask run = process.log.beginSnapshot(process.state.stateHead(), process.state.walk());
    appendMutations(process, 3);
    assertThat(run.step()).isEqualTo(SnapshotTask.Step.WAITS_FOR_END_OF_LOG);
    run.captureLogEnd();
    SnapshotTask.Step step = run.step();
    while (step == SnapshotTask.Step.MORE) {
      step = run.step();
    }
    assertThat(step).isEqualTo(SnapshotTask.Step.WAITS_FOR_LOG);
    assertThat(run.step()).isEqualTo(SnapshotTask.Step.WAITS_FOR_LOG);
    assertThat(storage.list()).noneMatch(Snapshots::isName);
    assertThat(process.log.counts().fsynced()).isZero();
    process.log.drain();
    while (run.step() == SnapshotTask.Step.MORE) {
      assertThat(process.log.counts().fsynced()).isEqualTo(process.log.position());
    }
    assertThat(run.step()).isEqualTo(SnapshotTask.Step.DONE);
    assertThat(process.log.counts().snapshotVersion()).isEqualTo(10);
    storage.crash();
    assertThat(start().state.toString()).isEqualTo(history.through(Long.MAX_VALUE).toString());
  }

  @Test
  void snapshotDeletesSegmentsItMakesUnnecessary() throws Exception {
    LogProcess process = start();
    appendMutations(process, 200);
    assertThat(storage.list()).contains(SegmentFormat.name(1), SegmentFormat.name(4));
    long before = process.log.counts().logBytes();
    complete(process);
    assertThat(storage.list()).doesNotContain(SegmentFormat.name(1), SegmentFormat.name(4));
    assertThat(process.log.counts().logBytes()).isLessThan(before / 2);
    assertThat(process.log.snapshotDue(0)).isFalse();
  }

  @Test
  void deletionIsUrgentOnlyWhileWritesOrAShutdownWait() throws Exception {
    LogProcess process = start();
    appendMutations(process, 10);
    SnapshotTask task = process.log.beginSnapshot(process.state.stateHead(), process.state.walk());
    process.log.segments().pauseAfter(0);
    assertThat(task.isDeletionUrgent()).isTrue();
    process.log.segments().endPause();
    assertThat(task.isDeletionUrgent()).isFalse();
    task.hurryWhen(() -> true);
    assertThat(task.isDeletionUrgent()).isTrue();
  }

  private static void complete(LogProcess process) {
    LogTally tally = new LogTally();
    while (tally.of("snapshots done") + tally.of("snapshots aborted") == 0) {
      process.snapshot(tally);
    }
  }

  @Test
  void snapshotOnAFullDiskIsAbortedAndTheLogContinues() throws Exception {
    LogProcess process = start();
    appendMutations(process, 50);
    storage.setCapacityBytes(0);
    complete(process);
    assertThat(process.log.counts().snapshotVersion()).isZero();
    assertThat(storage.list()).noneMatch(file -> file.endsWith(Storage.UNFINISHED));
    appendMutations(process, 5);
    assertThat(process.failed).isNull();
    assertThat(process.persisted).isEqualTo(process.log.position());
    assertThat(process.log.snapshotDue(0)).isFalse();
  }

  @Test
  void failedWriteOrFsyncOfASnapshotFailsTheLog() throws Exception {
    for (boolean failFsync : new boolean[] {false, true}) {
      LogProcess process = start();
      appendMutations(process, 50);
      if (failFsync) {
        storage.failFsyncs(1);
      } else {
        storage.failWrites(1);
      }
      complete(process);
      assertThat(process.failed).isNotNull();
      assertThat(storage.list()).noneMatch(Snapshots::isName);
      process.close();
      storage.kill();
    }
  }

  @Test
  void brokenSnapshotIsReplacedByTheLogOrRefused() throws Exception {
    LogProcess process = start();
    appendMutations(process, 20);
    complete(process);
    process.close();
    storage.kill();
    MemoryStorage broken = storage.copy();
    String file = broken.list().stream().filter(Snapshots::isName).findFirst().orElseThrow();
    byte[] bytes = broken.bytes(file);
    bytes[bytes.length / 2] ^= 1;
    broken.replace(file, bytes);
    LogProcess again = new LogProcess(DataDirectory.open(broken, 1, 99), SETTINGS, () -> 0);
    assertThat(again.replay().toString()).isEqualTo(history.through(Long.MAX_VALUE).toString());
    broken.kill();
    broken.replace(file, bytes);
    broken.delete(SegmentFormat.name(1));
    assertThat(Verify.directory(storage)).contains("snapshot of 9 entries");
    org.assertj.core.api.Assertions.assertThatThrownBy(() -> Verify.directory(broken))
        .isInstanceOf(CorruptionException.class)
        .hasMessageContaining(file);
  }

  @Test
  @Tag("slow")
  void snapshotWritesManyEntriesInBoundedChunks() throws Exception {
    LogProcess process = start();
    List<Mutation> entries =
        java.util.stream.IntStream.range(0, 40)
            .mapToObj(i -> new Mutation(Key.of("large" + i), filled(i), 1, i))
            .toList();
    SnapshotTask run = process.log.beginSnapshot(process.state.stateHead(), entries.iterator());
    int steps = 0;
    while (run.step() != SnapshotTask.Step.WAITS_FOR_END_OF_LOG) {
      steps++;
    }
    assertThat(steps).isBetween(9, 14);
    run.captureLogEnd();
    while (run.step() != SnapshotTask.Step.DONE) {
      process.log.drain();
    }
    storage.kill();
    StateModel found = start().state;
    entries.forEach(entry -> assertThat(found.toString()).contains(entry.toString()));
  }

  @Test
  void largeSnapshotIsFsyncedWhileItIsWritten() throws Exception {
    LogProcess process = start();
    Mutation entry = new Mutation(Key.of("large"), filled(1), 1, 1);
    List<Mutation> entries =
        Collections.nCopies(2 * SnapshotTask.FSYNC_BYTES / entry.sizeBytes(), entry);
    SnapshotTask run = process.log.beginSnapshot(process.state.stateHead(), entries.iterator());
    storage.failFsyncs(1);

    SnapshotTask.Step step = run.step();
    while (step == SnapshotTask.Step.MORE) {
      step = run.step();
    }

    assertThat(step).as("before its end").isEqualTo(SnapshotTask.Step.ABORTED);
    assertThat(process.failed).isNotNull();
  }

  private static byte[] filled(int with) {
    byte[] value = new byte[70_000];
    Arrays.fill(value, (byte) with);
    return value;
  }
}
