package io.quorate.admin.backup.past;

import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.admin.backup.cluster.ClusterException;
import io.quorate.admin.backup.cluster.LeaderStatus;
import io.quorate.admin.backup.cluster.Selection;
import io.quorate.admin.backup.cluster.WriteStream;
import io.quorate.admin.backup.cluster.WritesGoneException;
import io.quorate.admin.backup.folder.DamagedFileException;
import io.quorate.admin.backup.folder.WriteVisitor;
import io.quorate.command.CommandException;
import io.quorate.core.data.Revision;
import java.io.IOException;

/** The writes of some keys that the nodes still have, through a leader's confirmed version. */
final class NodeWrites {

  /** How many connections in a row may end without a write. */
  private static final int MAX_ATTEMPTS = 8;

  /** How many heartbeats in a row a node may send without progress. */
  private static final int MAX_IDLE_STEPS = 50;

  private final Cluster cluster;
  private final LeaderStatus leader;
  private final Selection keys;

  /** Whether these writes continue a backup, so that {@link #start} must not move. */
  private final boolean continuing;

  /** The nodes have the writes after this revision. A busy cluster drops them meanwhile. */
  private Revision start;

  private NodeWrites(
      Cluster cluster, LeaderStatus leader, Selection keys, Revision start, boolean continuing) {
    this.cluster = cluster;
    this.leader = leader;
    this.keys = keys;
    this.start = start;
    this.continuing = continuing;
  }

  /** The writes after this revision if the nodes have them all, or else those that they have. */
  static NodeWrites find(Cluster cluster, LeaderStatus leader, Selection keys, Revision after)
      throws ClusterException, InterruptedException {
    try {
      cluster.watch(leader, after, keys).close();
      return new NodeWrites(cluster, leader, keys, after, /* continuing= */ true);
    } catch (WritesGoneException gone) {
      return new NodeWrites(cluster, leader, keys, gone.start(), /* continuing= */ false);
    }
  }

  /** Whether the nodes had all writes after the requested revision. */
  boolean isContinuing() {
    return continuing;
  }

  Revision start() {
    return start;
  }

  Revision end() {
    return leader.confirmed();
  }

  /** Visits the writes that begin after a revision, and not after a version. */
  void read(Revision after, long through, WriteVisitor visitor)
      throws CommandException, DamagedFileException, IOException, InterruptedException {
    boolean fromStart = after.version() <= start.version();
    Revision position = fromStart ? start : after;
    long last = Math.min(through, end().version());
    int attempts = 0;
    while (position.version() < last) {
      try (WriteStream stream = cluster.watch(leader, position, keys)) {
        checkLeader();
        for (int idle = 0; position.version() < last; idle++) {
          WriteStream.Step step = stream.next();
          if (step.position().epoch() > leader.epoch() || idle > MAX_IDLE_STEPS) {
            throw new ClusterException(stream.node() + " no longer follows its leader");
          }
          if (!step.write().isEmpty() && step.write().get(0).version() <= last) {
            visitor.visit(step.write(), step.before());
            fromStart = false;
          }
          if (step.position().version() > position.version()) {
            position = step.position();
            attempts = 0;
            idle = 0;
          }
        }
      } catch (WritesGoneException gone) {
        if (continuing || !fromStart || ++attempts > MAX_ATTEMPTS) {
          throw CommandException.failed(
              "the nodes have just dropped the writes after " + position + "; try again");
        }
        start = batchBoundary(ahead(gone.start(), attempts));
        position = start;
      } catch (ClusterException failed) {
        pauseOrThrow(failed, ++attempts);
      }
    }
  }

  /**
   * The revision before the batch that this revision divides, or else the same revision. Only the
   * node can tell: the batch may have keys that are not selected, or that the token may not read.
   * Also returns the same revision if the nodes no longer have it, which {@link #read} reports.
   */
  Revision batchBoundary(Revision revision) throws CommandException, InterruptedException {
    for (int attempts = 1; ; attempts++) {
      try (WriteStream stream = cluster.watch(leader, revision, keys)) {
        return stream.batchBoundary(revision);
      } catch (WritesGoneException gone) {
        return revision;
      } catch (ClusterException failed) {
        pauseOrThrow(failed, attempts);
      }
    }
  }

  private static void pauseOrThrow(ClusterException failed, int attempts)
      throws CommandException, InterruptedException {
    if (failed.isRefusal() || attempts > MAX_ATTEMPTS) {
      throw failed.toCommandException(failed.line() + "; try again");
    }
    Thread.sleep(Cluster.RETRY_PAUSE.toMillis());
  }

  /** A start that a busy node will still have when the next request arrives. */
  private Revision ahead(Revision oldest, int attempts) {
    long dropped = Math.max(1, oldest.version() - start.version());
    long version = Math.min(oldest.version() + (dropped << (attempts - 1)), end().version());
    // Within an earlier epoch, the number may lie beyond that epoch's end. The node then starts
    // earlier, which does no harm.
    return new Revision(oldest.epoch(), version);
  }

  /** Another leader may have other writes under the same versions. */
  private void checkLeader() throws ClusterException, CommandException {
    if (!cluster.status(leader.contact()).isSameLeadership(leader)) {
      throw CommandException.failed("the leader has changed; try again");
    }
  }
}
