package io.quorate.node;

import io.quorate.node.config.DiskVariables;
import io.quorate.node.config.Environment;
import io.quorate.node.config.HeapBudget;
import io.quorate.node.config.InvalidVariableException;
import io.quorate.node.config.NodeConfig;
import java.security.Security;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the only node of this process from start to stop. */
final class NodeLauncher {

  private static final Logger LOG = LoggerFactory.getLogger(NodeLauncher.class);

  static final int EXIT_BAD_INPUT = 2;

  /** The input was valid, but the request failed. */
  static final int EXIT_FAILED = 1;

  private NodeLauncher() {}

  /**
   * Starts the node that the environment describes, waits for the request to stop, and stops it.
   */
  static int runUntilStopped() throws InterruptedException {
    // A host name may get another address, so resolved names are not cached.
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
    ShutdownHandler stop = new ShutdownHandler();
    try {
      Environment environment = new Environment(System.getenv());
      NodeConfig config = NodeConfig.read(environment);
      HeapBudget.ofThisNode()
          .warning(DiskVariables.valueBytes(environment), config.limits())
          .ifPresent(LOG::warn);
      stop.install(config.exitOnStdinClose());
      NodeRuntime node = NodeRuntime.start(config);
      stop.markRunning();
      String clusterId = node.clusterId();
      System.out.println(config.role().label() + " listening on " + node.url());
      System.out.println(
          describePersistence(config) + (clusterId == null ? "" : "; cluster " + clusterId));
      System.out.flush();
      stop.awaitAndStop(node);
      return 0;
    } catch (InvalidVariableException invalid) {
      System.err.println(invalid.getMessage());
      return EXIT_BAD_INPUT;
    } catch (CannotStartException failure) {
      System.err.println(failure.getMessage());
      return EXIT_FAILED;
    } finally {
      stop.uninstall();
    }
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
                    + config.log().fsync().mayLose())
        .orElse(
            "keeps its data in memory only: nothing is on disk, and after a restart it is empty");
  }
}
