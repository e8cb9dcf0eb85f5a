package io.quorate.bench.peers;

import io.quorate.loadgen.cluster.NodeProcess;
import java.util.ArrayList;
import java.util.List;

/** Servers that are stopped together. */
final class Servers implements AutoCloseable {
  private final List<NodeProcess> running = new ArrayList<>();

  NodeProcess add(NodeProcess server) {
    running.add(server);
    return server;
  }

  /** In the order in which they were added. */
  List<NodeProcess> running() {
    return List.copyOf(running);
  }

  @Override
  public void close() {
    running.forEach(NodeProcess::close);
  }
}
