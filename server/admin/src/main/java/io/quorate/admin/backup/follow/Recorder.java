package io.quorate.admin.backup.follow;

import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.admin.backup.cluster.ClusterException;
import io.quorate.admin.backup.cluster.LeaderStatus;
import io.quorate.admin.backup.cluster.Selection;
import io.quorate.admin.backup.cluster.WriteStream;
import io.quorate.admin.backup.cluster.WritesGoneException;
import io.quorate.admin.backup.folder.Catalog;
import io.quorate.admin.backup.folder.FileHeader;
import io.quorate.admin.backup.folder.FileNames;
import io.quorate.admin.backup.folder.Lineage;
import io.quorate.admin.backup.folder.Mark;
import io.quorate.command.CommandException;
import io.quorate.core.data.Revision;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.FileFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A continuous backup: follows a cluster's confirmed writes, and appends them to a folder.
 *
 * <p>A watch alone is not enough. It resumes on any cluster that has its revision, and it does not
 * tell that a failover has lost a write with {@code w=0} that it has shown. So the recorder checks
 * the lineage of each new leader, and begins a new run unless that leader has all recorded writes.
 */
public final class Recorder {

  private static final Duration DISK_PAUSE = Duration.ofSeconds(1);

  /** A failover, or a burst of writes, passes sooner and needs no warning. */
  private static final Duration QUIET_TIME = Duration.ofSeconds(5);

  /** How often the addresses are searched for a rejection while no write arrives. */
  private static final Duration SEARCH_INTERVAL = Duration.ofSeconds(2);

  private static final int MAX_FOLLOWER_HEARTBEATS = 5;

  private final Path folder;
  private final Cluster cluster;
  private final Retention retention;
  private final FreeSpace space;
  private final Reporter reporter;
  private final RejectionTimer rejections = new RejectionTimer();

  private volatile boolean stopping;

  /** Whether a watch has been open. From then on, even a refusal may pass, as a new token does. */
  private boolean connected;

  private long receivedNanos = System.nanoTime();

  /** When the addresses were last searched for a rejection. */
  private long searchedNanos = System.nanoTime();

  /** The number of the newest file when a failed write last made the backup delete files. */
  private long droppedAtNumber;

  /** The leader that is known to have all of the run; null if the writer is new. */
  private @Nullable LeaderStatus checked;

  /** Whether the folder's last run ends in damage, and so cannot be continued. */
  private boolean damaged;

  /**
   * @param keep for how long every moment stays available
   * @param minFree the bytes to leave free on the disk; empty to leave what the nodes may need
   */
  public Recorder(
      Path folder, Cluster cluster, Duration keep, OptionalLong minFree, Reporter reporter) {
    this(folder, cluster, keep, FreeSpace.of(folder, minFree), reporter);
  }

  Recorder(Path folder, Cluster cluster, Duration keep, FreeSpace space, Reporter reporter) {
    this.folder = folder;
    this.cluster = cluster;
    this.retention = new Retention(keep);
    this.space = space;
    this.reporter = reporter;
  }

  /** Makes {@link #run} save what has arrived, and return. Any thread may call this. */
  public void stop() {
    stopping = true;
  }

  /**
   * Records until it is stopped. Waits for a cluster that is unavailable and for a disk that is
   * full, and fails for everything else.
   */
  public void run() throws CommandException, InterruptedException {
    try (FolderLock lock = FolderLock.acquire(folder)) {
      while (!stopping) {
        recordUntilDiskIsFull(lock);
      }
    } catch (IOException failed) {
      throw CommandException.failed(
          "cannot write to "
              + folder
              + ": "
              + FileFailure.describe(failed)
              + "; check the folder, its disk and its permissions, then start the backup again");
    }
  }

  private void recordUntilDiskIsFull(FolderLock lock)
      throws CommandException, IOException, InterruptedException {
    try {
      recordInto(lock);
    } catch (IOException failed) {
      if (!lock.isHeld()) {
        throw CommandException.failed(
            folder
                + " is no longer the folder that the backup has locked: it or its "
                + FileNames.LOCK
                + " was moved, deleted or hidden by a mount; check the folder, then start the"
                + " backup again");
      }
      if (!FileFailure.isNoSpace(failed)) {
        throw failed;
      }
      reporter.warn(
          Reporter.Topic.DISK,
          "cannot write to " + folder + ": " + FileFailure.describe(failed) + "; trying again");
      dropOldestOnce(lock);
      Thread.sleep(DISK_PAUSE.toMillis());
    }
  }

  /**
   * The free space does not show a quota, so only a failed write tells that files must go. If that
   * has not made space for another file, the cause lies elsewhere, and the other moments stay.
   */
  private void dropOldestOnce(FolderLock lock) throws CommandException, IOException {
    var cleaner = new Cleaner(lock, retention, space, reporter);
    Catalog catalog = Catalog.read(folder);
    if (catalog.lastNumber() != droppedAtNumber && cleaner.canMakeSpace(catalog)) {
      droppedAtNumber = catalog.lastNumber();
      cleaner.dropOldest(catalog, /* writer= */ null);
    }
  }

