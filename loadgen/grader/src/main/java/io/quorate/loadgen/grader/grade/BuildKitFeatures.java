package io.quorate.loadgen.grader.grade;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.command.process.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Recognizes builds that the classic builder refuses, or would get wrong without an error. */
final class BuildKitFeatures {
  private static final int MAX_DOCKERFILE_BYTES = 1 << 20;

  private static final List<String> KEYS =
      List.of("additional_contexts", "dockerfile_inline", "secrets", "ssh");

  private static final List<Pattern> INSTRUCTIONS =
      List.of(
          // A flag such as --mount or --link.
          Pattern.compile("(?im)^\\h*(RUN|COPY|ADD)(\\h+--\\S+)?\\h+--(?!from=|chown=)"),
          // A here-document.
          Pattern.compile("(?im)^\\h*(RUN|COPY|ADD)\\h.*(?<!<)<<-?[\"']?[a-z_]"),
          // Arguments that only BuildKit defines.
          Pattern.compile(
              "(?m)^\\h*(?i:ARG)\\h.*\\b(TARGET|BUILD)(PLATFORM|OS|ARCH|VARIANT)\\b(?!=)"),
          Pattern.compile("--platform=\"?\\$\\{?(TARGET|BUILD)PLATFORM"));

  private BuildKitFeatures() {}

  /** Takes the {@code build} of a service in a merged Compose file. */
  static boolean areUsedBy(JsonNode build) {
    if (KEYS.stream().anyMatch(build::has)) {
      return true;
    }
    Path dockerfile =
        IsolatedFile.path(build.path("context").asText())
            .resolve(IsolatedFile.path(build.path("dockerfile").asText("Dockerfile")));
    if (!build.has("context") || !Files.isRegularFile(dockerfile)) {
      return false;
    }
    String text = Launcher.tail(dockerfile, MAX_DOCKERFILE_BYTES);
    return INSTRUCTIONS.stream().anyMatch(instruction -> instruction.matcher(text).find());
  }
}
