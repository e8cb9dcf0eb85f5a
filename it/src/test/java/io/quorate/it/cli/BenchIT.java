package io.quorate.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.it.support.util.JarRun;
import io.quorate.it.support.util.Jars;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The packaged bench, limited to what is quick and needs no other tool. */
@Isolated("measures performance")
final class BenchIT {
  @TempDir private Path directory;

  @Test
  void benchMeasuresARowWritesItsReportsAndLeavesNothingBehind() throws Exception {
    Path temporary = Files.createDirectory(directory.resolve("temporary"));
    Path out = directory.resolve("out");

    long startNanos = System.nanoTime();
    JarRun run =
        JarRun.of(
            Jars.BENCH,
            Map.of("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + temporary),
            "--only",
            "cold-start",
            "--rounds",
            "1",
            "--out",
            out.toString());

    assertThat(run.exitStatus()).as(run.printed()).isZero();
    assertThat(run.printed()).doesNotContain("WARNING");
    JsonNode row = new ObjectMapper().readTree(out.resolve("bench.json").toFile()).at("/rows/0");
    assertThat(row.path("row").asText()).isEqualTo("cold-start");
    assertThat(row.path("median").asDouble())
        .isBetween(0.05, (System.nanoTime() - startNanos) / 1e9);
    assertThat(row.path("verdict").asText()).isIn("aim met", "met", "not met");
    assertThat(out.resolve("bench.md"))
        .content()
        .contains("| cold start to ready, one node alone |");
    try (var left = Files.list(temporary)) {
      assertThat(left.filter(file -> file.getFileName().toString().startsWith("quorate-bench")))
          .isEmpty();
    }
  }

  /**
   * Both tools are scripts. This nginx, like those before 1.19.5, does not know {@code -e}, and
   * exits.
   */
  @Test
  @Tag("soak")
  void peerThatDoesNotStartFailsOnlyItsOwnRowAndTheReportSaysWhy() throws Exception {
    Path tools = Files.createDirectory(directory.resolve("tools"));
    tool(
        tools.resolve("wrk"),
        """
        printf '  100 requests in 1.00s, 1MB read\\nRequests/sec:  100.00\\n'
        """);
    tool(
        tools.resolve("nginx"),
        """
        case " $* " in *" -e "*) echo 'nginx: invalid option: "e"'; exit 1 ;; esac
        echo 'nginx: [emerg] no worker today'
        exit 1
        """);
    Path out = directory.resolve("out");

    JarRun run =
        JarRun.of(
            Jars.BENCH,
            Map.of("PATH", tools + ":" + System.getenv("PATH")),
            "--only=get,get-nginx",
            "--rounds=1",
            "--quick",
            "--out=" + out);

    assertThat(run.exitStatus()).as(run.printed()).isEqualTo(1);
    JsonNode rows = new ObjectMapper().readTree(out.resolve("bench.json").toFile()).path("rows");
    assertThat(rows.at("/0/row").asText()).isEqualTo("get");
    assertThat(rows.at("/0/median").asDouble()).isEqualTo(1);
    assertThat(rows.at("/1/row").asText()).isEqualTo("get-nginx");
    assertThat(rows.at("/1/verdict").asText()).isEqualTo("failed");
    assertThat(rows.at("/1/behind").asText()).contains("nginx", "no worker today");
  }

  @Test
  @Tag("soak")
  void comparisonOfBuildsLoadsBothAndReportsEachRound() throws Exception {
    Path out = directory.resolve("out");

    runToSuccess("--against=" + Jars.SERVER, "--rounds=2", "--quick", "--out=" + out);

    JsonNode report = new ObjectMapper().readTree(out.resolve("builds.json").toFile());
    assertThat(report.path("rounds").findValues("per_second"))
        .hasSize(8)
        .allMatch(rate -> rate.asDouble() > 0);
    assertThat(out.resolve("builds.md")).content().contains("| warm | operations/s |");
  }

  /** A slow machine can only lengthen the calls, so no verdict is checked. */
  @Test
  @Tag("soak")
  void comparisonOfQueuesTimesBothClientsOfBothBuildsOnSlowDisks() throws Exception {
    Path out = directory.resolve("out");

    runToSuccess(
        "--queues",
        "--against=" + Jars.SERVER.resolve("../../..").normalize(),
        "--only=slow-fsync",
        "--out=" + out);

    JsonNode cells = new ObjectMapper().readTree(out.resolve("queues.json").toFile()).path("cells");
    assertThat(cells.findValuesAsText("client")).contains("Java", "Python", "HTTP");
    for (JsonNode cell : cells) {
      double minMillis = cell.path("earliest_millis").asDouble() > 0 ? 100 : 0;
      assertThat(cell.findValues("millis"))
          .as(cell.toString())
          .hasSize(2)
          .allSatisfy(
              calls ->
                  assertThat(calls).isNotEmpty().allMatch(call -> call.asDouble() > minMillis));
    }
  }

  private void runToSuccess(String... arguments) throws IOException, InterruptedException {
    Path log = directory.resolve("log");
    Process bench = JarRun.start(Jars.BENCH, Redirect.to(log.toFile()), arguments);
    bench.waitFor(15, TimeUnit.MINUTES);
    assertThat(bench.destroyForcibly().waitFor()).as(Files.readString(log)).isZero();
  }

  private static void tool(Path file, String script) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + script);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
