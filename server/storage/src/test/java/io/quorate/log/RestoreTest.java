package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.directory.SecuredFile;
import io.quorate.log.offline.Restore;
import io.quorate.log.offline.RestoreTarget;
import io.quorate.log.offline.Verify;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.snapshot.Snapshots;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.DirectoryIdentity;
import io.quorate.log.storage.MemoryStorage;
import io.quorate.log.storage.NoSpaceException;
import io.quorate.log.storage.RefusedException;
import io.quorate.log.storage.UnsecuredStart;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Directories restored from a snapshot file: damaged afterwards, or not completed. */
final class RestoreTest {

  private static final LogSettings SETTINGS = new LogSettings(Fsync.ALWAYS, 1536, 100_000);
  private static final DirectoryIdentity IDENTITY =
      new DirectoryIdentity(99, 1, 0, 0, DataDirectory.FORMAT);
  private static final String SNAPSHOT = Snapshots.name(1);

  @TempDir Path temporary;

  private final StateModel state = new StateModel();
  private Path backup = Path.of("");

  @BeforeEach
  void write() throws IOException {
    for (int version = 1; version <= 5; version++) {
      state.stored(mutation(version));
    }
    backup = temporary.resolve("backup");
    var writer =
        new SnapshotFile.Writer(
            new SnapshotFile.Head(3, 1, 0, state.stateHead(), List.of(), UnsecuredStart.REFUSE));
    try (FileChannel out =
        FileChannel.open(backup, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      out.write(writer.bytes());
      for (var entries = state.walk(); entries.hasNext(); ) {
        assertThat(writer.add(entries.next())).isFalse();
      }
      out.write(writer.end(0));
    }
  }

  private static Mutation mutation(long version) {
    return new Mutation(Key.of("key" + version), new byte[3], 1, version);
  }

  private static LogProcess start(MemoryStorage storage) throws Exception {
    return LogProcess.start(storage, 77, SETTINGS);
  }

  private MemoryStorage restored() throws Exception {
    MemoryStorage storage = new MemoryStorage(1);
    Restore.into(storage, backup, IDENTITY.incarnation());
    storage.crash();
    return storage;
  }

  /** A restored directory that was started and then filled two segments. */
  private MemoryStorage writtenTo() throws Exception {
    MemoryStorage storage = restored();
    LogProcess process = start(storage);
    assertThat(process.state.toString()).isEqualTo(state.toString());
    for (int version = 6; version <= 60; version++) {
      process.log.stored(mutation(version));
      process.drain();
    }
    process.close();
    storage.kill();
    return storage;
  }

  private static void assertRefused(MemoryStorage damaged, String description) {
    var before = damaged.fingerprint();
    assertThatThrownBy(() -> start(damaged))
        .as(description)
        .isInstanceOf(CorruptionException.class)
        .hasMessageContaining(", byte ");
    assertThat(damaged.fingerprint()).as(description).isEqualTo(before);
    assertThatThrownBy(() -> Verify.directory(damaged))
        .as(description)
        .isInstanceOf(CorruptionException.class);
  }

  private static void assertRefusedWithoutItsSnapshot(MemoryStorage intact, String snapshot)
      throws Exception {
    byte[] bytes = intact.bytes(snapshot);
    for (int bit = 0; bit < bytes.length * 8; bit++) {
      MemoryStorage flipped = intact.copy();
      byte[] corrupted = bytes.clone();
      corrupted[bit / 8] ^= (byte) (1 << bit % 8);
      flipped.replace(snapshot, corrupted);
      assertRefused(flipped, "bit " + bit);
    }
    for (int length = 0; length < bytes.length; length++) {
      MemoryStorage cut = intact.copy();
      cut.replace(snapshot, Arrays.copyOf(bytes, length));
      assertRefused(cut, "cut at " + length);
    }
  }

  @Test
  void restoredDirectoryWithNewWritesIsRefusedWithoutItsSnapshot() throws Exception {
    MemoryStorage intact = writtenTo();
    assertRefusedWithoutItsSnapshot(intact, SNAPSHOT);
    MemoryStorage deleted = intact.copy();
    deleted.delete(SNAPSHOT);
    assertRefused(deleted, "deleted");
    LogProcess process = start(intact);
    assertThat(process.state.lastVersion()).isEqualTo(60);
    assertThat(process.state.toString()).contains("key1", "key5", "key60");
  }

  @Test
  void unusedRestoredDirectoryIsRefusedWithoutItsSnapshot() throws Exception {
    MemoryStorage intact = restored();
    assertRefusedWithoutItsSnapshot(intact, SNAPSHOT);
    MemoryStorage deleted = intact.copy();
    deleted.delete(SNAPSHOT);
    assertRefused(deleted, "deleted");
  }

  @Test
  void directoryIsRefusedWhenTheSnapshotItsLogStartsFromIsUnreadable() throws Exception {
    MemoryStorage storage = new MemoryStorage(1);
    LogProcess process = start(storage);
    SnapshotTask run = process.log.beginSnapshot(state.stateHead(), state.walk());
    SnapshotTask.Step step = run.step();
    while (step != SnapshotTask.Step.DONE) {
      run.captureLogEnd();
      step = run.step();
    }
    process.log.stored(mutation(6));
    process.close();
    storage.kill();
    assertRefusedWithoutItsSnapshot(storage, Snapshots.name(0));
  }

  private static SnapshotFile.Summary fromPipe(byte[] bytes, Path directory) throws Exception {
    try (RestoreTarget target = RestoreTarget.claim(directory)) {
      return Restore.fromStream(
          "pipe", Channels.newChannel(new ByteArrayInputStream(bytes)), target, 9);
    }
  }

  private static void assertUnfinished(Path directory) {
    assertThatThrownBy(() -> DataDirectory.open(directory, 1, 77))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("has an unfinished restore; run the restore again");
  }

  @Test
  void noNodeStartsAfterATruncatedStreamAndACompleteOneCanFollow() throws Exception {
    byte[] bytes = Files.readAllBytes(backup);
    for (int length : List.of(0, bytes.length - 1)) {
      Path directory = temporary.resolve("piped-" + length);
      assertThatThrownBy(() -> fromPipe(Arrays.copyOf(bytes, length), directory))
          .isInstanceOf(CorruptionException.class);
      assertUnfinished(directory);
      assertThat(fromPipe(bytes, directory).entries()).isEqualTo(5);
    }
  }

  @Test
  void noNodeStartsAfterARestoreThatHasOnlyBegunToReadOrAfterARefusedRepetition() throws Exception {
    Path directory = temporary.resolve("restored");
    RestoreTarget.claim(directory).close();
    assertUnfinished(directory);
    assertThat(Verify.of(directory).text()).contains("has an unfinished restore");

    Path broken = Files.write(temporary.resolve("broken"), new byte[100]);
    assertThatThrownBy(() -> Restore.run(broken, directory, 99))
        .isInstanceOf(CorruptionException.class);
    assertUnfinished(directory);
  }

  @Test
  void repeatedRestoreDeletesNoForeignFile() throws Exception {
    Path directory = temporary.resolve("restored");
    RestoreTarget.claim(directory).close();
    Path copy = Files.copy(backup, directory.resolve("only-copy"));
    assertThatThrownBy(() -> fromPipe(Files.readAllBytes(copy), directory))
        .hasMessageContaining("it has \"only-copy\"; move that away");
    assertThat(copy).exists();
  }

  @Test
  void restoredClusterElectsItsLeaders() throws Exception {
    assertThat(DataDirectory.open(restored(), 1, 77).automaticFailover()).isTrue();
  }

  @Test
  void restoreKilledAnywhereIsCompleteOrCanBeRepeated() throws Exception {
    int again = 0;
    int complete = 0;
    for (int seed = 0; seed < 40; seed++) {
      for (int operations = 0; operations < 100; operations++) {
        MemoryStorage storage = new MemoryStorage(seed);
        storage.crashAfter(operations);
        try {
          Restore.into(storage, backup, IDENTITY.incarnation());
          break;
        } catch (MemoryStorage.SimulatedCrash died) {
          storage.killOrCrash(seed);
        }
        if (storage.has(DataDirectory.IDENTITY)) {
          complete++;
          assertThatThrownBy(() -> Restore.into(storage, backup, IDENTITY.incarnation()))
              .isInstanceOf(RefusedException.class);
        } else {
          again++;
          if (!storage.list().isEmpty()) {
            assertThatThrownBy(() -> start(storage)).hasMessageContaining("unfinished restore");
          }
          Restore.into(storage, backup, IDENTITY.incarnation());
        }
        storage.killOrCrash(seed);
        LogProcess process = start(storage);
        assertThat(process.state.toString())
            .as("seed %d, after %d operations", seed, operations)
            .isEqualTo(state.toString());
        assertThat(SecuredFile.read(storage)).isEqualTo(UnsecuredStart.REFUSE);
        process.close();
        assertThat(storage.has(DataDirectory.UNFINISHED_RESTORE)).isFalse();
      }
    }
    assertThat(again).isBetween(300, 3_900);
    assertThat(complete).isGreaterThan(20);
  }

  @Test
  void failedRestoreCanBeRepeated() throws Exception {
    MemoryStorage storage = new MemoryStorage(1);
    storage.failWrites(1);
    assertThatThrownBy(() -> Restore.into(storage, backup, IDENTITY.incarnation()))
        .isInstanceOf(IOException.class);
    storage.failFsyncs(1);
    assertThatThrownBy(() -> Restore.into(storage, backup, IDENTITY.incarnation()))
        .isInstanceOf(IOException.class);
    storage.setCapacityBytes(100);
    assertThatThrownBy(() -> Restore.into(storage, backup, IDENTITY.incarnation()))
        .isInstanceOf(NoSpaceException.class);
    assertThat(storage.has(DataDirectory.IDENTITY)).isFalse();
    storage.setCapacityBytes(10_000);
    Restore.into(storage, backup, IDENTITY.incarnation());
    assertThat(start(storage).state.toString()).isEqualTo(state.toString());
  }

  @Test
  void restoreOfABrokenFileLeavesNothingBehind() throws Exception {
    byte[] bytes = Files.readAllBytes(backup);
    Path broken = temporary.resolve("broken");
    Files.write(broken, Arrays.copyOf(bytes, bytes.length - 1));
    Path parent = Files.createDirectory(temporary.resolve("parent"));
    Path directory = parent.resolve("new/restored");
    for (Path target : List.of(parent, directory)) {
      assertThatThrownBy(() -> Restore.run(broken, target, 99))
          .isInstanceOf(CorruptionException.class);
      assertThat(parent).isEmptyDirectory();
    }
    assertThat(Restore.run(backup, directory, 99).entries()).isEqualTo(5);
    assertThat(Verify.of(directory).text()).contains("version 5", "a clean end");
  }

  @Test
  void dataDirectoryWithoutIdentityIsNotMistakenForAnUnfinishedRestore() throws Exception {
    MemoryStorage storage = new MemoryStorage(1);
    LogProcess process = start(storage);
    process.append(new History(), journal -> journal.voted(new Leadership(1, 1)));
    process.close();
    storage.delete(DataDirectory.IDENTITY);
    var before = storage.fingerprint();
    assertThatThrownBy(() -> Restore.into(storage, backup, IDENTITY.incarnation()))
        .isInstanceOf(RefusedException.class);
    assertThat(storage.fingerprint()).isEqualTo(before);
  }
}
