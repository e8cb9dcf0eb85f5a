package io.quorate.http.forward;

import io.quorate.http.exchange.Caller;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.WaitBudget;
import io.quorate.http.wire.ConnectionLimit;
import io.quorate.memory.MemoryAccount;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@linkplain Lane#isRationed rationed} lanes from taking all of the node's client
 * connections, pending requests or memory. A lane may take only as much as it leaves free. So a
 * blocked lane stops at a half, and the next one at half of the rest. Thread-safe.
 */
final class LaneShares {

  /** A lane may always have this much, so that a renewal with any quorum fits into a full node. */
  private static final long MIN_BYTES = 32 << 10;

  private static final class Usage {
    /** The number of requests of each client connection that has any. */
    final Map<Caller, Integer> connections = new HashMap<>();

    int requests;

    /** Of heads and bodies. */
    long bytes;
  }

  private final HttpOptions.Load limits;
  private final ConnectionLimit connectionLimit;

  /** The number of nodes limits the number of quorums, and so of entries. */
  private final Map<Lane, Usage> lanes = new HashMap<>();

  LaneShares(HttpOptions.Load limits, ConnectionLimit connectionLimit) {
    this.limits = limits;
    this.connectionLimit = connectionLimit;
  }

  /**
   * Charges a request to its lane.
   *
   * @param bodies the budget in which the body is going to be reserved
   * @return to be run once, when the request ends; null if the lane has used up its share
   */
  @Nullable Runnable tryCharge(Lane lane, Exchange exchange, MemoryAccount bodies) {
    if (!lane.isRationed()) {
      return () -> {};
    }
    Caller caller = exchange.caller();
    long bytes = WaitBudget.bytesOf(exchange) + exchange.body().length;
    synchronized (this) {
      Usage usage = lanes.computeIfAbsent(lane, unused -> new Usage());
      // A small quorum does not cost a renewal the reserve that the budgets keep for it.
      boolean hasReserve =
          lane.kind() == Lane.Kind.LOW_QUORUM && exchange.request().isRenewalOrDelete();
      if (!hasPlace(usage, caller) || !(hasReserve || hasMemory(usage, exchange, bodies))) {
        return null;
      }
      boolean waits = lane.equals(Lane.WAIT);
      if (waits && !hasConnectionForWait(usage)) {
        return null;
      }
      Runnable creditConnection = waits ? connectionLimit.chargeMemory() : () -> {};
      usage.connections.merge(caller, 1, Integer::sum);
      usage.requests++;
      usage.bytes += bytes;
      return () -> {
        credit(usage, caller, bytes);
        creditConnection.run();
      };
    }
  }

  /** Each waiting write has its own connection to the leader, even if its client pipelines it. */
  private boolean hasConnectionForWait(Usage usage) {
    return usage.requests < Math.min(limits.maxForwardedWaits(), limits.maxConnections() / 2)
        && connectionLimit.fitInMemory(usage.requests + 1);
  }

  private boolean hasPlace(Usage usage, Caller caller) {
    int freeRequests = limits.maxRequests();
    int freeConnections = limits.maxConnections();
    for (Usage each : lanes.values()) {
      freeRequests -= each.requests;
      freeConnections -= each.connections.size();
    }
    return usage.requests < freeRequests
        && (usage.connections.size() < freeConnections || usage.connections.containsKey(caller));
  }

  private static boolean hasMemory(Usage usage, Exchange exchange, MemoryAccount bodies) {
    return usage.bytes < MIN_BYTES
        || (exchange.waits().fits(usage.bytes)
            && bodies.fits(usage.bytes + exchange.body().length));
  }

  private synchronized void credit(Usage usage, Caller caller, long bytes) {
    usage.connections.computeIfPresent(caller, (same, count) -> count == 1 ? null : count - 1);
    usage.requests--;
    usage.bytes -= bytes;
  }
}
