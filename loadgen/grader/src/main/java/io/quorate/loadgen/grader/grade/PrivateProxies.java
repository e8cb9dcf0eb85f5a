package io.quorate.loadgen.grader.grade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.charts.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The proxies in Docker's config.json whose URLs have credentials. Docker passes each proxy to
 * every build and container that does not set the variable itself.
 */
record PrivateProxies(List<String> protocols) {
  private static final List<String> PROTOCOLS = List.of("http", "https", "ftp", "all");

  /** Reads the entries of all engines, because only Docker knows which one applies. */
  static PrivateProxies read(Map<String, String> environment) {
    String directory = environment.getOrDefault("DOCKER_CONFIG", "");
    Path file =
        (directory.isEmpty()
                ? DockerVariables.home(environment).resolve(".docker")
                : Path.of(directory))
            .resolve("config.json");
    if (!Files.exists(file)) {
      return new PrivateProxies(List.of());
    }
    try {
      JsonNode config = Json.MAPPER.readTree(file.toFile());
      return new PrivateProxies(
          PROTOCOLS.stream().filter(protocol -> hasCredentials(config, protocol)).toList());
    } catch (IOException unreadable) {
      // Docker's parser may accept more than ours.
      return new PrivateProxies(PROTOCOLS);
    }
  }

  private static boolean hasCredentials(JsonNode config, String protocol) {
    return fields(config, "proxies")
        .flatMap(JsonNode::valueStream)
        .flatMap(engine -> fields(engine, protocol + "Proxy"))
        .anyMatch(url -> url.asText().contains("@"));
  }

  /** Docker ignores the case of a field's name. */
  private static Stream<JsonNode> fields(JsonNode object, String name) {
    return object
        .propertyStream()
        .filter(field -> field.getKey().equalsIgnoreCase(name))
        .map(Map.Entry::getValue);
  }

  /** Empties the variables. Without its password, a proxy would reject requests between nodes. */
  void withholdFrom(JsonNode project) {
    for (String protocol : protocols) {
      for (JsonNode service : project.path("services")) {
        withhold(protocol, service.withObjectProperty("environment"));
        if (service.hasNonNull("build")) {
          withhold(protocol, service.path("build").withObjectProperty("args"));
        }
      }
    }
  }

  private static void withhold(String protocol, ObjectNode variables) {
    String lower = protocol + "_proxy";
    for (String name : List.of(lower, lower.toUpperCase(Locale.ROOT))) {
      if (!variables.hasNonNull(name)) {
        variables.put(name, "");
      }
    }
  }
}
