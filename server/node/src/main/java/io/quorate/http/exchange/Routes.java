package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpHeaders;
import io.quorate.memory.MemoryAccount;
import io.quorate.replication.api.Replica;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** How one role of a node serves each {@link Route}. */
public final class Routes {

  /**
   * How a role serves one route.
   *
   * @param permission the required permission
   * @param maxBodyBytes maximum body size
   * @param budget memory budget for the body; null if the body is discarded
   * @param kind the request kind for metrics
   * @param workload what the work of a request grows with
   */
  public record Match(
      Permission permission,
      Action action,
      int maxBodyBytes,
      @Nullable MemoryAccount budget,
      RequestKind kind,
      Workload workload) {

    /** Serves a route as its row says. */
    public static Match of(
        Route route, Action action, int maxBodyBytes, @Nullable MemoryAccount budget) {
      return new Match(
          route.permission(), action, maxBodyBytes, budget, route.kind(), route.workload());
    }

    /** Discards the body, and counts as neither a read nor a write, whatever the route is. */
    public static Match other(Permission permission, Action action, int maxBodyBytes) {
      return new Match(permission, action, maxBodyBytes, null, RequestKind.OTHER, Workload.FIXED);
    }

    /** Returns this match, without a budget if the action needs no body given these headers. */
    public Match of(HttpHeaders headers) {
      return budget == null || action.readsBody(headers)
          ? this
          : new Match(permission, action, maxBodyBytes, null, kind, workload);
    }
  }

  private final Map<Route, Match> matches = new EnumMap<>(Route.class);
  private final HttpCounts counts;
  private final @Nullable Replica replica;

  /**
   * @param replica null while the node is starting
   * @param counts response counters
   */
  public Routes(@Nullable Replica replica, HttpCounts counts, Function<Route, Match> serving) {
    this.replica = replica;
    this.counts = counts;
    for (Route route : Route.values()) {
      matches.put(route, serving.apply(route));
    }
  }

  public HttpCounts counts() {
    return counts;
  }

  public Replica replica() {
    return Objects.requireNonNull(replica, "these routes have no replica");
  }

  public Match match(Route route) {
    return Objects.requireNonNull(matches.get(route));
  }
}
