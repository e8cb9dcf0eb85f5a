package io.quorate.node;

import io.quorate.node.config.DiskVariables;
import io.quorate.node.config.Environment;
import io.quorate.node.config.HeapShares;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.WrongVariableException;
import java.security.Security;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the only node of this process from start to stop. */
final class NodeRun {

  private static final Logger LOG = LoggerFactory.getLogger(NodeRun.class);

  static final int EXIT_BAD_INPUT = 2;

  /** The input was valid, but the request failed. */
  static final int EXIT_CANNOT = 1;

  private NodeRun() {}

  /**
   * Starts the node that the environment describes, waits for the request to stop, and stops it.
   */
  static int untilStopped() throws InterruptedException {
    // A host name may get another address, so resolved names are not cached.
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
    StopRequest stop = new StopRequest();
    try {
      Environment environment = new Environment(System.getenv());
      NodeConfig config = NodeConfig.read(environment);
      HeapShares.ofThisNode()
          .warning(DiskVariables.valueBytes(environment), config.limits())
          .ifPresent(LOG::warn);
      stop.heed(config.exitOnStdinClose());
      Node node = Node.start(config);
      stop.runs();
      String clusterId = node.clusterId();
      System.out.println(config.role().word() + " listening on " + node.url());
      System.out.println(persistence(config) + (clusterId == null ? "" : "; cluster " + clusterId));
      System.out.flush();
      stop.awaitAndStop(node);
      return 0;
    } catch (WrongVariableException invalid) {
      System.err.println(invalid.getMessage());
      return EXIT_BAD_INPUT;
    } catch (CannotStartException failure) {
      System.err.println(failure.getMessage());
      return EXIT_CANNOT;
    } finally {
      stop.ignore();
    }
  }

  /** Describes in one line where the node stores its data, and what a crash may lose. */
  static String persistence(NodeConfig config) {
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
