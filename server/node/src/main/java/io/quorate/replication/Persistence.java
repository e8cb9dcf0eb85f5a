package io.quorate.replication;

import io.quorate.log.Fsync;
import io.quorate.log.Log;
import io.quorate.log.LogCounts;
import io.quorate.log.LogThreads;
import io.quorate.log.SnapshotTrigger;
import io.quorate.log.storage.UnsecuredStart;
import io.quorate.replication.api.HealthProblem;
import io.quorate.replication.api.Measures;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.rollback.RollbackArchive;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's durable storage: its log, or nothing. The node's loop owns the state, so snapshots begin
 * there.
 *
 * @param log null where everything is in memory
 * @param threads the log's threads
 * @param snapshots begins the log's snapshots
 * @param fsync when the log is fsynced; null where there is no log
 * @param rollbacks saves the confirmed writes that the node has to drop
 * @param unsecuredStart the mark of the data directory
 */
public record Persistence(
    @Nullable Log log,
    @Nullable LogThreads threads,
    @Nullable SnapshotTrigger snapshots,
    @Nullable Fsync fsync,
    @Nullable RollbackArchive rollbacks,
    UnsecuredStart unsecuredStart) {

  /** Everything is in memory. */
  public static final Persistence NOTHING =
      new Persistence(null, null, null, null, null, UnsecuredStart.ALLOW);

  static final HealthProblem DISK_FULL =
      HealthProblem.Kind.DISK_FULL.because("the disk of DATA_DIR is full");

  private static final long MIB = 1 << 20;

  /** With less capacity than this, ordinary writes begin to be refused. */
  private static final long NEARLY_EXHAUSTED_BYTES = MIB;

  /** Begins a snapshot if the log has grown long, and stores a new commit point. */
  void tick() {
    submit();
    if (snapshots != null) {
      snapshots.tick();
    }
    if (rollbacks != null) {
      rollbacks.tick();
    }
  }

  /** Persists the appended records without further delay. Runs on the node's loop. */
  void submit() {
    if (threads != null) {
      threads.submit();
    }
  }

  /** See {@link LogThreads#keepGroupOpenWhile}. */
  void keepGroupOpenWhile(BooleanSupplier condition) {
    if (threads != null) {
      threads.keepGroupOpenWhile(condition);
    }
  }

  /** Why nothing is durable any more; null if all is well. Any thread may call. */
  @Nullable String problem() {
    String file = log == null ? null : log.deletedFile();
    return file == null ? null : file + " was deleted from this node's DATA_DIR";
  }

  /** Whether the disk is full, and the log has used up its space. Any thread may call. */
  boolean isOutOfSpace() {
    return log != null && log.isFull() && log.capacityBytes() < NEARLY_EXHAUSTED_BYTES;
  }

  /** A warning if the disk is nearly full for a store of this size. Runs on the node's loop. */
  Optional<HealthProblem> checkSpace(long storeBytes) {
    long shortfall = log == null || log.isLost() ? 0 : log.space().checkShortfall(storeBytes);
    if (shortfall == 0) {
      return Optional.empty();
    }
    return Optional.of(
        HealthProblem.Kind.DISK_NEARLY_FULL.warning(
            "the disk of DATA_DIR is nearly full: the log and its snapshots need "
                + (shortfall + MIB - 1) / MIB
                + " MiB more"));
  }

  List<HealthProblem> rollbackProblems() {
    return rollbacks == null ? List.of() : rollbacks.problems();
  }

  boolean hasDamagedFiles() {
    return log != null && log.hasDamagedFiles();
  }

  NodeStatus.Durability status() {
    if (log == null || fsync == null) {
      return NodeStatus.Durability.NONE;
    }
    LogCounts counts = log.counts();
    String problem = problem();
    return new NodeStatus.Durability(
        problem == null,
        fsync.toString(),
        problem == null ? fsync.mayLose() : "everything: " + problem,
        counts.logBytes(),
        counts.snapshotVersion(),
        log.space().freeBytes());
  }

  /** Null where everything is in memory. Runs on the node's loop. */
  Measures.@Nullable OfLog measures() {
    return log == null
        ? null
        : new Measures.OfLog(log.counts(), log.capacityBytes(), log.space().freeBytes());
  }

  /** Persists all that was appended to the log, and closes it. Blocks. */
  public void close() throws IOException {
    if (threads != null) {
      threads.close();
    }
    if (rollbacks != null) {
      rollbacks.close();
    }
  }
}
