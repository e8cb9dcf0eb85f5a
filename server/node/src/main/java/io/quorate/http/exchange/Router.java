package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the {@link Route} of a request. No other class compares paths. */
public final class Router {

  private static final int MAX_QUOTED_PATH = 200;

  private static final Router WITH_FAULTS = new Router(route -> true);
  private static final Router WITHOUT_FAULTS = new Router(route -> !route.injectsFaults());

  private final Map<String, List<Route>> byPath;
  private final List<String> prefixes;

  private Router(Predicate<Route> isServed) {
    List<Route> served = Stream.of(Route.values()).filter(isServed).toList();
    this.byPath =
        served.stream()
            .filter(route -> route != Route.UNKNOWN)
            .collect(Collectors.groupingBy(Route::path));
    this.prefixes = served.stream().filter(Route::isPrefix).map(Route::path).distinct().toList();
  }

  public static Router of(HttpOptions options) {
    return options.faultInjection() ? WITH_FAULTS : WITHOUT_FAULTS;
  }

  Route find(HttpMethod method, String path) {
    List<Route> routes = routesAt(path);
    for (int i = 0; i < routes.size(); i++) {
      Route route = routes.get(i);
      if (route.methods().isEmpty() || route.methods().contains(method)) {
        return route;
      }
    }
    return Route.UNKNOWN;
  }

  private List<Route> routesAt(String path) {
    for (int i = 0; i < prefixes.size(); i++) {
      String prefix = prefixes.get(i);
      if (path.startsWith(prefix)) {
        return byPath.getOrDefault(prefix, List.of());
      }
    }
    return byPath.getOrDefault(path, List.of());
  }

  /** Returns the 404 or 405 for a request whose route is {@link Route#UNKNOWN}. */
  public Problem rejection(Request request) {
    String path = request.path();
    String quoted =
        path.length() <= MAX_QUOTED_PATH ? path : path.substring(0, MAX_QUOTED_PATH) + "...";
    String allowed =
        routesAt(path).stream()
            .flatMap(route -> route.methods().stream())
            .map(HttpMethod::name)
            .collect(Collectors.joining(", "));
    if (allowed.isEmpty()) {
      return Problem.of(ErrorCode.NOT_FOUND, "there is nothing at " + quoted);
    }
    return Problem.of(
            ErrorCode.METHOD_NOT_ALLOWED,
            quoted + " does not take " + request.method() + "; it takes " + allowed)
        .header(HttpHeaderNames.ALLOW, allowed);
  }
}
