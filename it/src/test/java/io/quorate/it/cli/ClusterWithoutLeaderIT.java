package io.quorate.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Jars;
import io.quorate.it.support.util.PortBlock;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The packaged {@code cluster} command, when its leader dies. */
@Tag("soak")
final class ClusterWithoutLeaderIT {
  /** What a test does with the running cluster and the lines that it prints. */
  private interface Scenario {
    void run(Process cluster, BufferedReader lines) throws Exception;
  }

  @Test
  @Timeout(120)
  void printedCommandPromotesAFollower() throws Exception {
    withCluster(
        List.of("--port=0", "--data-dir=none"),
        (cluster, lines) -> {
          awaitLine("failover    manual", lines);
          awaitLine("Ctrl-C", lines);
          killLeader(cluster);
          awaitLine("no node accepts writes now", lines);
          String command = awaitLine("/v1/promote", lines).strip();

          Process typed = new ProcessBuilder(List.of("sh", "-c", command + " --fail")).start();

          assertThat(typed.waitFor()).as(command).isZero();
          assertThat(typed.getInputStream())
              .asString(StandardCharsets.UTF_8)
              .contains("\"epoch\":2");
        });
  }

  @Test
  @Timeout(120)
  void clusterWithDisksReportsTheElectedLeader(@TempDir Path data) throws Exception {
    withCluster(
        List.of("--port=" + PortBlock.next(10), "--data-dir=" + data.resolve("nodes")),
        (cluster, lines) -> {
          awaitLine("failover    automatic", lines);
          awaitLine("Ctrl-C", lines);
          killLeader(cluster);
          awaitLine(" leads; ", lines);
        });
  }

  private static void withCluster(List<String> flags, Scenario scenario) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(Jars.java(), "-jar", Jars.LOADGEN.toString(), "cluster", "--followers=2"));
    command.addAll(flags);
    ProcessBuilder builder = Jars.builder(command, Map.of());
    Process cluster = Command.start(builder.redirectErrorStream(true));
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(cluster.getInputStream(), StandardCharsets.UTF_8))) {
      scenario.run(cluster, lines);
    } finally {
      cluster.destroy();
      cluster.waitFor();
    }
  }

  /** The leader is started last. */
  private static void killLeader(Process cluster) {
    cluster
        .children()
        .max(Comparator.comparing(node -> node.info().startInstant().orElseThrow()))
        .orElseThrow()
        .destroyForcibly();
  }

  private static String awaitLine(String part, BufferedReader lines) throws Exception {
    String line = lines.readLine();
    while (line != null && !line.contains(part)) {
      line = lines.readLine();
    }
    assertThat(line).as("a line with " + part).isNotNull();
    return String.valueOf(line);
  }
}
