package io.quorate.node;

import io.quorate.log.directory.DataDirectory;
import io.quorate.node.config.NodeConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs the {@link FailoverRehearsal} of a new node before its port opens, while it has no clients
 * to disturb. A restarted node does not wait, because its cluster may be unavailable without it.
 */
final class StartupRehearsal {
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  /** Completes with false if the rehearsal was skipped, declined or abandoned. */
  private final CompletableFuture<Boolean> finished;

  private StartupRehearsal(CompletableFuture<Boolean> finished) {
    this.finished = finished;
  }

  /** Blocks while a new node rehearses. */
  static StartupRehearsal runIfNew(NodeConfig config) {
    return appliesTo(config)
        ? run(pace -> FailoverRehearsal.start(config, pace), MAX_WAIT)
        : new StartupRehearsal(CompletableFuture.completedFuture(false));
  }

  static boolean appliesTo(NodeConfig config) {
    // A node without a setting will adopt its cluster's, which is automatic by default.
    return config.isClustered()
        && config.automaticFailover().orElse(true)
        && config.dataDirectory().filter(StartupRehearsal::isNew).isPresent();
  }

  /**
   * Waits for the attempt. At the limit, tells it to stop, and returns without waiting for that.
   */
  static StartupRehearsal run(RehearsalTrigger.Attempt attempt, Duration limit) {
    AtomicBoolean waiting = new AtomicBoolean(true);
    CompletableFuture<Boolean> finished =
        attempt
            .start(() -> waiting.get() ? RehearsalPace.FULL : RehearsalPace.STOPPED)
            .toCompletableFuture()
            .exceptionally(notWorthRepeating -> true);
    finished.copy().completeOnTimeout(false, limit.toNanos(), TimeUnit.NANOSECONDS).join();
    waiting.set(false);
    return new StartupRehearsal(finished);
  }

  /**
   * Returns an attempt that runs {@code later} only if this rehearsal ends unfinished. The two must
   * not overlap, because their throwaway nodes have the same addresses.
   */
  RehearsalTrigger.Attempt orElse(RehearsalTrigger.Attempt later) {
    return pace -> finished.thenCompose(done -> done ? finished : later.start(pace));
  }

  private static boolean isNew(Path dataDirectory) {
    return Files.notExists(dataDirectory.resolve(DataDirectory.IDENTITY));
  }
}
