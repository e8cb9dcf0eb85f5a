package io.quorate.it;

import io.quorate.it.Releases.Release;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The servers of the previous releases. If one is missing, tests with them are skipped, and a line
 * says so. They fail where containers are required, as in {@code .ci/run}.
 */
final class ReleasedJars implements ExecutionCondition {

  private static final Path FOLDER =
      Path.of(System.getProperty("quorate.releases", "../../shared/released")).toAbsolutePath();

  static Path of(String commit) {
    return FOLDER.resolve(commit).resolve("server.jar");
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    Optional<String> absence =
        Stream.of(Release.values())
            .map(Release::jar)
            .filter(jar -> !Files.isRegularFile(jar))
            .findFirst()
            .map(jar -> "there is no " + jar + "; -Dquorate.releases names another folder");
    return switch (EngineNeeded.verdict(absence, EngineNeeded.isRequired())) {
      case RUN -> ConditionEvaluationResult.enabled("they are there");
      case FAIL -> throw new AssertionError(absence.orElseThrow());
      case SKIP -> {
        String line = "tests with the previous releases are skipped: " + absence.orElseThrow();
        System.out.println(line);
        yield ConditionEvaluationResult.disabled(line);
      }
    };
  }
}
