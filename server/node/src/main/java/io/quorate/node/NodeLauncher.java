package io.quorate.node;

import io.quorate.client.http.Threads;
import io.quorate.command.ExitStatus;
import io.quorate.logging.LogLevel;
import io.quorate.logging.StandardError;
import io.quorate.node.config.DescriptorBudget;
import io.quorate.node.config.Environment;
import io.quorate.node.config.InvalidVariableException;
import io.quorate.node.config.MemoryVariables;
import io.quorate.node.config.NodeConfig;
import io.quorate.peer.connect.NameResolver;
import io.quorate.process.Fatal;
import java.security.Security;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the only node of this process from start to stop. */
final class NodeLauncher {

  private static final Logger LOG = LoggerFactory.getLogger(NodeLauncher.class);

  private static final long ANNOUNCE_MILLIS = 1_000;

  private NodeLauncher() {}

  /**
   * Starts the node that the environment describes, waits for the request to stop, and stops it.
   */
  static int runUntilStopped() throws InterruptedException {
    // A host name may get another address, so resolved names are not cached.
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
    StandardError.INSTANCE.startQueueing();
    ShutdownHandler stop = new ShutdownHandler();
    try {
      Environment environment = new Environment(System.getenv());
      NodeConfig config = NodeConfig.read(environment);
      NameResolver.PLATFORM.fallBackOn(config.fallbackSuffix());
      LogLevel.warning(System.getenv().getOrDefault("LOG_LEVEL", "")).ifPresent(LOG::warn);
      MemoryVariables.warning(environment, config).ifPresent(LOG::warn);
      DescriptorBudget.ofThisNode().warning(environment).ifPresent(LOG::warn);
      stop.install(config.exitOnStdinClose());
      NodeRuntime node = start(config);
      stop.markRunning();
      announce(config, node);
      stop.awaitAndStop(node);
      return 0;
    } catch (InvalidVariableException invalid) {
      StandardError.INSTANCE.drain();
      System.err.println(invalid.getMessage());
      return ExitStatus.BAD_USAGE;
    } catch (CannotStartException failure) {
      StandardError.INSTANCE.drain();
      System.err.println(failure.getMessage());
      return ExitStatus.FAILED;
    } finally {
      stop.uninstall();
    }
  }

  private static NodeRuntime start(NodeConfig config)
      throws CannotStartException, InvalidVariableException {
    Optional<UsualFolder> folder = UsualFolder.of(config);
    if (folder.isEmpty()) {
      return NodeRuntime.start(config);
    }
    folder.get().check();
    return NodeRuntime.start(config, Fatal::internalError, folder.get()::remember);
  }

  /**
   * Prints where the node listens. Does not wait for a reader that stalls, or the node could not be
   * stopped.
   */
  private static void announce(NodeConfig config, NodeRuntime node) throws InterruptedException {
    String clusterId = node.clusterId();
    Runnable print =
        () -> {
          System.out.println(config.role().label() + " listening on " + node.url());
          System.out.println(
              describePersistence(config) + (clusterId == null ? "" : "; cluster " + clusterId));
          System.out.flush();
        };
    Thread printer = Threads.daemon("stdout", print);
    printer.start();
    printer.join(ANNOUNCE_MILLIS);
  }

  /** Describes in one line where the node stores its data, and what a crash may lose. */
  static String describePersistence(NodeConfig config) {
    return config
        .dataDirectory()
        .map(
            directory ->
                "keeps its data in "
                    + directory
                    + ", FSYNC="
                    + config.log().fsync()
                    + "; may lose: "
                    + config.log().fsync().mayLose()
                    + (config.isClustered()
                        ? ", and with a default quorum of 0 any write in a failover"
                        : ""))
        .orElse(
            "keeps its data in memory only: nothing is on disk, and after a restart it is empty");
  }
}
