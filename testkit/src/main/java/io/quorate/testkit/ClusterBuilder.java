package io.quorate.testkit;

import io.quorate.client.http.Credentials;
import io.quorate.command.LoopbackPort;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The settings of a {@link QuorateCluster}. Immutable: each method returns a changed copy. */
public final class ClusterBuilder {
  private static final int MAX_NODES = 9;

  private static final Set<String> MANAGED =
      Set.of(
          "PORT",
          "BIND_ADDRESS",
          "NODE_ID",
          "NODE_URL",
          "ROLE",
          "CLUSTER_URLS",
          "FOLLOWER_URLS",
          "DATA_DIR",
          "TRANSPORT");

  final int nodes;
  final Credentials credentials;
  private final Map<String, String> variables;

  ClusterBuilder(int nodes, Credentials credentials, Map<String, String> variables) {
    if (nodes < 1 || nodes > MAX_NODES) {
      throw new IllegalArgumentException(
          "a test cluster has 1 to " + MAX_NODES + " nodes, not " + nodes);
    }
    this.nodes = nodes;
    this.credentials = credentials;
    this.variables = Map.copyOf(variables);
  }

  /** Sets a configuration variable, such as {@code MAX_VALUE_BYTES}, on every node. */
  public ClusterBuilder variable(String name, String value) {
    if (MANAGED.contains(name)) {
      throw new IllegalArgumentException(name + " is set by the test cluster; leave it out");
    }
    Map<String, String> all = new HashMap<>(variables);
    all.put(name, value);
    return new ClusterBuilder(nodes, credentials, all);
  }

  /** The credentials of the cluster's own client, if variables turn on TLS or tokens. */
  public ClusterBuilder credentials(Credentials forClient) {
    return new ClusterBuilder(nodes, forClient, variables);
  }

  /**
   * Starts a new, empty cluster, and waits until all nodes serve.
   *
   * @throws IllegalArgumentException if a variable is unknown or invalid
   */
  public QuorateCluster start() {
    return QuorateCluster.start(this);
  }

  String url(LoopbackPort port) {
    boolean encrypted = variables.containsKey("TLS_CERT") && !"off".equals(variables.get("TLS"));
    return (encrypted ? "https://" : "http://") + LoopbackPort.HOST + ":" + port.number();
  }

  Map<String, String> variablesOfNode(LoopbackPort port, String clusterUrls, Path directory) {
    Map<String, String> all = new HashMap<>();
    all.put("BIND_ADDRESS", LoopbackPort.HOST);
    all.put("PORT", Integer.toString(port.number()));
    all.put("NODE_URL", url(port));
    if (nodes == 1) {
      all.put("ROLE", "leader");
    } else {
      all.put("CLUSTER_URLS", clusterUrls);
    }
    all.put("DATA_DIR", directory.toString());
    all.put("TRANSPORT", "nio");
    all.put("EVENT_LOOPS", "1");
    all.put("FSYNC", "never");
    if (!variables.containsKey("MAX_VALUE_BYTES")) {
      all.put("SEGMENT_BYTES", Integer.toString(4 << 20));
    }
    // A node's defaults assume that it has the heap to itself.
    long heapShare = Runtime.getRuntime().maxMemory() / 2 / nodes;
    all.put("MAX_STORE_BYTES", Long.toString(heapShare / 2));
    all.put("BACKLOG_BYTES", Long.toString(Math.min(64 << 20, heapShare / 4)));
    all.putAll(variables);
    return all;
  }
}
