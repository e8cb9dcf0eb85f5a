package io.quorate.backup.follow;

import io.quorate.backup.cluster.Cluster;
import io.quorate.backup.cluster.ClusterException;
import io.quorate.backup.cluster.LeaderStatus;
import io.quorate.backup.folder.BaseFile;
import io.quorate.backup.folder.Catalog;
import io.quorate.backup.folder.DamagedFileException;
import io.quorate.backup.folder.FileHeader;
import io.quorate.backup.folder.FileNames;
import io.quorate.backup.folder.Lineage;
import io.quorate.backup.folder.RecordedRun;
import io.quorate.backup.folder.WritesFile;
import io.quorate.client.http.StreamedResponse;
import io.quorate.command.CommandException;
import io.quorate.core.state.StateHead;
import io.quorate.log.storage.FileFailure;
import io.quorate.log.storage.OwnerOnly;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Takes bases and deletes expired files on a thread of its own, while writes are recorded. */
final class Bases implements AutoCloseable {

  private static final long POLL_MILLIS = 50;
  private static final long MIN_CHECK_MILLIS = 500;
  private static final long MAX_CHECK_MILLIS = 60_000;
  private static final int BUFFER_BYTES = 256 << 10;

  /** One fsync of a whole base could delay those of the writes by seconds. */
  private static final int BYTES_PER_FSYNC = 16 << 20;

  /** A base leaves this share of the disk to the writes, up to {@link #MAX_RESERVE_BYTES}. */
  private static final int RESERVE_DIVISOR = 16;

  private static final long MAX_RESERVE_BYTES = 64L << 20;

  private final Path folder;
  private final FolderWriter writer;
  private final Cluster cluster;
  private final Retention retention;
  private final Reporter reporter;

  /** An interrupt would close the writer's file, so the thread is stopped with this. */
  private final CountDownLatch stopped = new CountDownLatch(1);

  private final Thread thread = new Thread(this::run, "bases");

  /** Whether the newest base was found damaged. */
  private boolean damaged;

  Bases(Path folder, FolderWriter writer, Cluster cluster, Retention retention, Reporter reporter) {
    this.folder = folder;
    this.writer = writer;
    this.cluster = cluster;
    this.retention = retention;
    this.reporter = reporter;
    thread.setDaemon(true);
  }

  void start() {
    thread.start();
  }

  /** A thread that has died of an error must end the backup, which would get no more bases. */
  void checkAlive() {
    if (!thread.isAlive()) {
      throw new IllegalStateException("the thread that takes bases has failed");
    }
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
        long run = currentRun();
        boolean succeeded = maintain();
        long waitMillis = succeeded ? intervalMillis : backoffMillis;
        backoffMillis = succeeded ? MIN_CHECK_MILLIS : Math.min(2 * waitMillis, MAX_CHECK_MILLIS);
        while (waitMillis > 0 && currentRun() == run && pause(POLL_MILLIS)) {
          waitMillis -= POLL_MILLIS;
        }
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private long currentRun() {
    FileHeader.Origin origin = writer.origin();
    return origin == null ? 0 : origin.run();
  }

  /** Returns false if the backup has stopped. */
  private boolean pause(long millis) throws InterruptedException {
    return !stopped.await(millis, TimeUnit.MILLISECONDS);
  }

  /** Returns false if a base is still due. */
  private boolean maintain() throws InterruptedException {
    String reason;
    try {
      Catalog catalog = Catalog.read(folder);
      catalog.problems().forEach(line -> reporter.warn(Reporter.Topic.DAMAGE, line));
      expire(catalog);
      RecordedRun run = catalog.lastRun();
      if (run == null || damaged || retention.needsBase(run, System.currentTimeMillis())) {
        takeBase();
        damaged = false;
      }
      return true;
    } catch (ClusterException | CommandException | DamagedFileException failed) {
      reason = String.valueOf(failed.getMessage());
    } catch (IOException failed) {
      reason = FileFailure.describe(failed);
    }
    if (pause(0)) {
      reporter.warn(Reporter.Topic.BASE, "no base was saved, trying again: " + reason);
    }
    return false;
  }

  /**
   * Files are deleted only after two headers have called them expired. So a copy that began before
   * the deletion does not expect them either.
   */
  private void expire(Catalog catalog) throws IOException {
    BaseFile kept = retention.oldestNeeded(catalog, System.currentTimeMillis());
    RecordedRun run = catalog.lastRun();
    if (kept == null || run == null) {
      return;
    }
    writer.expireBefore(kept.base().firstFile());
    List<WritesFile> files = run.files();
    long announced = files.size() < 2 ? 0 : files.get(files.size() - 2).header().keptFrom();
    if (!Retention.deleteBefore(catalog, kept, announced, reporter)) {
      damaged = run.bases().indexOf(kept) == run.bases().size() - 1;
    }
  }

  private void takeBase()
      throws ClusterException, DamagedFileException, IOException, InterruptedException {
    LeaderStatus leader = cluster.findLeader();
    Path unfinished = folder.resolve(FileNames.UNFINISHED_BASE);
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
        throw new ClusterException("the leader has changed, and the snapshot is not confirmed");
      }
      reporter.base(path, base.revision(), base.bytes());
    } finally {
      Files.deleteIfExists(unfinished);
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
    Files.deleteIfExists(target);
    try (StreamedResponse snapshot = cluster.snapshot(leader);
        FileChannel file =
            OwnerOnly.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      OutputStream out = Channels.newOutputStream(file);
      byte[] buffer = new byte[BUFFER_BYTES];
      FileStore disk = Files.getFileStore(folder);
      long reserve = Math.min(MAX_RESERVE_BYTES, disk.getTotalSpace() / RESERVE_DIVISOR);
      long fsynced = 0;
      for (int bytes = read(leader, snapshot, buffer); bytes > 0; ) {
        if (disk.getUsableSpace() < reserve) {
          throw new IOException("the disk of " + folder + " is too full; free some space");
        }
        out.write(buffer, 0, bytes);
        if (file.position() - fsynced >= BYTES_PER_FSYNC) {
          file.force(false);
          fsynced = file.position();
        }
        bytes = pause(0) ? read(leader, snapshot, buffer) : 0;
      }
      file.force(true);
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
