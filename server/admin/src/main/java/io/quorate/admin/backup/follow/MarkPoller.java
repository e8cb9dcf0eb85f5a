package io.quorate.admin.backup.follow;

import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.admin.backup.cluster.ClusterException;
import io.quorate.admin.backup.cluster.LeaderStatus;
import io.quorate.admin.backup.cluster.WriteStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Polls one leader's status for marks, and ends the watch when that leader no longer serves. A
 * leader that is cut off keeps sending heartbeats while its successor confirms writes. Each poll
 * also tells the leader how current the backup is.
 */
final class MarkPoller implements AutoCloseable {

  private static final long INTERVAL_MILLIS = 250;

  private final Cluster cluster;
  private final LeaderStatus leader;
  private final FolderWriter writer;
  private final Bases bases;
  private final FreeSpace space;
  private final WriteStream stream;
  private final CountDownLatch stopped = new CountDownLatch(1);

  MarkPoller(
      Cluster cluster,
      LeaderStatus leader,
      FolderWriter writer,
      Bases bases,
      FreeSpace space,
      WriteStream stream) {
    this.cluster = cluster;
    this.leader = leader;
    this.writer = writer;
    this.bases = bases;
    this.space = space;
    this.stream = stream;
  }

  void start() {
    Thread thread = new Thread(this::run, "marks");
    thread.setDaemon(true);
    thread.start();
  }

  private void run() {
    try (stream) {
      while (!stopped.await(INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
        Optional<Duration> age = bases.restorableAge();
        LeaderStatus status =
            age.isPresent()
                ? cluster.status(leader.contact(), age.get())
                : cluster.status(leader.contact());
        if (!status.isSameLeadership(leader)) {
          return;
        }
        space.onCluster(status.nodes(), status.storeBytes());
        add(status);
      }
    } catch (ClusterException | IOException failed) {
      // The recorder meets the same failure when it reconnects, and reports it.
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** A late response must not reach a run of another cluster. */
  private synchronized void add(LeaderStatus status) throws IOException {
    if (stopped.getCount() > 0) {
      writer.addMark(status.mark());
    }
  }

  @Override
  public synchronized void close() {
    stopped.countDown();
  }
}
