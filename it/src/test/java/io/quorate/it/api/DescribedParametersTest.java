package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.HttpMethod;
import io.quorate.http.exchange.Route;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Compares the query parameters in {@code openapi.yaml} with those that the server declares. */
final class DescribedParametersTest {

  private static final Set<Route> NOT_DESCRIBED =
      Set.of(Route.PAGE, Route.PAGE_FILE, Route.REPLICATION, Route.UNKNOWN);

  @Test
  void everyRouteIsDescribedWithItsParameters() throws IOException {
    assertThat(described()).isEqualTo(declared());
  }

  /** The names by method and path. */
  private static Map<String, Set<String>> declared() {
    Map<String, Set<String>> declared = new TreeMap<>();
    for (Route route : Route.values()) {
      if (!NOT_DESCRIBED.contains(route) && !route.injectsFaults()) {
        for (HttpMethod method : route.methods()) {
          declared.put(
              method.name().toLowerCase(Locale.ROOT) + " " + route.path(),
              new TreeSet<>(route.parameters()));
        }
      }
    }
    return declared;
  }

  /** As {@link #declared}. A path ends before its template. */
  private static Map<String, Set<String>> described() throws IOException {
    Map<?, ?> description;
    try (InputStream file = Route.class.getResourceAsStream("/io/quorate/http/openapi.yaml")) {
      description = new Yaml().load(file);
    }
    Map<String, Set<String>> described = new TreeMap<>();
    for (Map.Entry<?, ?> path : child(description, "paths").entrySet()) {
      Map<?, ?> item = (Map<?, ?>) path.getValue();
      String prefix = path.getKey().toString().replaceFirst("\\{.*", "");
      for (Map.Entry<?, ?> member : item.entrySet()) {
        if (member.getValue() instanceof Map<?, ?> operation) {
          Set<String> names = new TreeSet<>(queryNames(item, description));
          names.addAll(queryNames(operation, description));
          described.put(member.getKey() + " " + prefix, names);
        }
      }
    }
    return described;
  }

  private static List<String> queryNames(Map<?, ?> owner, Map<?, ?> description) {
    List<String> names = new ArrayList<>();
    if (owner.get("parameters") instanceof List<?> parameters) {
      for (Object listed : parameters) {
        Map<?, ?> parameter = resolved((Map<?, ?>) listed, description);
        if ("query".equals(parameter.get("in"))) {
          names.add(String.valueOf(parameter.get("name")));
        }
      }
    }
    return names;
  }

  private static Map<?, ?> resolved(Map<?, ?> parameter, Map<?, ?> description) {
    if (!(parameter.get("$ref") instanceof String reference)) {
      return parameter;
    }
    Map<?, ?> shared = child(child(description, "components"), "parameters");
    return child(shared, reference.substring(reference.lastIndexOf('/') + 1));
  }

  private static Map<?, ?> child(Map<?, ?> parent, String name) {
    return (Map<?, ?>) Objects.requireNonNull(parent.get(name), name);
  }
}
