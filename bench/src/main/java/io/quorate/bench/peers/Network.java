package io.quorate.bench.peers;

import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.command.LoopbackPort;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.util.List;
import java.util.stream.Stream;

/** How the servers of a cluster reach each other. Clients always connect directly. */
public interface Network {
  Network LOOPBACK =
      count ->
          Stream.generate(LoopbackPort::next)
              .limit(count)
              .map(port -> Endpoint.of(port, port))
              .toList();

  /** Where a server listens, and where its peers connect to reach it. */
  record Endpoint(NodeUrl bound, NodeUrl advertised) {
    static Endpoint of(int boundPort, int advertisedPort) {
      return new Endpoint(
          new NodeUrl(LocalCluster.HOST, boundPort),
          new NodeUrl(LocalCluster.HOST, advertisedPort));
    }
  }

  /** Distinct endpoints whose bound ports are free. */
  List<Endpoint> endpoints(int count) throws CommandException;
}
