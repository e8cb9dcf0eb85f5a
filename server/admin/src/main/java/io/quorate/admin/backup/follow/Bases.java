package io.quorate.admin.backup.follow;

import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.admin.backup.cluster.ClusterException;
import io.quorate.admin.backup.cluster.LeaderStatus;
import io.quorate.admin.backup.folder.BaseFile;
import io.quorate.admin.backup.folder.Catalog;
import io.quorate.admin.backup.folder.DamagedFileException;
import io.quorate.admin.backup.folder.FileHeader;
import io.quorate.admin.backup.folder.FileNames;
import io.quorate.admin.backup.folder.Lineage;
import io.quorate.admin.backup.folder.RecordedRun;
import io.quorate.admin.backup.follow.FreeSpace.Borrower;
import io.quorate.client.http.StreamedResponse;
import io.quorate.command.CommandException;
import io.quorate.command.SavedFile;
import io.quorate.core.state.StateHead;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.FileFailure;
import io.quorate.log.storage.NoSpaceException;
import io.quorate.log.storage.OwnerOnly;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Takes bases and deletes old files on a thread of its own, while writes are recorded. */
final class Bases implements AutoCloseable {

  private static final long POLL_MILLIS = 50;
  private static final long WAKE_MILLIS = 250;
  private static final long MIN_CHECK_MILLIS = 500;
  private static final long MAX_CHECK_MILLIS = 60_000;
  private static final int BUFFER_BYTES = 256 << 10;

  /** One fsync of a whole base could delay those of the writes by seconds. */
  private static final int BYTES_PER_FSYNC = 16 << 20;

  private final FolderLock lock;
  private final FolderWriter writer;
  private final Cluster cluster;
  private final Retention retention;
  private final FreeSpace space;
  private final Cleaner cleaner;
  private final Reporter reporter;
  private final RejectionTimer rejections = new RejectionTimer();

  /** An interrupt would close the writer's file, so the thread is stopped with this. */
  private final CountDownLatch stopped = new CountDownLatch(1);

  private final Thread thread = new Thread(this::run, "bases");

  /** The head of a new leader's snapshot, until a base is known to have its members. */
  private final AtomicReference<SnapshotFile.@Nullable Head> newLeader = new AtomicReference<>();

  /** What has ended the thread: a CommandException or an IOException that no retry can cure. */
  private volatile @Nullable Exception failure;

  /** The newest base, once it was read in full and found intact; null while a base is due. */
  private @Nullable BaseFile verified;

  /** The run whose newest base is known to be intact; null if there is none. */
  private volatile @Nullable Long restorableRun;

  /** The size of the newest base, which the next one is expected to have too. */
  private long baseBytes;

  Bases(
      FolderLock lock,
      FolderWriter writer,
      Cluster cluster,
      Retention retention,
      FreeSpace space,
      Reporter reporter) {
    this.lock = lock;
    this.writer = writer;
    this.cluster = cluster;
    this.retention = retention;
    this.space = space;
    this.cleaner = new Cleaner(lock, retention, space, reporter);
    this.reporter = reporter;
    thread.setDaemon(true);
  }

  void start() {
    thread.start();
  }

  /** Only a base has the members and the mark of a secured cluster, so a change needs a new one. */
  void onNewLeader(SnapshotFile.Head head) {
    newLeader.set(head);
  }

  /** The age of the latest moment; empty while no base makes that moment restorable. */
  Optional<Duration> restorableAge() {
    return Optional.ofNullable(restorableRun).flatMap(writer::savedAge);
  }

  /** A thread that has ended must end the backup, which would get no more bases. */
  void checkAlive() throws CommandException, IOException {
    if (thread.isAlive()) {
      return;
    }
    if (failure instanceof CommandException failed) {
      throw failed;
    }
    if (failure instanceof IOException failed) {
      throw failed;
    }
    throw new IllegalStateException("the thread that takes bases has failed");
  }

