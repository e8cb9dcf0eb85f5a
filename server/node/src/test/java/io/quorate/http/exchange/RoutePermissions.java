package io.quorate.http.exchange;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** Lists what each route requires. */
public final class RoutePermissions {
  private RoutePermissions() {}

  /** Returns the required permissions by path and method. {@code *} means any method. */
  public static Map<String, Map<String, Permission>> of(Routes routes) {
    Map<String, Map<String, Permission>> all = new TreeMap<>();
    for (Route route : EnumSet.complementOf(EnumSet.of(Route.UNKNOWN))) {
      Map<String, Permission> methods =
          all.computeIfAbsent(route.path(), path -> new LinkedHashMap<>());
      Permission needs = routes.match(route).permission();
      route.methods().forEach(method -> methods.put(method.name(), needs));
      if (route.methods().isEmpty()) {
        methods.put("*", needs);
      }
    }
    return all;
  }
}
