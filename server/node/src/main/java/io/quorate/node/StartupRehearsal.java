package io.quorate.node;

import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.http.forward.InternalRequest;
import io.quorate.http.forward.LeaderConnections;
import io.quorate.log.directory.DataDirectory;
import io.quorate.node.config.NodeConfig;
import io.quorate.process.Fatal;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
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
 *   <li>A node with an AOT cache finds the code loaded and linked. The class cache of earlier Java
 *       versions does not link it.
 *   <li>A node that joins a running cluster needs its data first. It ends the rehearsal as soon as
 *       one of its configured peers reports that it is ready.
 * </ul>
 */
final class StartupRehearsal {
  private static final Logger LOG = LoggerFactory.getLogger(StartupRehearsal.class);

  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  private StartupRehearsal() {}

  /** Blocks while a new node rehearses. */
  static void runIfNew(NodeConfig config, LeaderConnections connections, EventLoop loop) {
    if (appliesTo(config)
        && Fatal.ownsProcess()
        && FailoverRehearsal.suitsThisJvm()
        && !usesAotCache()) {
      CompletableFuture<Void> rehearsal = FailoverRehearsal.start(config);
      loop.execute(() -> cancelIfAPeerIsReady(rehearsal, config, connections, loop));
      await(rehearsal, MAX_WAIT);
    }
  }

  /**
   * The launcher's cache has compressed pointers, so it is unused with ZGC or a heap above 32 GB.
   */
  private static boolean usesAotCache() {
    return namesAotCache(jvmOptions()) && System.getProperty("java.vm.compressedOopsMode") != null;
  }

  private static List<String> jvmOptions() {
    try {
      return ManagementFactory.getRuntimeMXBean().getInputArguments();
    } catch (NoClassDefFoundError noManagementModule) {
      return List.of();
    }
  }

  static boolean namesAotCache(List<String> jvmOptions) {
    return jvmOptions.stream().anyMatch(option -> option.startsWith("-XX:AOTCache="));
  }

  private static void cancelIfAPeerIsReady(
      CompletableFuture<?> rehearsal,
      NodeConfig config,
      LeaderConnections connections,
      EventLoop loop) {
    BiConsumer<HttpResponseStatus, String> onResponse =
        (status, body) -> {
          // A future that is cancelled already reports each further cancellation as a success.
          if (status.equals(HttpResponseStatus.OK)
              && !rehearsal.isDone()
              && rehearsal.cancel(false)) {
            LOG.info("the cluster is running, so this node joins without a failover rehearsal");
          }
        };
    Stream.of(config.clusterUrls(), config.followerUrls(), config.spareFor())
        .flatMap(List::stream)
        .distinct()
        .forEach(
            peer ->
                new InternalRequest(HttpMethod.GET, "/readyz", "", onResponse)
                    .anonymously()
                    .send(peer.toString(), connections, loop));
  }

  static boolean appliesTo(NodeConfig config) {
    // A node without a setting will adopt its cluster's, which is automatic by default.
    return config.isClustered()
        && config.automaticFailover().orElse(true)
        && config.dataDirectory().filter(StartupRehearsal::isNew).isPresent();
  }

  /** Waits for the rehearsal. At the limit, cancels it, and returns without waiting for its end. */
  static void await(CompletableFuture<?> rehearsal, Duration limit) {
    boolean ended =
        rehearsal
            .handle((result, failure) -> true)
            .completeOnTimeout(false, limit.toNanos(), TimeUnit.NANOSECONDS)
            .join();
    if (!ended && rehearsal.cancel(false)) {
      LOG.info("the failover rehearsal took too long, so the first failover may be slower");
    }
  }

  private static boolean isNew(Path dataDirectory) {
    return Files.notExists(dataDirectory.resolve(DataDirectory.IDENTITY));
  }
}