  private void recordInto(FolderLock lock)
      throws CommandException, IOException, InterruptedException {
    lock.check();
    requireReadableFiles();
    Files.deleteIfExists(folder.resolve(FileNames.UNFINISHED_BASE));
    Catalog catalog = Catalog.read(folder);
    checked = null;
    damaged = catalog.lastDamage() != null;
    try (FolderWriter writer = new FolderWriter(catalog);
        Bases bases = new Bases(lock, writer, cluster, retention, space, reporter)) {
      bases.start();
      while (!stopping) {
        lock.check();
        writer.throwIfFailed();
        bases.checkAlive();
        followOrPause(lock, writer, bases);
      }
      writer.flush();
    }
  }

  /** Files of another user would pass for damage, and the backup would record a needless gap. */
  private void requireReadableFiles() throws CommandException, IOException {
    for (Path file : FileNames.list(folder)) {
      String cause = FileFailure.whyUnreadable(file);
      if (cause != null) {
        throw CommandException.failed(
            cause + "; make the files in " + folder + " readable for the backup's user");
      }
    }
  }

  private void followOrPause(FolderLock lock, FolderWriter writer, Bases bases)
      throws CommandException, IOException, InterruptedException {
    try {
      follow(lock, writer, bases);
    } catch (ClusterException failed) {
      if (failed.isRefusal() && !connected) {
        throw failed.toCommandException();
      }
      writer.flush();
      rejections.onFailure(causeOf(failed), System.nanoTime());
      if (!connected || System.nanoTime() - receivedNanos > QUIET_TIME.toNanos()) {
        reporter.warn(Reporter.Topic.CLUSTER, "waiting for the cluster: " + failed.line());
      }
      Thread.sleep(Cluster.RETRY_PAUSE.toMillis());
    }
  }

  /** One node that is down must not hide that all others reject the backup. */
  private ClusterException causeOf(ClusterException failed) {
    long nowNanos = System.nanoTime();
    if (!failed.isTransient()
        || nowNanos - receivedNanos < SEARCH_INTERVAL.toNanos()
        || nowNanos - searchedNanos < SEARCH_INTERVAL.toNanos()) {
      return failed;
    }
    ClusterException rejection = cluster.findRejection();
    searchedNanos = System.nanoTime();
    return Objects.requireNonNullElse(rejection, failed);
  }

  /** Records the writes of one watch connection. */
  private void follow(FolderLock lock, FolderWriter writer, Bases bases)
      throws ClusterException, CommandException, IOException, InterruptedException {
    LeaderStatus leader = cluster.findLeader();
    if (leader.clusterId().isEmpty()) {
      throw new ClusterException("its nodes have not agreed on a cluster ID yet");
    }
    space.onCluster(leader.nodes(), leader.storeBytes());
    if (checked == null || !checked.isSameLeadership(leader)) {
      Lineage lineage = lineageOf(leader, writer, bases);
      Mark mark = confirm(leader);
      lock.check();
      adopt(leader, lineage, mark, writer);
      checked = leader;
    }
    if (!space.allowsWrites()) {
      pauseForSpace(leader, writer);
      return;
    }
    try (WriteStream stream = watch(leader, writer);
        MarkPoller poller = new MarkPoller(cluster, leader, writer, bases, space, stream)) {
      // A watch does not name its cluster, so the status is checked before and after it opens.
      writer.addMark(confirm(leader));
      connected = true;
      rejections.onSuccess();
      reporter.following(writer.position());
      poller.start();
      record(stream, leader, lock, writer, bases);
    }
  }

  private void pauseForSpace(LeaderStatus leader, FolderWriter writer)
      throws IOException, InterruptedException {
    writer.flush();
    Revision end = writer.position();
    if (space.borrower() == FreeSpace.Borrower.BASE && leader.mark().version() > end.version()) {
      // The base waits for writes that do not fit, and would replace all their moments anyway.
      String gap = "the disk had no space for the writes";
      writer.beginRun(leader.clusterId(), writer.lineage(), leader.mark(), gap);
      space.lendTo(FreeSpace.Borrower.BASE_AND_WRITES);
      reporter.gap(end, gap);
      return;
    }
    rejections.onSuccess();
    reporter.warn(
        Reporter.Topic.DISK,
        "the backup pauses after "
            + end
            + ", and may miss writes: No space left on the disk of "
            + folder
            + " beyond "
            + space.describeReserve()
            + "; "
            + space.remedy());
    Thread.sleep(DISK_PAUSE.toMillis());
  }

