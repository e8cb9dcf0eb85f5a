package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.util.JarRun;
import io.quorate.it.upgrade.ReleasedJars;
import io.quorate.it.upgrade.Releases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The deployment files use only variables and flags that the last release knows. The soak tests run
 * those files with that release's image.
 */
@ExtendWith(ReleasedJars.class)
final class LastImageIT {

  private static final String TEMPLATES = "kubernetes/helm/quorate/templates/";

  /** Variables for Kubernetes, for commands, and for the other containers. */
  private static final String NOT_FOR_THE_NODE =
      "(POD|QUORATE|GF)_.*|TMPDIR|NAME|FILE|REVISION|LEADER_URL|FOR_BACKUP";

  /** A node ignores a variable that it does not know. */
  @Test
  void nodeKnowsEveryVariable() throws Exception {
    List<String> known = matches("(?m)^  ([A-Z_]+) ", help("--help"));
    for (String file :
        List.of(
            "docker-compose.yml",
            "docker-compose.closed.yml",
            "docker-stack.yml",
            "kubernetes/nodes.yaml",
            "kubernetes/closed/nodes.yaml",
            TEMPLATES + "nodes.yaml")) {
      assertThat(matches("(?m)(?:name: |^ +)([A-Z_]{3,})(?:[:,]|$)", read(file)))
          .as(file)
          .filteredOn(variable -> !variable.matches(NOT_FOR_THE_NODE))
          .isNotEmpty()
          .isSubsetOf(known);
    }
  }

  /** A command exits on a flag that it does not know, after its container was replaced. */
  @Test
  void continuousBackupAndItsProbeKnowEveryFlag() throws Exception {
    for (String command : List.of("backup", "verify")) {
      List<String> known = matches("(--[a-z-]+)", help(command, "--help"));
      for (String file : List.of("docker-compose.yml", TEMPLATES + "continuous-backup.yaml")) {
        String arguments = String.join(" ", matches("\\b" + command + ",(.*)]", read(file)));
        assertThat(matches("(--[a-z-]+)", arguments))
            .as("%s in %s", command, file)
            .isNotEmpty()
            .isSubsetOf(known);
      }
    }
  }

  private static String help(String... arguments) throws IOException, InterruptedException {
    return JarRun.of(Releases.LAST.jar(), Map.of(), arguments).out();
  }

  private static String read(String file) throws IOException {
    return Files.readString(Path.of("..", file));
  }

  private static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
