package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.it.support.util.Command;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The alert rules, evaluated by Prometheus's own promtool. */
final class AlertsIT {

  private static final Path RULES = Path.of("..", "docker", "prometheus", "alerts.test.yml");
  private static final String PROMTOOL = "promtool";

  @Test
  void alertsFireWhenTheyShouldAndOnlyThen() throws Exception {
    assumeTrue(
        Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(folder -> Path.of(folder, PROMTOOL).toFile().canExecute()),
        "promtool is not installed");
    Process promtool =
        Command.start(
            new ProcessBuilder(PROMTOOL, "test", "rules", RULES.toString())
                .redirectErrorStream(true));
    String printed = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(promtool.waitFor()).as(printed).isZero();
  }
}
