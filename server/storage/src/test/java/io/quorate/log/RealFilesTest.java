package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import io.quorate.core.store.HeapRegions;
import io.quorate.core.store.Store;
import io.quorate.log.directory.ClockRecord;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.offline.Restore;
import io.quorate.log.offline.Verify;
import io.quorate.log.recovery.ReadProgress;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.snapshot.Snapshots;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.FileSystemStorage;
import io.quorate.log.storage.NoSpaceException;
import io.quorate.log.storage.RefusedException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log on the machine's own file system, with its threads. */
final class RealFilesTest {

  private static final LogSettings SETTINGS = new LogSettings(Fsync.ALWAYS, 64 << 10, 10_000);

  @TempDir Path temporary;

  private final AtomicLong persisted = new AtomicLong();
  private final AtomicReference<IOException> failure = new AtomicReference<>();

  private final Log.Listener listener =
      new Log.Listener() {
        @Override
        public void persisted(long position) {
          persisted.set(position);
        }

        @Override
        public void failed(IOException cause) {
          failure.set(cause);
        }
      };

  private static Mutation mutation(long version) {
    return new Mutation(Key.of("key" + version % 50), new byte[200], 1, version);
  }

  private Log open(Path directory, StateModel state)
      throws RefusedException, CorruptionException, IOException {
    DataDirectory data = DataDirectory.open(directory, 1, 77);
    Log log = new Log(data, SETTINGS, System::nanoTime, listener);
    try {
      log.replay(state, new ReadProgress());
      return log;
    } catch (CorruptionException refused) {
      data.close();
      throw refused;
    }
  }

  private void awaitPersisted(Log log) {
    await().pollDelay(1, TimeUnit.MILLISECONDS).until(() -> persisted.get() == log.position());
  }

  @Test
  void logRecoversAllPersistedRecordsAfterARestart() throws Exception {
    Path directory = temporary.resolve("a/b");
    StateModel model = new StateModel();
    Log log = open(directory, new StateModel());
    try (LogThreads threads = new LogThreads(log, Runnable::run)) {
      threads.start();
      for (int version = 1; version <= 2000; version++) {
        log.stored(mutation(version));
        model.stored(mutation(version));
        if (version == 1000) {
          awaitPersisted(log);
        }
        if (log.freeBytes() < 10_000) {
          awaitPersisted(log);
          await().until(() -> log.freeBytes() >= 10_000);
        }
      }
      awaitPersisted(log);
      assertThat(log.counts().fsyncs().count()).isPositive();
      assertThat(log.counts().queueBytes()).isZero();
      assertThat(log.counts().logBytes()).isGreaterThan(log.position());
    }
    StateModel found = new StateModel();
    open(directory, found).close();
    assertThat(found.toString()).isEqualTo(model.toString());
    assertThat(failure.get()).isNull();
    assertThat(Verify.of(directory).text())
        .contains("incarnation 000000000000004d", "version 2000", "2000 records", "a clean end");
  }

  @Test
  void snapshotIsWrittenWhileTheLogRuns() throws Exception {
    Log log = open(temporary, new StateModel());
    StateModel state = new StateModel();
    try (LogThreads threads = new LogThreads(log, Runnable::run)) {
      threads.start();
      for (int version = 1; version <= 100; version++) {
        log.stored(mutation(version));
        state.stored(mutation(version));
      }
      assertThat(log.snapshotDue(0)).isTrue();
      assertThat(threads.beginSnapshot(state.stateHead(), new Store(HeapRegions.NONE))).isTrue();
      await().until(() -> log.counts().snapshotVersion() == 100);
      assertThat(log.snapshotDue(0)).isFalse();
    }
    Verify.Finding finding = Verify.of(temporary);
    assertThat(finding.valid()).as(finding.text()).isTrue();
    assertThat(finding.text()).contains("snapshot of 0 entries, then 0 records");
  }

  @Test
  void directoryIsLockedToOneProcessAndOneMinWriteQuorum() throws Exception {
    DataDirectory held = DataDirectory.open(temporary, 2, 5);
    assertThat(held.incarnation()).isEqualTo(5);
    assertThatThrownBy(() -> DataDirectory.open(temporary, 2, 6))
        .isInstanceOf(RefusedException.class)
        .hasMessage(temporary + " is in use by another process");
    held.close();
    assertThatThrownBy(() -> DataDirectory.open(temporary, 3, 6))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("MIN_WRITE_QUORUM=2, not 3");
    try (DataDirectory again = DataDirectory.open(temporary, 2, 6)) {
      assertThat(again.incarnation()).isEqualTo(5);
    }
  }

