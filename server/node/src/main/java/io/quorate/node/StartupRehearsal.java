package io.quorate.node;

import io.quorate.log.directory.DataDirectory;
import io.quorate.node.config.NodeConfig;
import io.quorate.process.Fatal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link FailoverRehearsal} of a new node before its port opens, while it has no clients
 * to disturb. A restarted node does not rehearse, because its cluster may be unavailable without
 * it.
 *
 * <p>These nodes do not rehearse either:
 *
 * <ul>
 *   <li>A node without a disk or without peers, or with its own {@code FAILOVER=manual}, takes no
 *       part in an automatic failover.
 *   <li>A node of the test kit, or in a JVM with {@code -XX:TieredStopAtLevel=1}, is short-lived.
 *   <li>A node with less than 128 MiB of heap or of direct memory needs that memory itself.
 * </ul>
 */
final class StartupRehearsal {
  private static final Logger LOG = LoggerFactory.getLogger(StartupRehearsal.class);

  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  private StartupRehearsal() {}

  /** Blocks while a new node rehearses. */
  static void runIfNew(NodeConfig config) {
    if (appliesTo(config) && Fatal.ownsProcess() && FailoverRehearsal.suitsThisJvm()) {
      await(FailoverRehearsal.start(config), MAX_WAIT);
    }
  }

  static boolean appliesTo(NodeConfig config) {
    // A node without a setting will adopt its cluster's, which is automatic by default.
    return config.isClustered()
        && config.automaticFailover().orElse(true)
        && config.dataDirectory().filter(StartupRehearsal::isNew).isPresent();
  }

  /** Waits for the rehearsal. At the limit, cancels it, and returns without waiting for its end. */
  static void await(CompletableFuture<?> rehearsal, Duration limit) {
    rehearsal
        .handle((result, failure) -> true)
        .completeOnTimeout(false, limit.toNanos(), TimeUnit.NANOSECONDS)
        .join();
    if (rehearsal.cancel(false)) {
      LOG.info("the failover rehearsal took too long, so the first failover may be slower");
    }
  }

  private static boolean isNew(Path dataDirectory) {
    return Files.notExists(dataDirectory.resolve(DataDirectory.IDENTITY));
  }
}
