package io.quorate.loadgen.grader.external;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The requests that may be a store's write, read or delete: from its OpenAPI document, then the
 * usual.
 */
final class RouteCandidates {
  static final String DESCRIPTION = "GET /openapi.json";

  /** Routes between nodes would store a value too, and administrative ones may do harm. */
  private static final String NOT_FOR_CLIENTS =
      "(?i).*(replicat|internal|sync|apply|admin|config|quorum|reset|clear|flush|shutdown).*";

  private static final String DELETING = "(?i).*(delete|remove|/del\\b).*";

  private static final String USUAL_WRITE =
      "\\w+ (/api)?(/v\\d)?/(write|set|put|kv|data|store|keys?)(/\\{|[ ?]).*";

  /** The names that a field for the key or the value may have, the likeliest first. */
  private static final List<String> KEYS =
      List.of("key|k|key_?name", "(?!idempot|api|auth|dedup|request)\\w*key", "id|name");

  private static final List<String> VALUES =
      List.of(
          "value|val|v|new_?value",
          "data|content|payload",
          "(?!old|prev|expected|default)\\w*value");

  private static final String JSON = "{\"key\": \"{key}\", \"value\": \"{value}\"}";
  private static final String KEY_JSON = "{\"key\": \"{key}\"}";
  private static final List<String> NOUNS =
      List.of("/kv", "/data", "/store", "/keys", "/key", "/api/kv", "/api/data");

  private RouteCandidates() {}

  /** Whether the name of a write route shows that it is for clients. */
  static boolean isUsual(String write) {
    return write.matches(USUAL_WRITE);
  }

  static List<String> writes(JsonNode api) {
    List<String> routes = described(api, List.of("post", "put"));
    routes.removeIf(RouteCandidates::hasDeletingPath);
    routes.removeIf(route -> !route.contains("{key}") || !route.contains("{value}"));
    routes.sort(Comparator.comparing(route -> !isUsual(route)));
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
    routes.removeIf(route -> route.contains("{value}") || hasDeletingPath(route));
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

  /**
   * Each names a key. One in a query or a body goes only to a path that is known to take keys, or
   * is named for deletes: another path might ignore the key, and delete everything.
   */
  static List<String> deletes(JsonNode api, String write, String read) {
    List<String> routes = described(api, List.of("delete", "post"));
    routes.removeIf(route -> route.startsWith("POST ") && !hasDeletingPath(route));
    routes.add("DELETE " + target(read));
    if (!target(write).contains("{value}")) {
      routes.add("DELETE " + target(write));
    }
    List<String> verbs = List.of("/delete", "/del", "/remove", "/api/delete");
    for (String path : paths(verbs.toArray(String[]::new))) {
      routes.add("DELETE " + path + "/{key}");
    }
    for (String path : verbs) {
      routes.add("POST " + path + "/{key}");
      for (String method : List.of("DELETE ", "POST ")) {
        routes.add(method + path + " " + KEY_JSON);
        routes.add(method + path + "?key={key}");
        routes.add(method + path + " key={key}");
      }
    }
    if (!target(write).contains("{")) {
      routes.add("DELETE " + target(write) + "/{key}");
      routes.add("DELETE " + target(write) + " " + KEY_JSON);
      routes.add("DELETE " + target(write) + "?key={key}");
    }
    routes.removeIf(route -> !route.contains("{key}") || route.contains("{value}"));
    return routes.stream().distinct().toList();
  }

  /**
   * A request like this delete, for which no store has a handler. A DELETE gets another method,
   * because one handler may serve all paths. A POST gets another path of the same shape.
   */
  static String withoutHandler(String delete) {
    return delete.startsWith("DELETE ")
        ? delete.replaceFirst("DELETE", "PATCH")
        : delete.replaceFirst("(?i)delete|remove|\\bdel\\b", "quorate_none");
  }

  /** Whether a store must look at the key to route this request. */
  static boolean hasKeyInPath(String route) {
    return target(route).split("\\?", 2)[0].contains("{key}");
  }

  /** The route without its path and query. */
  static String methodAndBody(String route) {
    return route.replaceFirst(" +\\S+", "");
  }

  /** The path and the query. */
  private static String target(String route) {
    return route.split(" +", 3)[1];
  }

  private static boolean hasDeletingPath(String route) {
    return target(route).matches(DELETING);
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
    String target =
        path.replaceAll("(?i)\\{val\\w*}", "{value}").replaceAll("\\{(?!value})\\w+}", "{key}");
    Set<String> required = new HashSet<>();
    List<String> query = new ArrayList<>();
    for (JsonNode parameter : operation.path("parameters")) {
      if (parameter.path("in").asText().equals("query")) {
        query.add(parameter.path("name").asText());
        if (parameter.path("required").asBoolean()) {
          required.add(parameter.path("name").asText());
        }
      }
    }
    JsonNode content = operation.path("requestBody").path("content");
    boolean isJson = content.has("application/json");
    JsonNode schema =
        content
            .path(isJson ? "application/json" : "application/x-www-form-urlencoded")
            .path("schema");
    String reference = schema.path("$ref").asText();
    if (reference.startsWith("#/")) {
      schema = api.at(reference.substring(1));
    }
    schema.path("required").forEach(name -> required.add(name.asText()));
    List<String> body = schema.path("properties").propertyStream().map(Map.Entry::getKey).toList();

    // One field gets the key, and one the value. In another, they could change what a write means.
    List<String> all = Stream.concat(body.stream(), query.stream()).toList();
    Map<String, String> values = new HashMap<>();
    for (String placeholder : List.of("{key}", "{value}")) {
      (placeholder.equals("{key}") ? KEYS : VALUES)
          .stream()
              .flatMap(pattern -> all.stream().filter(name -> name.matches("(?i)" + pattern)))
              .filter(name -> required.contains(name) || !target.contains(placeholder))
              .min(Comparator.comparing(name -> !required.contains(name)))
              .ifPresent(name -> values.put(name, placeholder));
    }
    String parameters = pairs(query, values, "%s=%s", "&");
    String fields =
        isJson
            ? "{" + pairs(body, values, "\"%s\": \"%s\"", ", ") + "}"
            : pairs(body, values, "%s=%s", "&");
    return (target + (parameters.isEmpty() ? "" : "?" + parameters) + " " + fields).strip();
  }

  private static String pairs(
      List<String> names, Map<String, String> values, String format, String separator) {
    return names.stream()
        .filter(values::containsKey)
        .map(name -> String.format(Locale.ROOT, format, name, values.get(name)))
        .collect(Collectors.joining(separator));
  }
}