  @Test
  void directoryOfAnotherFormatIsRefusedAndNotReportedAsDamaged() throws Exception {
    DataDirectory.open(temporary, 1, 5).close();
    Path identity = temporary.resolve("identity");
    byte[] earlier = Arrays.copyOf(Files.readAllBytes(identity), 28);
    earlier[11] = 1;
    Files.write(identity, earlier);
    assertThatThrownBy(() -> DataDirectory.open(temporary, 1, 6))
        .isInstanceOf(RefusedException.class)
        .hasMessage(temporary + " has format 1, and this program reads 3 to 9");
    earlier[11] = 10;
    Files.write(identity, earlier);
    assertThatThrownBy(() -> DataDirectory.open(temporary, 1, 6))
        .isInstanceOf(RefusedException.class)
        .hasMessage(
            temporary
                + " has format 10, and this program reads 3 to 9: a newer release wrote it; open it with that"
                + " release or a later one");
  }

  @Test
  void quorumPolicyIsRecovered() throws Exception {
    Membership members =
        new Membership(List.of("http://a", "http://b", "http://c"), 0, 1, 0, 0)
            .with(new QuorumPolicy(3, 4, 2, QuorumPolicy.Mode.LOWERED, true));
    Log log = open(temporary, new StateModel());
    log.membership(members);
    log.close();

    NodeState state = new NodeState(1 << 20);
    Log again = new Log(DataDirectory.open(temporary, 1, 77), SETTINGS, System::nanoTime, listener);
    again.replay(state.replay(), new ReadProgress());
    again.close();
    assertThat(state.membership()).isEqualTo(members);
  }

  @Test
  void gracePeriodIsRecovered() throws Exception {
    Key key = Key.of("lease");
    Log log = open(temporary, new StateModel());
    log.stored(new Mutation(key, new byte[1], 1, 1, Attributes.expiring(1, 7)));
    log.stored(new Mutation(key, new byte[1], 1, 2, Attributes.expiring(1, 7, 10_000)));
    log.close();

    NodeState state = new NodeState(1 << 20);
    Log again = new Log(DataDirectory.open(temporary, 1, 77), SETTINGS, System::nanoTime, listener);
    again.replay(state.replay(), new ReadProgress());
    again.close();
    assertThat(state.store().newest(key)).extracting(Entry::graceMillis).isEqualTo(10_000L);
  }

  @Test
  void directoryKeepsItsIdentityAcrossAMembershipChange() throws Exception {
    long aheadMillis = 70;
    try (DataDirectory data = DataDirectory.open(temporary, 1, 77)) {
      data.storeClock(new ClockRecord(1, 2, 3, 4), aheadMillis);
    }
    byte[] identity = Files.readAllBytes(temporary.resolve("identity"));
    Membership first = new Membership(List.of("http://a:1", "http://b:1"), 1, 1, 5, 9);
    Log log = open(temporary, new StateModel());
    log.membership(first);
    log.close();
    StateModel unchanged = new StateModel();
    log = open(temporary, unchanged);
    assertThat(unchanged.stateHead().membership()).isEqualTo(first);
    assertThat(temporary.resolve("identity")).hasBinaryContent(identity);

    Membership withLearner = first.withLearner("http://c:1", 0).atEpoch(8);
    log.membership(withLearner);
    log.close();
    for (int start = 0; start < 2; start++) {
      StateModel changed = new StateModel();
      open(temporary, changed).close();
      assertThat(changed.stateHead().membership()).isEqualTo(withLearner);
    }
    try (DataDirectory data = DataDirectory.open(temporary, 1, 78)) {
      assertThat(data.incarnation()).isEqualTo(77);
      assertThat(data.clockOffsetMillis()).isEqualTo(aheadMillis);
      data.storeReadLease(5_000);
    }
    assertThat(Verify.of(temporary).valid()).isTrue();
  }

  @Test
  void directoryRemembersTheLatestReadLeaseDuration() throws Exception {
    try (DataDirectory data = DataDirectory.open(temporary, 1, 5)) {
      assertThat(data.readLeaseNanos()).isZero();
      data.storeReadLease(5_000);
    }
    try (DataDirectory data = DataDirectory.open(temporary, 1, 6)) {
      assertThat(data.readLeaseNanos()).isEqualTo(5_000);
      assertThat(data.incarnation()).isEqualTo(5);
      data.storeReadLease(700);
    }
    try (DataDirectory data = DataDirectory.open(temporary, 1, 6)) {
      assertThat(data.readLeaseNanos()).isEqualTo(700);
    }
  }

