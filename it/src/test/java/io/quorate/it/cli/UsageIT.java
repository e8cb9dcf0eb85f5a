package io.quorate.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.util.JarRun;
import io.quorate.it.support.util.Jars;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Help and errors name the command that was typed. */
final class UsageIT {
  @Test
  void helpAndErrorsNameTheLauncherThatWasTyped() throws Exception {
    Map<String, String> launched = Map.of("QUORATE_COMMAND", "./quorate");
    assertNames("./quorate", Jars.LOADGEN, launched, "drive");
    assertNames("./quorate", Jars.SERVER, launched, "promote");
  }

  @Test
  void helpAndErrorsNameTheJarWithoutALauncher() throws Exception {
    assertNames("java -jar loadgen.jar", Jars.LOADGEN, Map.of(), "sweep");
    assertNames("java -jar server.jar", Jars.SERVER, Map.of(), "promote");
  }

  private static void assertNames(
      String typed, Path jar, Map<String, String> variables, String command) throws Exception {
    assertThat(JarRun.of(jar, variables, command, "--help").out())
        .startsWith("Usage: " + typed + " " + command + " ");
    assertThat(JarRun.of(jar, variables, command, "--nonsense").err())
        .contains(typed + " " + command + " --help");
  }
}
