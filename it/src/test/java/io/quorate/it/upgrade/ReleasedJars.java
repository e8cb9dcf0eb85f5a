package io.quorate.it.upgrade;

import io.quorate.it.support.container.EngineCondition;
import io.quorate.it.upgrade.Releases.Release;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The server jars of earlier releases. If one is missing, the tests that need them are skipped with
 * a message. With {@code -Dit.docker=required}, as in {@code .ci/run}, those tests fail instead.
 */
final class ReleasedJars implements ExecutionCondition {

  private static final Path FOLDER =
      Path.of(System.getProperty("quorate.releases", "../../shared/released")).toAbsolutePath();

  static Path of(String commit) {
    return FOLDER.resolve(commit).resolve("server.jar");
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    Optional<String> unavailable =
        Stream.of(Release.values())
            .map(Release::jar)
            .filter(jar -> !Files.isRegularFile(jar))
            .findFirst()
            .map(
                jar ->
                    jar
                        + " does not exist; set -Dquorate.releases to the folder of the released jars");
    return switch (EngineCondition.verdict(unavailable, EngineCondition.isRequired())) {
      case RUN -> ConditionEvaluationResult.enabled("the released jars exist");
      case FAIL -> throw new AssertionError(unavailable.orElseThrow());
      case SKIP -> {
        String line = "tests with earlier releases are skipped: " + unavailable.orElseThrow();
        System.out.println(line);
        yield ConditionEvaluationResult.disabled(line);
      }
    };
  }
}
