package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.error.ErrorCode;
import io.quorate.memory.MemoryAccount;
import io.quorate.replication.api.Replica;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Maps methods and paths to actions and required permissions. A path that ends in a slash is a
 * prefix.
 */
public final class Routes {

  private static final int MAX_QUOTED_PATH = 200;

  /**
   * A matched route.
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

    /** Returns a route that discards the body, and counts as neither a read nor a write. */
    public static Match other(Permission permission, Action action, int maxBodyBytes) {
      return new Match(permission, action, maxBodyBytes, null, RequestKind.OTHER, Workload.FIXED);
    }

    /** Returns this route, without a budget if the action needs no body given these headers. */
    public Match of(HttpHeaders headers) {
      return budget == null || action.readsBody(headers)
          ? this
          : new Match(permission, action, maxBodyBytes, null, kind, workload);
    }
  }

  final Map<String, Map<HttpMethod, Match>> exact = new LinkedHashMap<>();
  final Map<String, Map<HttpMethod, Match>> prefixes = new LinkedHashMap<>();
  final Map<String, Match> anyMethod = new HashMap<>();
  private final int maxBodyBytes;
  private final HttpCounts counts;

  /** The route for all other paths; null for 404. */
  private @Nullable Match fallback;

  /** Null while the node is starting. */
  private @Nullable Replica replica;

  /**
   * @param maxBodyBytes maximum body size, unless a route overrides it
   * @param counts response counters
   */
  public Routes(int maxBodyBytes, HttpCounts counts) {
    this.maxBodyBytes = maxBodyBytes;
    this.counts = counts;
  }

  public HttpCounts counts() {
    return counts;
  }

  /** Sets the replica behind these routes. Routes for keys need one. */
  public Routes servedBy(Replica role) {
    replica = role;
    return this;
  }

  public Replica replica() {
    Replica role = replica;
    if (role == null) {
      throw new IllegalStateException("these routes have no replica");
    }
    return role;
  }

  /** Adds a route for GET and HEAD. */
  public Routes get(String path, Permission needs, Action action) {
    return on(HttpMethod.GET, path, needs, action).on(HttpMethod.HEAD, path, needs, action);
  }

  /** Adds a route that ignores the body. */
  public Routes on(HttpMethod method, String path, Permission needs, Action action) {
    return withBody(method, path, needs, action, maxBodyBytes, null);
  }

  /**
   * Adds a route that accepts a body of up to {@code bodyBytes}.
   *
   * @param budget null if the action ignores the body
   */
  public Routes withBody(
      HttpMethod method,
      String path,
      Permission needs,
      Action action,
      int bodyBytes,
      @Nullable MemoryAccount budget) {
    Match match =
        new Match(
            needs,
            action,
            bodyBytes,
            budget,
            RequestKind.of(method, path),
            Workload.of(method, path));
    Map<String, Map<HttpMethod, Match>> paths = path.endsWith("/") ? prefixes : exact;
    paths.computeIfAbsent(path, p -> new LinkedHashMap<>()).put(method, match);
    return this;
  }

  /** Adds a route for all methods of one path. The body is ignored. */
  public Routes at(String path, Permission needs, Action action) {
    anyMethod.put(path, Match.other(needs, action, maxBodyBytes));
    return this;
  }

  /** Sets the action for all other paths. The body is ignored. */
  public Routes otherwise(Action action) {
    fallback = Match.other(Permission.NOTHING, action, maxBodyBytes);
    return this;
  }

  /** Returns the route for a request, or one that responds with 404 or 405. */
  public Match find(HttpMethod method, String path) {
    Map<HttpMethod, Match> methods = methods(path);
    if (methods == null) {
      Match rest = anyMethod.getOrDefault(path, fallback);
      return rest != null
          ? rest
          : rejecting(
              exchange -> Problem.of(ErrorCode.NOT_FOUND, "there is nothing at " + truncate(path)));
    }
    Match match = methods.get(method);
    if (match != null) {
      return match;
    }
    String allowed = String.join(", ", methods.keySet().stream().map(HttpMethod::name).toList());
    return rejecting(
        exchange ->
            Problem.of(
                    ErrorCode.METHOD_NOT_ALLOWED,
                    truncate(path) + " does not take " + method + "; it takes " + allowed)
                .header(HttpHeaderNames.ALLOW, allowed));
  }

  private @Nullable Map<HttpMethod, Match> methods(String path) {
    for (Map.Entry<String, Map<HttpMethod, Match>> prefix : prefixes.entrySet()) {
      if (path.startsWith(prefix.getKey())) {
        return prefix.getValue();
      }
    }
    return exact.get(path);
  }

  private static String truncate(String path) {
    return path.length() <= MAX_QUOTED_PATH ? path : path.substring(0, MAX_QUOTED_PATH) + "...";
  }

  private Match rejecting(Function<Exchange, Problem> problem) {
    Action.Refusing action = exchange -> exchange.refusal(problem.apply(exchange));
    return Match.other(Permission.NOTHING, action, maxBodyBytes);
  }
}
