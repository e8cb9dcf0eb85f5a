package io.quorate.http.forward;

import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.WaitBudget;
import io.quorate.http.wire.ConnectionLimit;
import io.quorate.http.wire.NodeLoad;
import io.quorate.memory.MemoryAccount;
import io.quorate.replication.api.FollowerReplica;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The queue of each client connection that has requests being forwarded. Thread-safe. */
public final class ForwardQueues {
  private final LeaderConnections connections;
  private final LaneShares shares;
  private final NodeLoad load;

  /** Each entry is used only by the event loop of its connection. */
  private final Map<Caller, ForwardQueue> queues = new ConcurrentHashMap<>();

  public ForwardQueues(
      LeaderConnections connections,
      HttpOptions.Load limits,
      NodeLoad load,
      ConnectionLimit connectionLimit) {
    this.connections = connections;
    this.shares = new LaneShares(limits, connectionLimit);
    this.load = load;
  }

  /** Adds a request to its queue, or refuses it. */
  void forward(Exchange exchange, FollowerReplica follower, MemoryAccount bodies) {
    Lane lane = LaneSelector.select(exchange, follower.membership());
    Runnable releaseShare = shares.tryCharge(lane, exchange, bodies);
    if (releaseShare == null && lane.equals(Lane.WAIT)) {
      // The write cannot wait, but its condition may hold already: waiters keep nobody from a free
      // lock.
      lane = LaneSelector.ofWrite(exchange.request().query(), follower.membership());
      releaseShare = shares.tryCharge(lane, exchange, bodies);
    }
    if (releaseShare == null) {
      // On an open connection, refusals would pile up behind a blocked request, up to MAX_REQUESTS.
      exchange.respond(exchange.refusal(WaitBudget.full()).closing());
    } else if (ForwardedRequest.admit(exchange, bodies)) {
      long timeoutNanos = follower.defaultTimeoutNanos();
      queueFor(exchange, follower, lane)
          .add(new ForwardedRequest(exchange, lane, timeoutNanos, bodies, releaseShare, null));
    } else {
      releaseShare.run();
    }
  }

  private ForwardQueue queueFor(Exchange exchange, FollowerReplica follower, Lane lane) {
    if (!lane.isOrdered() || exchange.request().isWaitingWrite()) {
      return new ForwardQueue(follower, connections, load, lane, exchange, () -> {});
    }
    return queues.computeIfAbsent(
        exchange.caller(),
        caller ->
            new ForwardQueue(
                follower, connections, load, lane, exchange, () -> queues.remove(caller)));
  }

  /** Returns the queue of the request's connection; null if nothing is being forwarded. */
  @Nullable ForwardQueue existing(Exchange exchange) {
    return queues.isEmpty() ? null : queues.get(exchange.caller());
  }
}
