package io.quorate.admin.backup.cluster;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes whole writes to a listener on a thread of its own, up to an end that is chosen later. It
 * resumes when a connection ends, but does not check that the leader is still the same.
 */
public final class BackgroundWatch implements AutoCloseable {

  private final Cluster cluster;
  private final LeaderStatus leader;
  private final Selection keys;

  /** Called with this object's lock, which also guards the fields below. */
  private final Consumer<List<Mutation>> listener;

  /** The listener has seen every selected write through this revision, and no later one. */
  private Revision position;

  private @Nullable WriteStream stream;

  /** Why the position has not advanced since; null if the watch works. */
  private @Nullable Exception failure;

  private boolean ended;

  private BackgroundWatch(
      Cluster cluster,
      LeaderStatus leader,
      Selection keys,
      Revision after,
      Consumer<List<Mutation>> listener) {
    this.cluster = cluster;
    this.leader = leader;
    this.keys = keys;
    this.position = after;
    this.listener = listener;
  }

  /** Begins with the first write after this revision. */
  public static BackgroundWatch start(
      Cluster cluster,
      LeaderStatus leader,
      Selection keys,
      Revision after,
      Consumer<List<Mutation>> listener) {
    var watch = new BackgroundWatch(cluster, leader, keys, after, listener);
    Thread thread = new Thread(watch::run, "watch");
    thread.setDaemon(true);
    thread.start();
    return watch;
  }

  private void run() {
    try {
      while (readUntilDisconnected()) {
        Thread.sleep(Cluster.RETRY_PAUSE.toMillis());
      }
    } catch (WritesGoneException | InterruptedException | RuntimeException failed) {
      onFailure(failed, /* permanent= */ true);
    }
  }

  /** Returns whether to connect again. */
  private boolean readUntilDisconnected() throws WritesGoneException, InterruptedException {
    try (WriteStream opened = cluster.watch(leader, position(), keys)) {
      boolean wanted = onOpened(opened);
      while (wanted) {
        wanted = deliver(opened.next());
      }
      return false;
    } catch (ClusterException failed) {
      return onFailure(failed, failed.isRefusal());
    }
  }

  private synchronized Revision position() {
    return position;
  }

  private synchronized boolean onOpened(WriteStream opened) {
    stream = opened;
    return !ended;
  }

  private synchronized boolean deliver(WriteStream.Step step) {
    if (ended) {
      return false;
    }
    if (!step.write().isEmpty()) {
      listener.accept(step.write());
    }
    position = step.position();
    failure = null;
    notifyAll();
    return true;
  }

  private synchronized boolean onFailure(Exception cause, boolean permanent) {
    failure = cause;
    ended |= permanent;
    notifyAll();
    return !ended;
  }

  /**
   * Waits until the listener has seen all writes through this revision, and perhaps some later
   * ones. It is not called afterwards. Rethrows what the listener has thrown.
   *
   * @param timeout how long the watch may make no progress
   */
  public synchronized void finishAt(Revision end, Duration timeout)
      throws ClusterException, WritesGoneException, InterruptedException {
    Revision seen = position;
    long deadlineNanos = System.nanoTime() + timeout.toNanos();
    while (!ended && position.compareTo(end) < 0 && System.nanoTime() - deadlineNanos < 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
      if (!position.equals(seen)) {
        seen = position;
        deadlineNanos = System.nanoTime() + timeout.toNanos();
      }
    }
    close();
    // A listener that has thrown may have taken a part of a write.
    if (failure instanceof RuntimeException ofListener) {
      throw ofListener;
    }
    if (position.compareTo(end) >= 0) {
      return;
    }
    if (failure instanceof WritesGoneException gone) {
      throw gone;
    }
    if (failure instanceof ClusterException failed) {
      throw failed;
    }
    throw new ClusterException(
        "a write after revision "
            + position
            + " is still unconfirmed; check the cluster, or raise --timeout");
  }

  @Override
  public synchronized void close() {
    ended = true;
    if (stream != null) {
      stream.close();
    }
  }
}
