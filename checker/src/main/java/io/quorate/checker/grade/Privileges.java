package io.quorate.checker.grade;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.checker.compose.Folders;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Refuses more than a container usually has. A key that is not known to be harmless counts. */
record Privileges(Path folder) {
  private static final String SERVICE_KEYS =
      "x-.*|build|image|pull_policy|platform|profiles|command|entrypoint|working_dir|user|init|"
          + "environment|labels|container_name|hostname|ports|expose|networks|links|dns.*|"
          + "extra_hosts|depends_on|healthcheck|restart|stop_.*|tty|stdin_open|logging|volumes|"
          + "tmpfs|read_only|secrets|configs|cap_drop|deploy|develop|scale|ulimits|cpus|cpu_shares|"
          + "mem.*|shm_size|pids_limit";
  private static final String BUILD_KEYS =
      "context|dockerfile(_inline)?|args|target|labels|no_cache|pull";
  private static final String RESOURCE_KEYS =
      "x-.*|name|external|labels|ipam|internal|attachable|enable_ipv6|file|content";
  private static final String HARMLESS_VALUES =
      "\\w+: false|driver: \"(bridge|local)\"|network_mode: \"(none|service:.*)\"|"
          + "security_opt: \\[\"no-new-privileges([:=]true)?\"]";

  void checkSources(Set<Path> sources, List<String> unresolved)
      throws CommandException, IOException {
    if (!unresolved.isEmpty()) {
      throw refusal(unresolved.get(0));
    }
    for (Path source : sources) {
      checkInside(source);
    }
  }

  /** Checks what {@code compose config} has printed, in which all paths are absolute. */
  void check(JsonNode project) throws CommandException, IOException {
    for (JsonNode service : project.path("services")) {
      checkKeys(service, SERVICE_KEYS);
      if (service.path("deploy").findValue("devices") != null) {
        throw refusal("devices");
      }
      JsonNode build = service.path("build");
      checkKeys(build, BUILD_KEYS);
      if (build.has("context")) {
        Path context = Path.of(build.path("context").asText());
        checkInside(context);
        checkInside(context.resolve(build.path("dockerfile").asText("Dockerfile")));
      }
      for (JsonNode volume : service.path("volumes")) {
        Path source = IsolatedFile.hostPath(volume);
        if (source != null) {
          checkInside(source);
        }
      }
    }
    for (String kind : IsolatedFile.RESOURCES) {
      for (JsonNode resource : project.path(kind)) {
        checkKeys(resource, RESOURCE_KEYS);
        if (resource.has("file")) {
          checkInside(Path.of(resource.path("file").asText()));
        }
      }
    }
  }

  private static void checkKeys(JsonNode definition, String allowed) throws CommandException {
    for (var field : definition.properties()) {
      String line = field.getKey() + ": " + field.getValue();
      if (!field.getKey().matches(allowed) && !line.matches(HARMLESS_VALUES)) {
        throw refusal(line);
      }
    }
  }

  private void checkInside(Path path) throws CommandException, IOException {
    // Compose reads $$ as $, and so would open another path than the one that is checked here.
    Path opened = Path.of(path.toString().replace("$$", "$"));
    for (Path each : List.of(path, opened)) {
      if (!each.isAbsolute() || !Folders.real(each).startsWith(folder)) {
        throw refusal(path + ", which is outside its folder");
      }
      // Compose drops link/.. from a path, whereas the file system follows the link first.
      if (!Folders.real(each).equals(Folders.real(each.normalize()))) {
        throw refusal(path + ", which has .. after a symbolic link");
      }
    }
  }

  private static CommandException refusal(String request) {
    return CommandException.badUsage(
        "the Compose file requests " + request + "; remove that, or allow it with --trust");
  }
}
