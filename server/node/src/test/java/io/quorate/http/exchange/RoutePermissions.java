package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpMethod;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Lists what each route requires. */
public final class RoutePermissions {
  private RoutePermissions() {}

  /** Returns the required permissions by path and method. {@code *} means any method. */
  public static Map<String, Map<String, Permission>> of(Routes routes) {
    Map<String, Map<String, Permission>> all = new TreeMap<>();
    for (Map<String, Map<HttpMethod, Routes.Match>> paths :
        List.of(routes.exact, routes.prefixes)) {
      paths.forEach(
          (path, methods) ->
              methods.forEach(
                  (method, match) ->
                      all.computeIfAbsent(path, p -> new LinkedHashMap<>())
                          .put(method.name(), match.permission())));
    }
    routes.anyMethod.forEach((path, match) -> all.put(path, Map.of("*", match.permission())));
    return all;
  }
}
