package io.quorate.http.forward;

import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Paths;
import io.quorate.http.exchange.Permission;
import io.quorate.replication.api.FollowerReplica;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The queue of each client connection that has requests being forwarded. Thread-safe. */
public final class ForwardQueues {
  private final LeaderConnections connections;

  /** Each entry is used only by the event loop of its connection. */
  private final Map<Caller, ForwardQueue> queues = new ConcurrentHashMap<>();

  public ForwardQueues(LeaderConnections connections) {
    this.connections = connections;
  }

  /** Returns the queue for a request. Only plain reads and writes share one. */
  ForwardQueue queueFor(Exchange exchange, FollowerReplica follower) {
    LeaderConnections.Lane lane = lane(exchange);
    if (lane != LeaderConnections.Lane.DATA) {
      return new ForwardQueue(follower, connections, lane, exchange.loop(), () -> {});
    }
    return queues.computeIfAbsent(
        exchange.caller(),
        caller ->
            new ForwardQueue(
                follower, connections, lane, exchange.loop(), () -> queues.remove(caller)));
  }

  /** Returns the queue of the request's connection; null if nothing is being forwarded. */
  @Nullable ForwardQueue existing(Exchange exchange) {
    return queues.isEmpty() ? null : queues.get(exchange.caller());
  }

  private static LeaderConnections.Lane lane(Exchange exchange) {
    if (exchange.isWaitingWrite()) {
      return LeaderConnections.Lane.WAIT;
    }
    String path = exchange.target().path();
    if (path.equals(Paths.FIGURES) || path.equals(Paths.SNAPSHOT)) {
      return LeaderConnections.Lane.STREAM;
    }
    Permission permission = exchange.match().permission();
    return permission == Permission.ADMIN || permission == Permission.METRICS
        ? LeaderConnections.Lane.CONTROL
        : LeaderConnections.Lane.DATA;
  }
}
