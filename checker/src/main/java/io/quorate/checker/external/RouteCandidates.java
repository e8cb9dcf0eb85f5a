package io.quorate.checker.external;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The requests that may be a store's write or read: from its OpenAPI document, then the usual. */
final class RouteCandidates {
  static final String DESCRIPTION = "GET /openapi.json";

  /** Routes between nodes would store a value too, and administrative ones may do harm. */
  private static final String NOT_FOR_CLIENTS =
      "(?i).*(replicat|internal|sync|apply|admin|config|quorum|reset|clear|delete|flush|shutdown).*";

  private static final String JSON = "{\"key\": \"{key}\", \"value\": \"{value}\"}";
  private static final List<String> NOUNS =
      List.of("/kv", "/data", "/store", "/keys", "/key", "/api/kv", "/api/data");

  private RouteCandidates() {}

  static List<String> writes(JsonNode api) {
    List<String> routes = described(api, List.of("post", "put"));
    routes.removeIf(route -> !route.contains("{key}") || !route.contains("{value}"));
    // A store with this route would take most of the others for writes of another key.
    routes.add("POST /{key}/{value}");
    for (String path : paths("/set", "/write", "/put", "/api/set", "/api/write")) {
      for (String method : List.of("POST ", "PUT ")) {
        routes.add(method + (path.isEmpty() ? "/" : path) + " " + JSON);
        routes.add(method + path + "/{key} {\"value\": \"{value}\"}");
        routes.add(method + path + "/{key} {value}");
        if (!path.isEmpty()) {
          routes.add(method + path + "?key={key}&value={value}");
          routes.add(method + path + " key={key}&value={value}");
          routes.add(method + path + "/{key}?value={value}");
          routes.add(method + path + "/{key}/{value}");
        }
      }
    }
    return routes.stream().distinct().toList();
  }

  /** Reads of one key come first, because a dump grows with the sweep. */
  static List<String> reads(JsonNode api) {
    List<String> routes = described(api, List.of("get"));
    routes.removeIf(route -> route.contains("{value}"));
    for (String path : paths("/get", "/read", "/api/get", "/api/read")) {
      routes.add("GET " + path + "/{key}");
      routes.add("GET " + (path.isEmpty() ? "/" : path) + "?key={key}");
    }
    for (String path :
        paths(
            "/dump",
            "/all",
            "/read_all",
            "/get_all",
            "/getall",
            "/get-all",
            "/state",
            "/snapshot")) {
      routes.add("GET " + (path.isEmpty() ? "/" : path));
    }
    return routes.stream()
        .distinct()
        .sorted(Comparator.comparing(route -> !route.contains("{key}")))
        .toList();
  }

  private static List<String> paths(String... verbs) {
    return Stream.of(List.of(verbs), NOUNS, List.of("")).flatMap(List::stream).toList();
  }

  private static List<String> described(JsonNode api, List<String> methods) {
    List<String> routes = new ArrayList<>();
    for (Map.Entry<String, JsonNode> path : api.path("paths").properties()) {
      if (path.getKey().matches("/[\\w/{}.~-]*") && !path.getKey().matches(NOT_FOR_CLIENTS)) {
        for (String method : methods) {
          if (path.getValue().has(method)) {
            routes.add(
                method.toUpperCase(Locale.ROOT)
                    + " "
                    + route(api, path.getKey(), path.getValue().path(method)));
          }
        }
      }
    }
    return routes;
  }

  private static String route(JsonNode api, String path, JsonNode operation) {
    String query =
        pairs(
            operation
                .path("parameters")
                .valueStream()
                .filter(parameter -> parameter.path("in").asText().equals("query"))
                .map(parameter -> parameter.path("name").asText()),
            "%s=%s",
            "&");
    JsonNode content = operation.path("requestBody").path("content");
    String fields = pairs(fields(api, content.path("application/json")), "\"%s\": \"%s\"", ", ");
    String form =
        pairs(fields(api, content.path("application/x-www-form-urlencoded")), "%s=%s", "&");
    String target =
        path.replaceAll("(?i)\\{val\\w*}", "{value}").replaceAll("\\{(?!value})\\w+}", "{key}")
            + (query.isEmpty() ? "" : "?" + query);
    return (target + " " + (fields.isEmpty() ? form : "{" + fields + "}")).strip();
  }

  private static Stream<String> fields(JsonNode api, JsonNode media) {
    JsonNode schema = media.path("schema");
    String reference = schema.path("$ref").asText();
    return (reference.startsWith("#/") ? api.at(reference.substring(1)) : schema)
        .path("properties").properties().stream().map(Map.Entry::getKey);
  }

  private static String pairs(Stream<String> names, String format, String separator) {
    return names
        .flatMap(
            name ->
                placeholder(name)
                    .map(value -> String.format(Locale.ROOT, format, name, value))
                    .stream())
        .collect(Collectors.joining(separator));
  }

  private static Optional<String> placeholder(String name) {
    if (name.matches("(?i)k|id|name|(\\w*_)?key(_?name)?")) {
      return Optional.of("{key}");
    }
    return name.matches("(?i)v|val|data|content|payload|\\w*value")
        ? Optional.of("{value}")
        : Optional.empty();
  }
}
