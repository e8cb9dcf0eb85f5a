package io.quorate.node;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.quorate.cluster.Failover;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.core.state.NodeState;
import io.quorate.log.ClusterStore;
import io.quorate.log.Log;
import io.quorate.log.LogSettings;
import io.quorate.log.LogThreads;
import io.quorate.log.SnapshotTrigger;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.directory.LogSeal;
import io.quorate.log.directory.SecuredFile;
import io.quorate.log.directory.VariablesFile;
import io.quorate.log.recovery.LogCompaction;
import io.quorate.log.recovery.ReadProgress;
import io.quorate.log.recovery.RecoverySummary;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.FileFailure;
import io.quorate.log.storage.FileSystemStorage;
import io.quorate.log.storage.RefusedException;
import io.quorate.log.storage.UnsecuredStart;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Variable;
import io.quorate.node.control.DamageHandler;
import io.quorate.process.Background;
import io.quorate.process.Fatal;
import io.quorate.replication.Persistence;
import io.quorate.replication.rollback.RollbackArchive;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's data directory, opened and replayed into the node's state.
 *
 * @param state the stored state
 * @param incarnation the random id of the data
 * @param earlierReadLeaseNanos the read lease that an earlier process promised to a leader; 0 for
 *     none
 * @param failover whether failover is automatic
 * @param clock resumes from the cluster time that an earlier process stored
 * @param variables the configured settings that an earlier process applied
 * @param persistence the log, which writes nothing before {@link #start}
 * @param events receives the log's callbacks
 */
record NodeStorage(
    NodeState state,
    long incarnation,
    long earlierReadLeaseNanos,
    Failover failover,
    MachineClock clock,
    VariablesFile variables,
    Persistence persistence,
    Events events) {

  private static final Logger LOG = LoggerFactory.getLogger(NodeStorage.class);

  /**
   * Relays persisted positions on the log's thread. A disk failure exits the process, but deleted
   * files are none.
   */
  static final class Events implements Log.Listener {
    private volatile @Nullable LongConsumer listener;
    private volatile @Nullable Log log;

    @Override
    public void persisted(long position) {
      LongConsumer to = listener;
      if (to != null) {
        to.accept(position);
      }
    }

    @Override
    public void failed(IOException cause) {
      Log failed = log;
      if (failed == null || failed.checkFiles() == null) {
        Fatal.diskFailed(String.valueOf(cause.getMessage()));
      }
    }
  }

  /**
   * Opens or creates the directory, and replays the log.
   *
   * @param newState creates an empty state
   * @param loop the thread that owns the state
   * @param newIncarnation a random id, used if the directory is new
   * @param progress counts the bytes read
   * @throws CannotStartException when the directory cannot be used, or is damaged and no leader can
   *     refill it; the message is one line
   */
  static NodeStorage open(
      NodeConfig config,
      Path path,
      Supplier<NodeState> newState,
      Executor loop,
      long newIncarnation,
      ReadProgress progress,
      DamageHandler onDamage,
      Runnable onClusterStored)
      throws CannotStartException {
    try {
      try {
        return replay(
            config, path, newState.get(), loop, newIncarnation, progress, onClusterStored);
      } catch (CorruptionException damage) {
        if (!onDamage.trySetAside(path, damage)) {
          throw damage;
        }
        return replay(
            config, path, newState.get(), loop, newIncarnation, progress, onClusterStored);
      }
    } catch (RefusedException refused) {
      throw new CannotStartException("DATA_DIR: " + refused.getMessage());
    } catch (CorruptionException corrupt) {
      throw new CannotStartException(
          "DATA_DIR: "
              + path
              + " is damaged, so this node does not start: "
              + corrupt.getMessage()
              + (onDamage.timeoutNanos() == 0
                  ? "; move the directory away and restore a backup"
                  : "; no leader of its cluster contacted it: restart it once the other nodes have one, or move the directory away to start it empty"));
    } catch (IOException unusable) {
      String cause = FileFailure.describe(unusable);
      throw new CannotStartException(
          "DATA_DIR: "
              + path
              + " cannot be used: "
              + cause
              + "; takes "
              + Variable.DATA_DIR.accepts
              + (cause.contains("Read-only")
                  ? "; under systemd, allow it with ReadWritePaths, as in docs/operate/deploy.md"
                  : ""));
    }
  }

  private static NodeStorage replay(
      NodeConfig config,
      Path path,
      NodeState state,
      Executor loop,
      long newIncarnation,
      ReadProgress progress,
      Runnable onClusterStored)
      throws RefusedException, CorruptionException, IOException {
    DataDirectory directory = DataDirectory.open(path, config.minWriteQuorum(), newIncarnation);
    try {
      UnsecuredStart mark =
          SecuredFile.check(
              directory, config.credentials().accounts() != null, config.unsecuredStart());
      ClusterIdentity cluster = directory.cluster();
      long earlierReadLeaseNanos = storeReadLease(directory, config.readLeaseNanos());
      LogSettings settings = fitToDisk(config.log(), directory);
      compact(directory, settings.segmentBytes());
      Events events = new Events();
      Log log = new Log(directory, settings, System::nanoTime, events);
      RecoverySummary recovered = log.replay(state.replay(config.limits()), progress);
      if (recovered.droppedBytes() > 0) {
        LOG.warn("{}: {}", directory.name(), recovered.text());
      } else {
        LOG.info("{}: {}", directory.name(), recovered.text());
      }
      state.attach(log);
      log.migrate(state);
      state.clusterIdentity().attach(cluster, new ClusterStore(directory, onClusterStored));
      LogThreads threads = new LogThreads(log, loop);
      SnapshotTrigger snapshots = SnapshotTrigger.attach(log, state, threads::beginSnapshot);
      Persistence persistence =
          new Persistence(
              log,
              threads,
              snapshots,
              config.log().fsync(),
              attachRollbackArchive(path, state),
              mark);
      return new NodeStorage(
          state,
          directory.incarnation(),
          earlierReadLeaseNanos,
          failover(config, directory),
          MachineClock.of(directory),
          new VariablesFile(directory),
          persistence,
          events);
    } catch (CorruptionException | RefusedException unusable) {
      directory.close();
      throw unusable;
    }
  }

  private static RollbackArchive attachRollbackArchive(Path path, NodeState state)
      throws IOException {
    Background writer = new Background("rollback");
    return RollbackArchive.attach(
        FileSystemStorage.of(path),
        state,
        task -> writer.call(Executors.callable(task)),
        System::nanoTime);
  }

  private static LogSettings fitToDisk(LogSettings configured, DataDirectory directory)
      throws IOException {
    LogSettings fitted = configured.fittedTo(directory.storage());
    if (fitted.segmentBytes() < configured.segmentBytes()) {
      LOG.info(
          "{}: disk space is short; new log files have {} bytes instead of SEGMENT_BYTES",
          directory.name(),
          fitted.segmentBytes());
    }
    return fitted;
  }

  private static void compact(DataDirectory directory, int segmentBytes)
      throws CorruptionException, IOException {
    long sealed = LogSeal.read(directory.storage(), directory.incarnation());
    long removedBytes =
        LogCompaction.run(directory.storage(), directory.incarnation(), sealed, segmentBytes);
    if (removedBytes > 0) {
      LOG.info(
          "{}: disk space is short; removed {} bytes of interrupted catch-ups from the log",
          directory.name(),
          removedBytes);
    }
  }

  /**
   * The configured failover mode, or else the cluster's. The mode is persisted for later starts.
   */
  private static Failover failover(NodeConfig config, DataDirectory directory) throws IOException {
    Optional<Boolean> configured = config.automaticFailover();
    if (configured.isPresent()) {
      if (!configured.get().equals(directory.automaticFailover())) {
        storeFailover(directory, configured.get());
      }
      return Failover.configured(configured.get());
    }
    Background writer = new Background("failover");
    return Failover.inherited(
        directory.automaticFailover(),
        automatic -> writer.call(Executors.callable(() -> storeFailover(directory, automatic))));
  }

  private static void storeFailover(DataDirectory directory, boolean automatic) {
    try {
      directory.storeFailover(automatic);
    } catch (IOException failed) {
      LOG.warn(
          "cannot store the failover mode in {}: {}",
          directory.name(),
          FileFailure.describe(failed));
    }
  }

  /**
   * Persists the read lease duration. A partitioned leader may still rely on the read lease that
   * the previous process promised, so a shorter duration is stored only after that read lease has
   * expired.
   *
   * @return the read lease that the previous process promised
   */
  private static long storeReadLease(DataDirectory directory, long readLeaseNanos)
      throws IOException {
    long earlierNanos = directory.readLeaseNanos();
    if (earlierNanos <= readLeaseNanos) {
      directory.storeReadLease(readLeaseNanos);
      return earlierNanos;
    }
    // Twice as long, to more than cover the drift between two clocks.
    long delayNanos = 2 * earlierNanos;
    LOG.info(
        "LEASE_MS was {} until now, and a leader may still rely on that lease; this node does not vote for another node until it expires",
        NANOSECONDS.toMillis(earlierNanos));
    CompletableFuture.delayedExecutor(delayNanos, NANOSECONDS)
        .execute(() -> storeShorterReadLease(directory, readLeaseNanos));
    return earlierNanos;
  }

  private static void storeShorterReadLease(DataDirectory directory, long readLeaseNanos) {
    try {
      directory.storeReadLease(readLeaseNanos);
    } catch (IOException failed) {
      LOG.warn(
          "cannot store LEASE_MS in {}; the longer value remains stored", directory.name(), failed);
    }
  }

  /** Starts the log's threads, which report persisted positions to the listener. */
  void start(LongConsumer persisted) {
    events.listener = persisted;
    events.log = persistence.log();
    LogThreads threads = persistence.threads();
    if (threads != null) {
      threads.start();
    }
  }
}
