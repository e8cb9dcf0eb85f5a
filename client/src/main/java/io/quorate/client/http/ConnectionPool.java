package io.quorate.client.http;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The connections of one group to one node. Confined to the event loop. */
final class ConnectionPool {
  private final Connector connector;
  private final int maxConnections;
  private final int depth;
  private final List<PipelinedConnection> connections = new ArrayList<>();

  ConnectionPool(Connector connector, int maxConnections, int depth) {
    this.connector = connector;
    this.maxConnections = maxConnections;
    this.depth = depth;
  }

  /** Fills one connection before the next, so that many requests share each system call. */
  void send(Exchange exchange) {
    long now = System.nanoTime();
    for (int i = 0; i < connections.size(); ) {
      PipelinedConnection connection = connections.get(i);
      if (connection.load() == 0 && !connection.isTrusted()) {
        connection.close();
      } else if (connection.load() < depth && !connection.isStalled(now)) {
        connection.send(exchange, now);
        return;
      } else {
        i++;
      }
    }
    if (connections.size() < maxConnections) {
      PipelinedConnection connection = new PipelinedConnection(this, connector, depth);
      connections.add(connection);
      connection.send(exchange, now);
      connection.connect(now + exchange.timeoutNanos);
    } else {
      Collections.min(connections, Comparator.comparingInt(PipelinedConnection::load))
          .send(exchange, now);
    }
  }

  void remove(PipelinedConnection closed) {
    connections.remove(closed);
  }

  void close() {
    List.copyOf(connections).forEach(PipelinedConnection::close);
  }
}
