package io.quorate.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.util.Eventually;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The cluster that a runbook breaks and repairs. The manual's port 8080 + N belongs to node N, and
 * node 0 is the first leader.
 */
public interface OperatedCluster {

  int size();

  NodeClient client(int node);

  /** Does nothing if the node has stopped. */
  void kill(int node);

  /** Does nothing if the node runs. Does not wait for the node to be ready. */
  void start(int node);

  /** Empties the data directory of a stopped node. */
  void wipe(int node);

  /** Creates an empty file in the data directory of a running node. */
  void createFile(int node, String name);

  /** The node's data directory as it is now, or a copy of it. */
  Path dataOf(int node);

  /** The block of the page on repair that rebuilds a node of this kind of cluster. */
  ShellBlock rebuild();

  /** A terminal in which the block of {@link #rebuild} applies to this node. */
  Terminal openForRebuildOf(int node);

  /** A terminal in which the manual's addresses lead to this cluster. */
  Terminal open();

  default List<Integer> nodes() {
    return IntStream.range(0, size()).boxed().toList();
  }

  /** Leads the manual's addresses and QUORATE_URL to the nodes. */
  default Terminal connect(Terminal terminal) {
    nodes().forEach(node -> terminal.replacing("http://127.0.0.1:808" + node, client(node).url()));
    List<String> urls = nodes().stream().map(node -> client(node).url()).toList();
    terminal.type("export QUORATE_URL=" + String.join(",", urls));
    return terminal;
  }

  default void awaitReady(List<Integer> nodes) {
    for (int node : nodes) {
      Eventually.asserted(
          Eventually.LIMIT.multipliedBy(3),
          () -> assertThat(client(node).readiness().status()).as("node %d", node).isEqualTo(200));
    }
  }

  /** Writes through this node, until the write is confirmed. */
  default void put(int node, String key, String query) {
    Eventually.asserted(
        () -> assertThat(client(node).forwarding().put(key, key, query).status()).isEqualTo(200));
  }
}