  /**
   * Returns once the disk has no more space. Leaves a follower once that has closed the distance to
   * the leader, or has nothing more.
   */
  private void record(
      WriteStream stream, LeaderStatus leader, FolderLock lock, FolderWriter writer, Bases bases)
      throws ClusterException, CommandException, IOException {
    boolean atFollower = !stream.node().equals(leader.contact().url());
    int heartbeats = 0;
    long checkedBlocks = writer.blocks();
    while (!stopping) {
      WriteStream.Step step = stream.next();
      if (step.position().epoch() > leader.epoch()) {
        throw new ClusterException("the leader has changed");
      }
      receivedNanos = System.nanoTime();
      writer.append(step.write(), step.position());
      heartbeats = step.write().isEmpty() ? heartbeats + 1 : 0;
      if (atFollower
          && (step.position().version() >= leader.mark().version()
              || heartbeats > MAX_FOLLOWER_HEARTBEATS)) {
        return;
      }
      checkHealth(writer, bases);
      long blocks = writer.blocks();
      if (blocks != checkedBlocks) {
        checkedBlocks = blocks;
        lock.check();
        if (!space.allowsWrites()) {
          return;
        }
      }
    }
  }

  private void checkHealth(FolderWriter writer, Bases bases) throws CommandException, IOException {
    bases.checkAlive();
    long lagMillis = writer.lagMillis();
    if (lagMillis > QUIET_TIME.toMillis()) {
      reporter.warn(
          Reporter.Topic.LAG,
          "the backup is "
              + lagMillis / 1_000
              + " s behind; check its CPU, disk and link, and the node that it watches");
    }
  }

  /** Checks that this leader still serves, and returns a new mark. */
  private Mark confirm(LeaderStatus leader) throws ClusterException {
    LeaderStatus current = cluster.status(leader.contact());
    if (!current.isSameLeadership(leader)) {
      throw new ClusterException("the leader has changed");
    }
    return current.mark();
  }

  /** Continues the run under a new leader, or else begins another. */
  private void adopt(LeaderStatus leader, Lineage lineage, Mark mark, FolderWriter writer)
      throws CommandException, IOException {
    FileHeader.Origin origin = writer.origin();
    if (origin == null) {
      writer.beginRun(leader.clusterId(), lineage, mark, "the backup began");
    } else {
      Optional<String> gap = gapBefore(leader, lineage, origin, writer.position());
      if (gap.isEmpty()) {
        writer.continueRun(lineage);
      } else {
        reporter.gap(writer.position(), gap.get());
        writer.beginRun(leader.clusterId(), lineage, mark, gap.get());
      }
    }
    damaged = false;
  }

  /** A node sends only two snapshots at once, which must not keep a known leader's writes away. */
  private Lineage lineageOf(LeaderStatus leader, FolderWriter writer, Bases bases)
      throws ClusterException {
    try {
      SnapshotFile.Head head = cluster.snapshotHead(leader);
      bases.onNewLeader(head);
      return Lineage.of(head.state().epochState());
    } catch (ClusterException failed) {
      FileHeader.Origin known = writer.origin();
      if (failed.isRefusal()
          || known == null
          || !known.clusterId().equals(leader.clusterId())
          || known.lineage().current().epoch() != leader.epoch()) {
        throw failed;
      }
      return known.lineage();
    }
  }

  /** Why this leader's writes do not continue the run; empty if they do. */
  private Optional<String> gapBefore(
      LeaderStatus leader, Lineage lineage, FileHeader.Origin origin, Revision position)
      throws CommandException {
    if (origin.clusterId().equals(leader.clusterId())) {
      if (damaged) {
        return Optional.of("the backup's last file was damaged");
      }
      return lineage.continues(origin.lineage(), position.version())
          ? Optional.empty()
          : Optional.of("a later leader may lack some of the recorded writes");
    }
    if (origin.lineage().isRelatedTo(lineage)) {
      return Optional.of("the cluster was restored from a backup");
    }
    // Otherwise the other cluster's backup would expire unnoticed.
    throw CommandException.failed(
        folder
            + " is a backup of cluster "
            + origin.clusterId()
            + ", but "
            + leader.contact().url()
            + " belongs to cluster "
            + leader.clusterId()
            + "; correct the URL, or name another folder");
  }

  /** Opens a watch after the run's position, or else begins a new run. */
  private WriteStream watch(LeaderStatus leader, FolderWriter writer)
      throws ClusterException, IOException, InterruptedException {
    try {
      return cluster.watchAllPersistently(leader, writer.position());
    } catch (WritesGoneException gone) {
      String gap = "the nodes no longer had the writes that the backup had missed";
      Revision end = writer.position();
      writer.beginRun(leader.clusterId(), writer.lineage(), confirm(leader), gap);
      reporter.gap(end, gap);
    }
    try {
      return cluster.watch(leader, writer.position(), Selection.ALL);
    } catch (WritesGoneException gone) {
      throw new ClusterException("its nodes drop writes too soon; raise their BACKLOG_BYTES");
    }
  }
}
