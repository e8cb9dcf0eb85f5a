package io.quorate.loadgen.grader.grade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.grader.compose.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rewrites a merged Compose file, so that it shares no name, port or file with anything else. */
final class IsolatedFile {
  static final List<String> RESOURCES = List.of("networks", "volumes", "secrets", "configs");

  private final Path folder;
  private final Path mounts;

  /** No copy is inside another, so a container cannot replace one with a link to the host. */
  private final Map<Path, Path> copies = new HashMap<>();

  /**
   * @param mounts receives a copy of each part of the folder that a container mounts
   */
  IsolatedFile(Path folder, Path mounts) {
    this.folder = folder;
    this.mounts = mounts;
  }

  /** The path that Compose opens for a text of the merged file, in which $$ stands for $. */
  static Path path(String escaped) {
    return Path.of(escaped.replace("$$", "$"));
  }

  /** The source of a bind mount, in the short or the long syntax; null for any other volume. */
  static @Nullable Path hostPath(JsonNode volume) {
    if (volume.isTextual()) {
      String[] parts = volume.asText().split(":", 2);
      return parts.length == 1 || parts[0].matches("\\w[\\w.-]*") ? null : path(parts[0]);
    }
    return volume.path("type").asText().matches("volume|tmpfs")
        ? null
        : path(volume.path("source").asText());
  }

  /** The copies are incomplete if the signal has come. */
  void rewrite(ObjectNode project, StopSignal stop) throws IOException {
    project.remove(List.of("name", "version"));
    for (String kind : RESOURCES) {
      project.path(kind).forEach(AllowedKeys.RESOURCE::removeDropped);
    }
    boolean awaitsHealth = project.findValuesAsText("condition").contains("service_healthy");
    for (JsonNode each : project.path("services")) {
      ObjectNode service = (ObjectNode) each;
      // Each restart would wait for a whole interval, which is 30 s by default.
      if (awaitsHealth
          && service.get("healthcheck") instanceof ObjectNode check
          && check.has("test")) {
        check.put("interval", "3s").put("retries", 40);
      }
      // A variable without a value would be taken from the grader's environment.
      for (String key : List.of("environment", "args")) {
        service.findValues(key).forEach(IsolatedFile::removeUnset);
      }
      replaceContainerName(service);
      AllowedKeys.SERVICE.removeDropped(service);
      AllowedKeys.BUILD.removeDropped(service.path("build"));
      service.at("/deploy/resources").forEach(AllowedKeys.SERVICE::removeDropped);
      ContainerLimits.of(service).applyTo(service);
      copyMounts(service.withArrayProperty("volumes"), stop);
    }
  }

  private static void removeUnset(JsonNode variables) {
    if (variables instanceof ObjectNode byName) {
      byName.removeNulls();
    } else if (variables instanceof ArrayNode list) {
      list.removeIf(entry -> !entry.asText().contains("="));
    }
  }

  private static void replaceContainerName(ObjectNode service) {
    JsonNode name = service.remove("container_name");
    if (name == null || service.has("network_mode")) {
      return;
    }
    ObjectNode networks = service.withObjectProperty("networks");
    if (networks.isEmpty()) {
      networks.putObject("default");
    }
    for (var network : networks.properties()) {
      networks.withObjectProperty(network.getKey()).withArrayProperty("aliases").add(name);
    }
  }

  private void copyMounts(ArrayNode volumes, StopSignal stop) throws IOException {
    for (int at = 0; at < volumes.size(); at++) {
      JsonNode volume = volumes.get(at);
      Path source = hostPath(volume);
      if (source != null && Folders.real(source).startsWith(folder)) {
        String copy = copy(Folders.real(source), stop).toString().replace("$", "$$");
        if (volume instanceof ObjectNode fields) {
          fields.put("source", copy);
        } else {
          volumes.set(at, copy + volume.asText().replaceFirst("[^:]*", ""));
        }
      }
    }
  }

  boolean hasCopies() {
    return !copies.isEmpty();
  }

  private Path copy(Path source, StopSignal stop) throws IOException {
    Path copy = copies.computeIfAbsent(source, first -> mounts.resolve("m" + copies.size()));
    Files.createDirectories(Files.exists(source) ? mounts : copy);
    if (!Files.exists(copy)) {
      try (Stream<Path> files = Files.walk(source)) {
        for (Iterator<Path> rest = files.iterator(); !stop.isRequested() && rest.hasNext(); ) {
          Path file = rest.next();
          Files.copy(file, copy.resolve(source.relativize(file)), LinkOption.NOFOLLOW_LINKS);
        }
      }
    }
    return copy;
  }
}
