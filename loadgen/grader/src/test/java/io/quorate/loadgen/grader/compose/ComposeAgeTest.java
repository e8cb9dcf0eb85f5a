package io.quorate.loadgen.grader.compose;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A script stands in for Compose, and prints its version or its error. */
final class ComposeAgeTest {
  private static final String SCRIPT =
      "if [ \"$1\" = version ]; then echo \"Compose version $V\"; else echo \"$ERROR\" >&2; exit 1; fi";

  private final Path directory;

  ComposeAgeTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private AbstractThrowableAssert<?, ? extends Throwable> rejection(
      String version, String yaml, String error) throws Exception {
    Files.writeString(directory.resolve("compose.yml"), yaml);
    Map<String, String> variables = Map.of("V", version, "ERROR", error);
    var compose = new ComposeProgram(List.of("sh", "-c", SCRIPT, "compose"), variables);
    return assertThatThrownBy(
        () -> ComposeProject.read(directory, compose, variables, SourceCheck.NONE));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          1.29.2 | 2.3.3 | {name: kv, services: {a: {}}} | 'name' does not match any of the regexes: '^x-'
          1.29.2 | 2.38.2 | services: {a: {environment: {B: True}}} | services.a.environment.B contains true, which is an invalid type
          1.29.2 | 2.20 | include: [other.yml] | 'include' does not match any of the regexes: '^x-'
          1.29.2 | 2.22 | services: {a: {develop: {}}} | Unsupported config option for services.a: 'develop'
          1.25.0 | 1.27.1 | {version: '3.8', services: {a: {}}} | Version in "./compose.yml" is unsupported.
          1.25.0 | 1.27 | services: {a: {}} | Unsupported config option for services: 'a'
          1.25.0 | 1.27 | services: {a: {}} | Version mismatch: file a.yml specifies version 3.3 but extension file b.yml uses version 1
          v2.6.1 | 2.20.2 | services: {a: {healthcheck: {start_interval: 1s}}} | services.a.healthcheck Additional property start_interval is not allowed
          v2.21.0 | 2.24 | services: {a: {env_file: [{path: x}]}} | services.a.env_file.0 must be a string
          """)
  void laterFeatureIsBlamedOnCompose(String version, String needed, String yaml, String error)
      throws Exception {
    rejection(version, yaml, error)
        .hasMessageContainingAll("too old", "install Compose " + needed + " or later", error)
        .hasMessageNotContaining("correct it");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          1.29.2 | services: {a: {portz: []}} | Unsupported config option for services.a: 'portz'
          1.29.2 | services: {a: {name: b}} | Unsupported config option for services.a: 'name'
          1.29.2 | {name: kv, services: {a: {image: '${'}}} | Invalid interpolation format for "image"
          v2.38.2 | {name: kv, services: {a: {name: b}}} | services.a additional properties 'name' not allowed
          """)
  void mistakeIsBlamedOnTheFile(String version, String yaml, String error) throws Exception {
    rejection(version, yaml, error).hasMessageStartingWith("Compose rejects the file; correct it");
  }
}
