package io.quorate.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Runs bash scripts in a directory, with the variables CHECKOUT, VERSION and JAVA_HOME. */
final class Shell {
  private final Path directory;
  private final Map<String, String> variables = new HashMap<>();

  Shell(Path directory) {
    this.directory = directory;
    set("CHECKOUT", Path.of("..").toAbsolutePath().normalize());
    set("VERSION", Jars.VERSION);
    set("JAVA_HOME", System.getProperty("java.home"));
  }

  void set(String variable, Object value) {
    variables.put(variable, value.toString());
  }

  /** Skips the test unless the sources are a Git clone, and the program is installed. */
  void assumeCloneAnd(String program) {
    assumeTrue(
        Command.succeeds(script("git -C \"$CHECKOUT\" ls-files --error-unmatch pom.xml")),
        "the sources are not a Git clone");
    assumeTrue(Command.succeeds(script("command -v " + program)), program + " is not installed");
  }

  /** The script stops at its first failure. Standard error is merged into its output. */
  ProcessBuilder script(String text) {
    var builder = new ProcessBuilder("bash", "-eo", "pipefail", "-c", text);
    builder.environment().putAll(variables);
    return builder.directory(directory.toFile()).redirectErrorStream(true);
  }

  String output(String text) {
    return output(0, text);
  }

  String output(int expectedStatus, String text) {
    Command result = Command.run(script(text));
    assertThat(result.status())
        .as("status of %s%n%s", text, result.printed())
        .isEqualTo(expectedStatus);
    return result.printed().strip();
  }
}
