package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Sweeps a fake cluster from a JVM on a narrow pseudo-terminal. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
final class SweepOnTerminalTest {
  private static final Path SCRIPT = Path.of("/usr/bin/script");
  private static final int COLUMNS = 40;

  @AutoClose private final Commands commands = new Commands();
  @TempDir private Path directory = Path.of("");

  @Test
  void outputIsBriefFitsTheWidthAndHidesNoFailure() throws Exception {
    commands.leader.writeStatus = number -> number == 7 ? 504 : 200;

    String printed = sweep("");

    assertThat(printed.replace("\u001b[K", "").lines()).allMatch(line -> line.length() <= COLUMNS);
    assertThat(printed)
        .containsSubsequence("[--", "mean", "p95", "not confirmed: ", "proof: converged")
        .doesNotContain("p99", "100 of 100")
        .endsWith("chart: out/cost.png\r\nreport: out/report.html\r\n");
  }

  @Test
  void verboseOutputHasEveryPassAndNoBar() throws Exception {
    assertThat(sweep("--verbose"))
        .contains("100 of 100", "p99.9 ms", "chart: out/cost.png", "results in out")
        .doesNotContain("[--", "p95");
  }

  private String sweep(String flag) throws Exception {
    assumeTrue(Files.isExecutable(SCRIPT), "needs script of util-linux");
    String command =
        String.join(
            " ",
            "stty cols " + COLUMNS + "; \"$JAVA_HOME/bin/java\" -XX:TieredStopAtLevel=1",
            Main.class.getName(),
            "--lab --out=out --url=" + commands.leader.url(),
            Commands.NO_WARMUP,
            flag,
            "2>errors.txt");
    Path output = directory.resolve("output.txt");
    ProcessBuilder builder =
        new ProcessBuilder(SCRIPT.toString(), "-qc", command, "/dev/null")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder
        .environment()
        .putAll(
            Map.of(
                "TERM",
                "xterm",
                "JAVA_HOME",
                System.getProperty("java.home"),
                "CLASSPATH",
                System.getProperty("java.class.path")));
    Process process = builder.start();
    try {
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).as("the sweep exits").isTrue();
      return Files.readString(output);
    } finally {
      process.destroy();
    }
  }
}
