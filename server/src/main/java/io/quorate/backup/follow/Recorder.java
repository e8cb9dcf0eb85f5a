package io.quorate.backup.follow;

import io.quorate.backup.cluster.Cluster;
import io.quorate.backup.cluster.ClusterException;
import io.quorate.backup.cluster.LeaderStatus;
import io.quorate.backup.cluster.Selection;
import io.quorate.backup.cluster.WriteStream;
import io.quorate.backup.cluster.WritesGoneException;
import io.quorate.backup.folder.BaseFile;
import io.quorate.backup.folder.Catalog;
import io.quorate.backup.folder.FileHeader;
import io.quorate.backup.folder.FileNames;
import io.quorate.backup.folder.Lineage;
import io.quorate.backup.folder.Mark;
import io.quorate.command.CommandException;
import io.quorate.core.data.Revision;
import io.quorate.log.storage.FileFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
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

  private static final int MAX_FOLLOWER_HEARTBEATS = 5;

  private final Path folder;
  private final Cluster cluster;
  private final Retention retention;
  private final Reporter reporter;

  private volatile boolean stopping;

  /** Whether a watch has been open. From then on, even a refusal may pass, as a new token does. */
  private boolean connected;

  private long receivedNanos;

  /** The leader that is known to have all of the run; null if the writer is new. */
  private @Nullable LeaderStatus checked;

  /** Whether the folder's last run ends in damage, and so cannot be continued. */
  private boolean damaged;

  /**
   * @param keep for how long every moment stays available
   */
  public Recorder(Path folder, Cluster cluster, Duration keep, Reporter reporter) {
    this.folder = folder;
    this.cluster = cluster;
    this.retention = new Retention(keep);
    this.reporter = reporter;
  }

  /** Makes {@link #run} save what has arrived, and return. Any thread may call this. */
  public void stop() {
    stopping = true;
  }

  /** Records until it is stopped. Fails only for what no retry can cure. */
  public void run() throws CommandException, InterruptedException {
    while (!stopping) {
      try (FolderLock lock = FolderLock.acquire(folder)) {
        recordInto(lock.folder());
      } catch (IOException failed) {
        String line = "cannot write to " + folder + ": " + FileFailure.describe(failed);
        if (!connected && !(Files.isDirectory(folder) && Files.isWritable(folder))) {
          throw CommandException.failed(line + "; name a folder that this user may write");
        }
        reporter.warn(Reporter.Topic.DISK, line + "; trying again");
        Thread.sleep(DISK_PAUSE.toMillis());
      }
    }
  }

  private void recordInto(Path locked) throws CommandException, IOException, InterruptedException {
    Files.deleteIfExists(locked.resolve(FileNames.UNFINISHED_BASE));
    Catalog catalog = Catalog.read(locked);
    checked = null;
    damaged = catalog.lastDamage() != null;
    BaseFile kept = retention.oldestNeeded(catalog, System.currentTimeMillis());
    try (FolderWriter writer = new FolderWriter(catalog);
        Bases bases = new Bases(locked, writer, cluster, retention, reporter)) {
      writer.expireBefore(kept == null ? 0 : kept.base().firstFile());
      bases.start();
      while (!stopping) {
        bases.checkAlive();
        followOrPause(writer, bases);
      }
      writer.flush();
    } catch (IOException failed) {
      if (kept != null) {
        // A full disk takes no header that calls files expired, so they go without one.
        Retention.deleteBefore(catalog, kept, Long.MAX_VALUE, reporter);
      }
      throw failed;
    }
  }

  private void followOrPause(FolderWriter writer, Bases bases)
      throws CommandException, IOException, InterruptedException {
    try {
      follow(writer, bases);
    } catch (ClusterException failed) {
      if (failed.isRefusal() && !connected) {
        throw failed.toCommandException();
      }
      writer.flush();
      if (!connected || System.nanoTime() - receivedNanos > QUIET_TIME.toNanos()) {
        reporter.warn(Reporter.Topic.CLUSTER, "waiting for the cluster: " + failed.line());
      }
      Thread.sleep(Cluster.RETRY_PAUSE.toMillis());
    }
  }

  /** Records the writes of one watch connection. */
  private void follow(FolderWriter writer, Bases bases)
      throws ClusterException, CommandException, IOException, InterruptedException {
    LeaderStatus leader = cluster.findLeader();
    if (leader.clusterId().isEmpty()) {
      throw new ClusterException("its nodes have not agreed on a cluster ID yet");
    }
    if (checked == null || !checked.isSameLeadership(leader)) {
      adopt(leader, writer);
      checked = leader;
    }
    try (WriteStream stream = watch(leader, writer);
        MarkPoller poller = new MarkPoller(cluster, leader, writer, stream)) {
      // A watch does not name its cluster, so the status is checked before and after it opens.
      writer.addMark(confirm(leader));
      connected = true;
      reporter.following(writer.position());
      poller.start();
      record(stream, leader, writer, bases);
    }
  }

  /** Leaves a follower once that has closed the distance to the leader, or has nothing more. */
  private void record(WriteStream stream, LeaderStatus leader, FolderWriter writer, Bases bases)
      throws ClusterException, IOException {
    boolean atFollower = !stream.node().equals(leader.contact().url());
    int heartbeats = 0;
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
    }
  }

  private void checkHealth(FolderWriter writer, Bases bases) {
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
  private void adopt(LeaderStatus leader, FolderWriter writer)
      throws ClusterException, CommandException, IOException {
    Lineage lineage = lineageOf(leader, writer);
    Mark mark = confirm(leader);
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
  private Lineage lineageOf(LeaderStatus leader, FolderWriter writer) throws ClusterException {
    try {
      return cluster.lineage(leader);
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
      return cluster.watch(leader, writer.position(), Selection.ALL);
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
