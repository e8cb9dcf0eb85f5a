package io.quorate.replication.rollback;

import io.quorate.core.data.CommitPoint;
import io.quorate.core.data.Revision;
import io.quorate.core.state.Capacity.Fit;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Rollback;
import io.quorate.core.state.RollbackGuard;
import io.quorate.log.directory.CommitPointFile;
import io.quorate.log.storage.FileFailure;
import io.quorate.log.storage.Storage;
import io.quorate.replication.api.HealthProblem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does the I/O of a node's {@link RollbackGuard} on a background thread: saves dropped writes,
 * stores the commit point, and notices when the operator has removed a rollback file. The node's
 * loop calls all methods but {@link #close}.
 */
public final class RollbackArchive implements RollbackGuard.Archive {
  private static final Logger LOG = LoggerFactory.getLogger(RollbackArchive.class);
  private static final long MAX_FILE_BYTES = 64 << 20;
  private static final long REFRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** The outcome of an attempt to save; {@code failure} is null if it has succeeded. */
  private record Attempt(Rollback rollback, @Nullable String failure, long endedNanos) {}

  private final Storage storage;
  private final RollbackFiles files;
  private final NodeState state;
  private final Executor background;
  private final LongSupplier nanoClock;

  /** Whether a task is queued or running. There is at most one, however slow the disk is. */
  private volatile boolean busy;

  private volatile @Nullable Attempt latest;
  private volatile List<String> names;
  private volatile CommitPoint stored;
  private long nextRefreshNanos;

  /** The rollback that waits for the running task; null if none does. */
  private @Nullable Rollback requested;

  /** The latest rollback that this archive was to save, and since when. */
  private @Nullable Rollback announced;

  private long announcedNanos;

  /** Guarded by this object, which each task holds. */
  private boolean closed;

  private RollbackArchive(
      Storage storage, NodeState state, Executor background, LongSupplier nanoClock)
      throws IOException {
    this.storage = storage;
    this.files = new RollbackFiles(storage, MAX_FILE_BYTES);
    this.state = state;
    this.background = background;
    this.nanoClock = nanoClock;
    this.names = files.list();
    this.stored = CommitPointFile.read(storage);
    this.nextRefreshNanos = nanoClock.getAsLong();
  }

  /**
   * Gives the state its stored commit point, and an archive in its data directory.
   *
   * @param storage not the log's own instance, which takes a removed file for a loss of data
   */
  public static RollbackArchive attach(
      Storage storage, NodeState state, Executor background, LongSupplier nanoClock)
      throws IOException {
    CommitPointFile.createIfMissing(storage);
    var archive = new RollbackArchive(storage, state, background, nanoClock);
    state.rollbackGuard().attach(archive.stored, archive);
    return archive;
  }

  /** The archive of a node without a data directory, which can only log the loss. */
  public static Fit logOnly(Rollback rollback) {
    LOG.warn(
        "the cluster has lost this node's confirmed writes after revision {}; with DATA_DIR=none, they cannot be saved",
        rollback.after());
    return Fit.FITS;
  }

  @Override
  public Fit save(Rollback rollback) {
    Attempt attempt = latest;
    if (!rollback.equals(announced)) {
      announced = rollback;
      announcedNanos = nanoClock.getAsLong();
      LOG.warn(
          "saving this node's writes after revision {}, which the cluster lacks; do not empty DATA_DIR",
          rollback.after());
    }
    if (isDue(rollback)) {
      requested = rollback;
      tick();
    }
    if (attempt == null || !attempt.rollback().equals(rollback)) {
      return Fit.BUSY;
    }
    return attempt.failure() == null ? Fit.FITS : Fit.FULL;
  }

  @Override
  public void onTailDropped(Revision after, Revision through) {
    LOG.info(
        "dropping the uncommitted writes after revision {}, through {}, unless the new leader has them",
        after,
        through);
  }

  @Override
  public void onUnknownFork(Revision through) {
    LOG.warn(
        "replacing this node's data through revision {}; it is too old to tell whether a forced promotion has lost confirmed writes of it",
        through);
  }

  private boolean isDue(Rollback rollback) {
    Attempt attempt = latest;
    return attempt == null
        || !attempt.rollback().equals(rollback)
        || (attempt.failure() != null
            && nanoClock.getAsLong() - attempt.endedNanos() >= RETRY_NANOS);
  }

  /** Starts the next task, if one is due. */
  public void tick() {
    if (busy) {
      return;
    }
    Rollback rollback = requested;
    requested = null;
    CommitPoint committed = state.rollbackGuard().committed();
    boolean mayBeOutdated = !committed.equals(stored) || !names.isEmpty();
    if (rollback != null && isDue(rollback)) {

      start(() -> attempt(rollback));
    } else if (mayBeOutdated && nanoClock.getAsLong() - nextRefreshNanos >= 0) {
      nextRefreshNanos = nanoClock.getAsLong() + REFRESH_NANOS;
      start(() -> refresh(committed));
    }
  }

  private void start(Runnable task) {
    busy = true;
    background.execute(() -> runUnlessClosed(task));
  }

  private synchronized void runUnlessClosed(Runnable task) {
    try {
      if (!closed) {
        task.run();
      }
    } finally {
      busy = false;
    }
  }

  private void attempt(Rollback rollback) {
    String failure = null;
    try {
      files.save(rollback, state.store());
      names = files.list();
    } catch (IOException failed) {
      failure = FileFailure.describe(failed);
    } catch (RuntimeException bug) {
      LOG.error("cannot save {}", rollback, bug);
      failure = bug.toString();
    }
    latest = new Attempt(rollback, failure, nanoClock.getAsLong());
  }

  private void refresh(CommitPoint committed) {
    try {
      if (!names.isEmpty()) {
        names = files.list();
      }
      if (!committed.equals(stored)) {
        CommitPointFile.write(storage, committed);
        stored = committed;
      }
    } catch (IOException failed) {
      // A later tick tries again, and the log reports a full or failing disk.
    }
  }

  /** One problem while rollback files exist, and one while dropped writes cannot be saved. */
  public List<HealthProblem> problems() {
    List<HealthProblem> problems = new ArrayList<>();
    Attempt attempt = latest;
    if (attempt != null
        && attempt.failure() != null
        && attempt.rollback().through().epoch() == state.epochState().leadership().epoch()) {
      problems.add(
          problem(
              "does not rejoin until it can save them in a file: "
                  + attempt.failure()
                  + "; do not empty DATA_DIR, but make it writable, with "
                  + (MAX_FILE_BYTES >> 20)
                  + " MiB free"));
    } else if (announced != null
        && (attempt == null || !attempt.rollback().equals(announced))
        && nanoClock.getAsLong() - announcedNanos >= RETRY_NANOS) {
      problems.add(
          problem("is still saving them in a file; do not empty DATA_DIR, but check its disk"));
    }
    List<String> saved = names;
    if (!saved.isEmpty()) {
      String extent =
          saved.stream().anyMatch(RollbackFiles::isPartial)
              ? "what it could, which may not be all,"
              : "them";
      problems.add(problem("has saved " + extent + " in DATA_DIR as " + String.join(", ", saved)));
    }
    return problems;
  }

  private static HealthProblem problem(String outcome) {
    return HealthProblem.Kind.WRITES_ROLLED_BACK.because(
        "the cluster has lost writes that may have been confirmed, and this node " + outcome);
  }

  /**
   * Stores the last commit point, and writes nothing afterwards. Call it once the core has stopped.
   * Blocks.
   */
  public synchronized void close() {
    runUnlessClosed(() -> refresh(state.rollbackGuard().committed()));
    closed = true;
  }
}
