package io.quorate.node;

import io.quorate.log.directory.DataDirectory;
import io.quorate.node.config.NodeConfig;
import io.quorate.replication.api.Role;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs the {@link FailoverRehearsal} of a new node before its port opens, while it has no clients
 * to disturb. A restarted node does not wait, because its cluster may be unavailable without it.
 */
final class StartupRehearsal {
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  private StartupRehearsal() {}

  /** Returns false if the rehearsal is left to a {@link RehearsalTrigger}. */
  static boolean runIfNew(NodeConfig config) {
    return appliesTo(config) && await(pace -> FailoverRehearsal.start(config, pace), MAX_WAIT);
  }

  static boolean appliesTo(NodeConfig config) {
    boolean clustered = config.role() == Role.FOLLOWER || config.expectsPeers();
    // A node without a setting will adopt its cluster's, which is automatic by default.
    return clustered
        && config.automaticFailover().orElse(true)
        && config.dataDirectory().filter(StartupRehearsal::isNew).isPresent();
  }

  /** Returns false if the attempt was declined. After the limit, it goes on in the background. */
  static boolean await(RehearsalTrigger.Attempt attempt, Duration limit) {
    AtomicBoolean waiting = new AtomicBoolean(true);
    boolean accepted =
        attempt
            .start(() -> waiting.get() ? RehearsalPace.FULL : RehearsalPace.REDUCED)
            .toCompletableFuture()
            .exceptionally(notWorthRepeating -> true)
            .completeOnTimeout(true, limit.toNanos(), TimeUnit.NANOSECONDS)
            .join();
    waiting.set(false);
    return accepted;
  }

  private static boolean isNew(Path dataDirectory) {
    return Files.notExists(dataDirectory.resolve(DataDirectory.IDENTITY));
  }
}
