package io.quorate.loadgen.grader.grade;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.command.CommandException;
import io.quorate.loadgen.grader.compose.Folders;
import io.quorate.loadgen.grader.compose.SourceCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Refuses more than a container usually has. A key that is not known to be harmless counts. */
record Privileges(Path folder) implements SourceCheck {
  /** {@link ContainerLimits} apply to each container, so their number needs a limit, too. */
  private static final int MAX_CONTAINERS = 32;

  @Override
  public void checkUnresolved(String reference) throws CommandException {
    throw refusal(reference);
  }

  /** Checks what {@code compose config} has printed, in which all paths are absolute. */
  void check(JsonNode project) throws CommandException, IOException {
    if (project.path("services").valueStream().mapToDouble(Privileges::containers).sum()
        > MAX_CONTAINERS) {
      throw refusal("more than " + MAX_CONTAINERS + " containers");
    }
    for (JsonNode service : project.path("services")) {
      checkKeys(service, AllowedKeys.SERVICE);
      for (String key : List.of("post_start", "pre_stop")) {
        for (JsonNode hook : service.path(key)) {
          checkKeys(hook, AllowedKeys.HOOK);
        }
      }
      for (String other : RunningPart.names(service.path("volumes_from"))) {
        if (other.startsWith("container:")
            || !project.path("services").has(RunningPart.serviceIn(other))) {
          throw refusal("volumes_from: " + other);
        }
      }
      if (service.path("deploy").findValue("devices") != null) {
        throw refusal("devices");
      }
      checkBuild(service.path("build"));
      for (JsonNode volume : service.path("volumes")) {
        Path source = IsolatedFile.hostPath(volume);
        if (source != null) {
          checkPath(source);
        }
      }
    }
    for (String kind : IsolatedFile.RESOURCES) {
      for (JsonNode resource : project.path(kind)) {
        checkKeys(resource, AllowedKeys.RESOURCE);
        if (resource.has("file")) {
          checkPath(IsolatedFile.path(resource.path("file").asText()));
        }
      }
    }
  }

  private static double containers(JsonNode service) {
    return Math.max(
        1, Math.max(service.path("scale").asDouble(), service.at("/deploy/replicas").asDouble()));
  }

  private void checkBuild(JsonNode build) throws CommandException, IOException {
    checkKeys(build, AllowedKeys.BUILD);
    if (build.has("context")) {
      Path context = IsolatedFile.path(build.path("context").asText());
      checkPath(context);
      checkPath(context.resolve(IsolatedFile.path(build.path("dockerfile").asText("Dockerfile"))));
    }
    for (JsonNode each : build.path("additional_contexts")) {
      String context = each.asText();
      if (!context.startsWith(RunningPart.SERVICE) && !context.startsWith("docker-image://")) {
        checkPath(IsolatedFile.path(context));
      }
    }
  }

  private static void checkKeys(JsonNode definition, AllowedKeys allowed) throws CommandException {
    for (var field : definition.properties()) {
      if (!allowed.allows(field.getKey(), field.getValue())) {
        throw refusal(field.getKey() + ": " + field.getValue());
      }
    }
  }

  @Override
  public void checkPath(Path path) throws CommandException, IOException {
    if (!path.isAbsolute() || !Folders.real(path).startsWith(folder)) {
      throw refusal(path + ", which is outside its folder");
    }
    // Compose drops link/.. from a path, whereas the file system follows the link first.
    if (!Folders.real(path).equals(Folders.real(path.normalize()))) {
      throw refusal(path + ", which has .. after a symbolic link");
    }
  }

  private static CommandException refusal(String request) {
    return CommandException.badUsage(
        "the Compose file requests " + request + "; remove that, or allow it with --trust");
  }
}
