package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.util.Command;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The script that starts a node in the image and from the launcher. */
final class CollectorScriptTest {
  private static final String G1 = "-XX:+UseG1GC";
  private static final String SERIAL = "-XX:+UseSerialGC";

  /** The collectors that Java reports on a machine where it would select G1. */
  private static List<String> collectors(Map<String, String> variables) {
    ProcessBuilder command =
        new ProcessBuilder(
            "sh",
            "../docker/with-collector",
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:+AlwaysActAsServerClassMachine",
            "-XX:+PrintCommandLineFlags",
            "--version");
    command.environment().keySet().removeIf(name -> !name.equals("PATH"));
    command.environment().putAll(variables);
    return Arrays.stream(Command.output(command).split("\\s+", -1))
        .filter(List.of(G1, SERIAL)::contains)
        .toList();
  }

  @Test
  void javaSelectsTheCollectorWithDefaultLimits() {
    assertThat(collectors(Map.of())).containsExactly(G1);
    assertThat(collectors(Map.of("MAX_VALUE_BYTES", "1048576", "JDK_JAVA_OPTIONS", "-Xmx1024m")))
        .containsExactly(G1);
    assertThat(collectors(Map.of("MAX_VALUE_BYTES", "many"))).containsExactly(G1);
  }

  @Test
  void largeValuesOrASmallHeapSelectSerial() {
    assertThat(collectors(Map.of("MAX_VALUE_BYTES", "1048577"))).containsExactly(SERIAL);
    assertThat(collectors(Map.of("JAVA_TOOL_OPTIONS", "-Xmx512m"))).containsExactly(SERIAL);
  }

  @Test
  void theUsersCollectorIsKept() {
    assertThat(collectors(Map.of("JAVA_TOOL_OPTIONS", "-Xmx512m " + G1))).containsExactly(G1);
  }
}