  @Test
  void directoryWithForeignFilesIsRefused() throws Exception {
    Files.writeString(temporary.resolve("letter.txt"), "dear");
    assertThatThrownBy(() -> DataDirectory.open(temporary, 1, 6))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("neither empty nor a data directory");
    assertThat(Verify.of(temporary).valid()).isFalse();
  }

  @Test
  void directoryWithOnlyRollbackFilesCountsAsEmptyAndKeepsThem() throws Exception {
    Path saved = Files.writeString(temporary.resolve("rollback-1.41-1.43.jsonl"), "lost writes");

    try (DataDirectory data = DataDirectory.open(temporary, 1, 6)) {
      assertThat(data.incarnation()).isEqualTo(6);
    }

    assertThat(saved).hasContent("lost writes");
  }

  @Test
  void snapshotFileIsRestoredAsANewIncarnation() throws Exception {
    StateModel state = new StateModel();
    for (int version = 1; version <= 3000; version++) {
      state.stored(new Mutation(Key.of("key" + version), new byte[200], 1, version));
    }
    Path file = temporary.resolve("backup");
    write(file, state, 0);
    assertThat(Verify.of(file).text()).contains("version 3000, 3000 entries");
    Path directory = temporary.resolve("restored");
    assertThat(Restore.run(file, directory, 77).entries()).isEqualTo(3000);
    assertThat(Verify.of(directory).text()).contains("version 3000", "snapshot of 3000 entries");
    StateModel found = new StateModel();
    open(directory, found).close();
    assertThat(found.toString()).isEqualTo(state.toString());
    assertThatThrownBy(() -> Restore.run(file, directory, 78))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("not empty");
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
    assertThat(Verify.of(file).valid()).isFalse();
    Path none = temporary.resolve("none");
    assertThatThrownBy(() -> Restore.run(file, none, 78)).isInstanceOf(CorruptionException.class);
    assertThat(none).doesNotExist();
    write(file, state, 9);
    assertThatThrownBy(() -> Restore.run(file, none, 78)).isInstanceOf(RefusedException.class);
  }

  @Test
  void restoredDirectoryWithoutAnIntactSnapshotIsRefused() throws Exception {
    StateModel state = new StateModel();
    for (int version = 1; version <= 100; version++) {
      state.stored(mutation(version));
    }
    Path file = temporary.resolve("backup");
    write(file, state, 0);
    Path directory = temporary.resolve("restored");
    Restore.run(file, directory, 77);
    Log log = open(directory, new StateModel());
    log.stored(mutation(101));
    log.close();
    Path snapshot;
    try (Stream<Path> files = Files.list(directory)) {
      snapshot = files.filter(each -> each.toString().contains("snapshot-")).findFirst().get();
    }
    byte[] bytes = Files.readAllBytes(snapshot);
    for (int at : new int[] {0, bytes.length / 2, bytes.length - 1}) {
      byte[] corrupted = bytes.clone();
      corrupted[at] ^= 4;
      Files.write(snapshot, corrupted);
      assertThatThrownBy(() -> open(directory, new StateModel()))
          .as("byte %d", at)
          .isInstanceOf(CorruptionException.class);
      assertThat(Verify.of(directory).valid()).isFalse();
    }
    Files.delete(snapshot);
    assertThatThrownBy(() -> open(directory, new StateModel()))
        .isInstanceOf(CorruptionException.class);
    Files.write(snapshot, bytes);
    StateModel found = new StateModel();
    open(directory, found).close();
    assertThat(found.lastVersion()).isEqualTo(101);
  }

  @Test
  void interruptedRestoreCanBeRepeated() throws Exception {
    StateModel state = new StateModel();
    state.stored(mutation(1));
    Path file = temporary.resolve("backup");
    write(file, state, 0);
    Path directory = Files.createDirectory(temporary.resolve("restored"));
    Files.createFile(directory.resolve("lock"));
    Files.write(directory.resolve(Snapshots.name(1) + Storage.UNFINISHED), new byte[7]);
    assertThat(Restore.run(file, directory, 77).entries()).isOne();
    StateModel found = new StateModel();
    open(directory, found).close();
    assertThat(found.toString()).isEqualTo(state.toString());
  }

