package io.quorate.loadgen.grader.grade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reduces a merged Compose file to the nodes and what they need. The rest is never checked or run.
 */
final class RunningPart {
  static final String SERVICE = "service:";

  /** Mounts that only set a container's time zone. */
  private static final List<String> TIME_ZONE = List.of("/etc/localtime", "/etc/timezone");

  private RunningPart() {}

  /** Returns the names of the services that remain. */
  static Set<String> retain(ObjectNode project, List<String> nodes) {
    ObjectNode services = project.withObjectProperty("services");
    shareBuilds(services);
    Set<String> running = new LinkedHashSet<>();
    nodes.forEach(node -> addWithDependencies(node, services, running));
    services.retain(running);
    for (JsonNode service : services) {
      // Compose rejects even an optional dependency on a service that the copy does not have.
      if (service.get("depends_on") instanceof ObjectNode dependencies) {
        dependencies.retain(running);
      }
      if (service.get("volumes") instanceof ArrayNode volumes) {
        volumes.removeIf(volume -> TIME_ZONE.contains(source(volume)));
      }
    }
    for (String kind : IsolatedFile.RESOURCES) {
      if (project.get(kind) instanceof ObjectNode resources) {
        resources.retain(services.valueStream().flatMap(service -> used(service, kind)).toList());
      }
    }
    project.properties().removeIf(field -> field.getKey().startsWith("x-"));
    return running;
  }

  /**
   * Gives each service the build of its image. Without a tag, an image is named after the project,
   * and is removed with it.
   */
  private static void shareBuilds(ObjectNode services) {
    Map<String, JsonNode> builds = new HashMap<>();
    for (JsonNode service : services) {
      JsonNode build = service.path("build");
      build.path("tags").forEach(tag -> builds.put(imageName(tag), build));
      if (service.has("build") && service.has("image")) {
        builds.put(imageName(service.get("image")), build);
      }
    }
    for (JsonNode each : services) {
      if (each instanceof ObjectNode service
          && service.has("image")
          && builds.containsKey(imageName(service.get("image")))) {
        service.putIfAbsent("build", builds.get(imageName(service.remove("image"))));
      }
    }
  }

  private static String imageName(JsonNode image) {
    return image.asText().replaceFirst(":latest$", "");
  }

  private static void addWithDependencies(String name, JsonNode services, Set<String> running) {
    if (!services.has(name) || !running.add(name)) {
      return;
    }
    JsonNode service = services.get(name);
    List<String> needed = new ArrayList<>();
    Stream.of("depends_on", "links", "volumes_from")
        .forEach(key -> needed.addAll(names(service.path(key))));
    Stream.concat(
            Stream.of("network_mode", "ipc", "pid").map(service::path),
            service.at("/build/additional_contexts").valueStream())
        .map(JsonNode::asText)
        .filter(value -> value.startsWith(SERVICE))
        .forEach(needed::add);
    for (String reference : needed) {
      addWithDependencies(serviceIn(reference), services, running);
    }
  }

  /** The service in a reference such as {@code db}, {@code db:ro} or {@code service:db:rw}. */
  static String serviceIn(String reference) {
    return reference.replaceFirst("^" + SERVICE, "").split(":", 2)[0];
  }

  private static Stream<String> used(JsonNode service, String kind) {
    JsonNode references = service.path(kind);
    if (kind.equals("networks")) {
      return references.isEmpty() ? Stream.of("default") : names(references).stream();
    }
    return Stream.concat(references.valueStream(), service.path("build").path(kind).valueStream())
        .map(RunningPart::source);
  }

  /** Of a volume, secret or config, in the short or the long syntax. */
  private static String source(JsonNode mount) {
    return mount.isObject() ? mount.path("source").asText() : mount.asText().split(":", 2)[0];
  }

  /** The items of a list, or the keys of a mapping. */
  static List<String> names(JsonNode collection) {
    return collection.isObject()
        ? collection.propertyStream().map(Map.Entry::getKey).toList()
        : collection.valueStream().map(JsonNode::asText).toList();
  }
}