  private void run() {
    long intervalMillis =
        Math.min(
            MAX_CHECK_MILLIS, Math.max(MIN_CHECK_MILLIS, retention.baseInterval().toMillis() / 4));
    long backoffMillis = MIN_CHECK_MILLIS;
    try {
      while (!writer.isRecording() && pause(POLL_MILLIS)) {
        // The cluster is not reachable yet.
      }
      while (pause(0)) {
        FileHeader.Origin origin = writer.origin();
        long spareBytes = space.spareBytes();
        boolean succeeded = maintain();
        long waitMillis = succeeded ? intervalMillis : backoffMillis;
        backoffMillis = succeeded ? MIN_CHECK_MILLIS : Math.min(2 * waitMillis, MAX_CHECK_MILLIS);
        awaitNextCheck(waitMillis, origin, Math.max(spareBytes, space.spareBytes()));
      }
    } catch (CommandException | IOException failed) {
      failure = failed;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Ends early for a new run or leader, a changed base, or a disk that is filling up. */
  private void awaitNextCheck(long millis, FileHeader.@Nullable Origin origin, long spareBytes)
      throws InterruptedException {
    for (long waited = 0; waited < millis && pause(WAKE_MILLIS); waited += WAKE_MILLIS) {
      if (!Objects.equals(origin, writer.origin())
          || (verified != null && newLeader.get() != null)
          || (verified != null && verified.path().toFile().length() != verified.base().bytes())
          || (space.isLow(baseBytes)
              && spareBytes - space.spareBytes() > space.marginBytes() / 4)) {
        return;
      }
    }
  }

  /** Returns false if the backup has stopped. */
  private boolean pause(long millis) throws InterruptedException {
    return !stopped.await(millis, TimeUnit.MILLISECONDS);
  }

  /** Returns false if a base is still due. */
  private boolean maintain() throws CommandException, IOException, InterruptedException {
    String reason;
    try {
      Catalog catalog = clean();
      SnapshotFile.Head leader = newLeader.get();
      boolean compacting =
          space.isLow(baseBytes) && cleaner.canMakeSpace(catalog) && cleaner.gainsFromBase(catalog);
      if (needsBase(catalog, leader) || compacting) {
        if (compacting || catalog.bases().isEmpty()) {
          RecordedRun run = catalog.lastRun();
          boolean isFirst = run == null || run.bases().isEmpty();
          space.lendTo(isFirst ? Borrower.BASE_AND_WRITES : Borrower.BASE);
        }
        takeBase();
        rejections.onSuccess();
        clean();
      }
      newLeader.compareAndSet(leader, null);
      return true;
    } catch (ClusterException failed) {
      rejections.onFailure(failed, System.nanoTime());
      reason = failed.line();
    } catch (DamagedFileException download) {
      if (download.isUnreadable()) {
        throw new IOException(download.line(), download);
      }
      reason = download.line();
    } catch (IOException failed) {
      if (!FileFailure.isNoSpace(failed)) {
        throw failed;
      }
      reason = FileFailure.describe(failed);
    } finally {
      space.lendTo(Borrower.NONE);
    }
    verified = null;
    if (pause(0)) {
      reporter.warn(Reporter.Topic.BASE, "no base was saved, trying again: " + reason);
    }
    return false;
  }

  /** Deletes what has expired or does not fit, and returns the catalog. */
  private Catalog clean() throws CommandException, IOException, InterruptedException {
    lock.check();
    Catalog catalog = Catalog.read(lock.folder());
    baseBytes = catalog.newestBaseBytes();
    if (!catalog.problems().isEmpty()) {
      reporter.warn(Reporter.Topic.DAMAGE, String.join("; ", catalog.problems()));
      if (!catalog.bases().isEmpty()) {
        // No moment needs the files before the first usable base, so their damage is no problem.
        writer.announceExpiry(catalog.bases().get(0).base().firstFile());
      }
    }
    cleaner.expire(catalog, writer);
    while (pause(0) && space.isLow(baseBytes) && cleaner.canMakeSpace(catalog)) {
      catalog = Catalog.read(lock.folder());
      if (!cleaner.dropOldest(catalog, writer)) {
        break;
      }
    }
    return catalog;
  }

  private boolean needsBase(Catalog catalog, SnapshotFile.@Nullable Head leader)
      throws DamagedFileException {
    RecordedRun run = catalog.lastRun();
    if (run == null || run.bases().isEmpty()) {
      restorableRun = null;
      return true;
    }
    if (retention.needsBase(run, System.currentTimeMillis())) {
      return true;
    }
    BaseFile newest = run.bases().get(run.bases().size() - 1);
    boolean wasRead = verified != null && verified.path().equals(newest.path());
    if (cleaner.isKnownDamaged(newest) || (!wasRead && !cleaner.isIntact(newest))) {
      restorableRun = null;
      return true;
    }
    restorableRun = run.origin().run();
    if (leader != null && !hasSameConfiguration(leader, BaseFile.headOf(newest.path()))) {
      return true;
    }
    verified = newest;
    return false;
  }

  private static boolean hasSameConfiguration(SnapshotFile.Head one, SnapshotFile.Head other) {
    return Set.copyOf(one.members()).equals(Set.copyOf(other.members()))
        && one.unsecuredStart() == other.unsecuredStart();
  }

  private void takeBase()
      throws ClusterException, DamagedFileException, IOException, InterruptedException {
    requireSpace(baseBytes);
    LeaderStatus leader = cluster.findLeader();
    Path unfinished = lock.folder().resolve(FileNames.UNFINISHED_BASE);
    FolderWriter.BaseStart start = writer.startBase();
    try {
      download(leader, unfinished);
      FileHeader.Base base = BaseFile.describe(unfinished, start.file());
      StateHead head = new BaseFile(unfinished, base, 0).read(entry -> {}, bytes -> {}).state();
      if (!head.intact() || head.appliedVersion() != head.lastVersion()) {
        throw new ClusterException("the snapshot came from a node that lacks some writes");
      }
      Lineage lineage = Lineage.of(head.epochState());
      awaitConfirmation(start, lineage, head.lastVersion());
      Path path = writer.publish(start, lineage, unfinished, base);
      if (path == null) {
        throw new ClusterException("the snapshot was not confirmed before a failover or a gap");
      }
      verified = new BaseFile(path, base, 0);
      restorableRun = start.run();
      reporter.base(path, base.revision(), base.bytes());
    } finally {
      if (lock.isHeld()) {
        Files.deleteIfExists(unfinished);
      }
    }
  }

  private void requireSpace(long bytes) throws NoSpaceException {
    if (!space.allowsBase(bytes)) {
      throw new NoSpaceException(
          "the disk of "
              + lock.folder()
              + " has too little space for a base and "
              + space.describeReserve()
              + "; "
              + space.remedy());
    }
  }

  private void awaitConfirmation(FolderWriter.BaseStart start, Lineage lineage, long version)
      throws ClusterException, IOException, InterruptedException {
    long waitedMillis = 0;
    while (writer.check(start, lineage, version) == FolderWriter.BaseState.PENDING
        && pause(POLL_MILLIS)) {
      waitedMillis += POLL_MILLIS;
      if (waitedMillis > MAX_CHECK_MILLIS) {
        throw new ClusterException("the snapshot's last writes are still not confirmed");
      }
    }
  }

  private void download(LeaderStatus leader, Path target)
      throws ClusterException, IOException, InterruptedException {
    lock.check();
    Files.deleteIfExists(target);
    try (StreamedResponse snapshot = cluster.snapshot(leader);
        FileChannel file =
            OwnerOnly.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      OutputStream out = Channels.newOutputStream(file);
      byte[] buffer = new byte[BUFFER_BYTES];
      long fsynced = 0;
      for (int bytes = read(leader, snapshot, buffer); bytes > 0; ) {
        requireSpace(bytes);
        out.write(buffer, 0, bytes);
        if (file.position() - fsynced >= BYTES_PER_FSYNC) {
          SavedFile.fsync(file, target, /* metadata= */ false);
          fsynced = file.position();
        }
        bytes = pause(0) ? read(leader, snapshot, buffer) : 0;
      }
      SavedFile.fsync(file, target, /* metadata= */ true);
    }
  }

  private static int read(LeaderStatus leader, StreamedResponse snapshot, byte[] buffer)
      throws ClusterException {
    try {
      return snapshot.body().readNBytes(buffer, 0, buffer.length);
    } catch (IOException failed) {
      throw ClusterException.of(leader.contact().url(), failed);
    }
  }

  /** Waits for the thread, which must not touch the folder once its lock is released. */
  @Override
  public void close() {
    stopped.countDown();
    try {
      thread.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