  @Test
  void voteIsPersistedOnlyAfterAnFsyncWhateverThePolicy() throws Exception {
    DataDirectory data = DataDirectory.open(temporary, 1, 77);
    LogSettings never = new LogSettings(Fsync.NEVER, 64 << 10, 10_000);
    Log log = new Log(data, never, System::nanoTime, listener);
    log.replay(new StateModel(), new ReadProgress());
    log.stored(mutation(1));
    log.drain();
    long written = log.position();
    assertThat(persisted.get()).isEqualTo(written);
    assertThat(log.counts().fsynced()).isLessThan(written);
    log.voted(new Leadership(5, 6));
    log.drain();
    assertThat(persisted.get()).isEqualTo(log.position());
    assertThat(log.counts().fsynced()).isEqualTo(log.position());
    log.close();
  }

  @Test
  void snapshotThatFailsFromABugDoesNotBlockTheNextOne() throws Exception {
    Log log = open(temporary, new StateModel());
    try (LogThreads threads =
        new LogThreads(
            log,
            task -> {
              throw new IllegalStateException("planted");
            })) {
      threads.start();
      assertThat(threads.beginSnapshot(new StateModel().stateHead(), new Store(HeapRegions.NONE)))
          .isTrue();
      await()
          .until(
              () ->
                  threads.beginSnapshot(new StateModel().stateHead(), new Store(HeapRegions.NONE)));
    }
    assertThat(failure.get()).isNull();
  }

  private static void write(Path file, StateModel state, long through) throws IOException {
    var writer =
        new SnapshotFile.Writer(new SnapshotFile.Head(3, 1, 0, state.stateHead(), List.of()));
    try (FileChannel out =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      out.write(writer.bytes());
      for (var entries = state.walk(); entries.hasNext(); ) {
        if (writer.add(entries.next())) {
          out.write(writer.bytes());
        }
      }
      out.write(writer.end(through));
    }
  }

  @Test
  void logStopsBeforeTheFileSystemIsFullAndResumesOnceSpaceIsFree() throws Exception {
    Path mount = Files.createDirectory(temporary.resolve("full"));
    Assumptions.assumeTrue(
        run("mount", "-t", "tmpfs", "-o", "size=1m", "none", mount.toString()),
        "no tmpfs can be mounted here: a full file system is not tested");
    try {
      Path ballast = mount.resolve("lost+found");
      Log log = open(mount, new StateModel());
      long version = fillUp(log, ballast);
      assertThat(failure.get()).isNull();
      assertThat(persisted.get()).isEqualTo(log.position());
      assertThat(log.isFull()).isTrue();
      Files.delete(ballast);
      log.skipped(version);
      await().atMost(10, TimeUnit.SECONDS).until(() -> log.drain() > 0 && log.freeBytes() > 20_000);
      assertThat(log.isFull()).isFalse();
      log.stored(mutation(version + 1));
      log.drain();
      assertThat(persisted.get()).isEqualTo(log.position());
      log.close();
      StateModel found = new StateModel();
      open(mount, found).close();
      assertThat(found.lastVersion()).isEqualTo(version + 1);
    } finally {
      run("umount", mount.toString());
    }
  }

  @Test
  void fullDeviceIsRecognisedInAnySystemLanguage() throws Exception {
    Path full = Path.of("/dev/full");
    Assumptions.assumeTrue(Files.exists(full), "no device here is always full");
    Files.createSymbolicLink(temporary.resolve("full"), full);
    try (StorageFile file = FileSystemStorage.of(temporary).open("full")) {
      assertThatThrownBy(() -> file.write(java.nio.ByteBuffer.allocate(1), 0))
          .isInstanceOf(NoSpaceException.class);
    }
  }

  /**
   * Fills the file system with a ballast file, then appends mutations while the log has capacity.
   */
  private static long fillUp(Log log, Path ballast) throws IOException {
    try (FileChannel out =
        FileChannel.open(ballast, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      while (true) {
        out.write(java.nio.ByteBuffer.allocate(1000));
      }
    } catch (IOException full) {
      assertThat(full).hasMessageContaining("No space");
    }
    long version = 0;
    while (log.freeBytes() >= mutation(version + 1).sizeBytes()) {
      version++;
      log.stored(mutation(version));
      log.drain();
    }
    assertThat(version).isGreaterThan(20);
    return version + 1;
  }

  private static boolean run(String... command) throws Exception {
    try {
      return new ProcessBuilder(command).start().waitFor() == 0;
    } catch (IOException missing) {
      return false;
    }
  }
}
