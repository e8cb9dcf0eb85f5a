package io.quorate.node.control;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.quorate.core.identity.ClusterHeader;
import io.quorate.log.directory.Quarantine;
import io.quorate.log.offline.DamagedDirectory;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.FileSystemStorage;
import io.quorate.log.storage.RefusedException;
import io.quorate.log.storage.Storage;
import io.quorate.node.config.NodeConfig;
import io.quorate.replication.api.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides at start-up whether a node may give up its damaged data: only if a serving leader of its
 * own cluster, which has every confirmed write, sends it a heartbeat. The node waits to be
 * contacted because the damage may include the addresses of its peers.
 *
 * @param timeoutNanos how long to wait for the heartbeat; 0 for a node without peers
 * @param peers subscribes to the cluster headers of authenticated peer requests
 */
public record DamageHandler(long timeoutNanos, Consumer<Consumer<ClusterHeader>> peers) {

  private static final Logger LOG = LoggerFactory.getLogger(DamageHandler.class);

  /** Long enough for the others to replace a leader, in link timeouts or read leases. */
  private static final int TIMEOUTS_TO_WAIT = 5;

  private static final long MIN_TIMEOUT_NANOS = SECONDS.toNanos(10);

  public static DamageHandler of(NodeConfig config, Consumer<Consumer<ClusterHeader>> peers) {
    boolean alone = config.role() == Role.LEADER && config.followerUrls().isEmpty();
    long electionNanos =
        TIMEOUTS_TO_WAIT * Math.max(config.limits().linkTimeoutNanos(), config.readLeaseNanos());
    return new DamageHandler(alone ? 0 : Math.max(MIN_TIMEOUT_NANOS, electionNanos), peers);
  }

  /**
   * Waits for the leader, and sets the files aside. The directory must not be open.
   *
   * @return false if there was no leader; nothing is changed in that case
   */
  public boolean trySetAside(Path directory, CorruptionException damage)
      throws RefusedException, IOException {
    if (timeoutNanos == 0) {
      return false;
    }
    try (Storage storage = FileSystemStorage.of(directory)) {
      if (!storage.lock()) {
        throw new RefusedException(directory + " is in use by another process");
      }
      LOG.warn(
          "DATA_DIR: {} is damaged: {}; waiting up to {} s for a leader of its cluster",
          directory,
          damage.getMessage(),
          NANOSECONDS.toSeconds(timeoutNanos));
      if (!awaitLeader(DamagedDirectory.ownCluster(storage))) {
        return false;
      }
      String subdirectory = Quarantine.setAside(storage);
      LOG.warn(
          "DATA_DIR: the damaged files are set aside in {}, and the leader refills this node; check the disk, then delete them",
          directory.resolve(subdirectory));
      return true;
    }
  }

  private boolean awaitLeader(Predicate<ClusterHeader> ownCluster) {
    CompletableFuture<Boolean> contacted = new CompletableFuture<>();
    peers.accept(
        sender -> {
          if (sender.serving() && sender.identity().isBinding() && ownCluster.test(sender)) {
            contacted.complete(true);
          }
        });
    return contacted.completeOnTimeout(false, timeoutNanos, NANOSECONDS).join();
  }
}
