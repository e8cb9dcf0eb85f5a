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
import java.util.stream.Stream;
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

  /** The smallest run of the runner and the report that all comparisons share. */
  @Test
  void comparisonOfFeaturesTimesBothSizesOfTheSelectedRow() throws Exception {
    JsonNode rows = compare("features", "--features", "--only=get,http,text");

    assertThat(rows).hasSize(1);
    assertThat(rows.at("/0/subject/feature").asText()).isEqualTo("get");
    assertThat(rows.findValues("figure"))
        .hasSize(2)
        .allMatch(millis -> millis.path("value").asDouble() > 0);
    assertThat(directory.resolve("out/features.md"))
        .content()
        .contains("| text | get | 100 kB, 1 MB | http |");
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
    JsonNode rows = compare("builds", "--against=" + Jars.SERVER, "--rounds=2", "--quick");

    assertThat(rows.findValues("values"))
        .hasSize(16)
        .allSatisfy(
            rounds -> assertThat(rounds).hasSize(2).allMatch(round -> round.asDouble() > 0));
    assertThat(directory.resolve("out/builds.md")).content().contains("| warm | operations/s |");
  }

  /** A slow machine can only lengthen the calls, so no verdict is checked. */
  @Test
  @Tag("soak")
  void comparisonOfQueuesTimesBothClientsOfBothBuildsOnSlowDisks() throws Exception {
    Path checkout = Jars.SERVER.resolve("../../..").normalize();

    JsonNode rows = compare("queues", "--queues", "--against=" + checkout, "--only=slow-fsync");

    assertThat(rows.findValuesAsText("client")).contains("Java", "Python", "HTTP");
    for (JsonNode row : rows) {
      double minMillis = row.at("/subject/earliest").asDouble() > 0 ? 100 : 0;
      assertThat(row.findValues("values"))
          .as(row.toString())
          .hasSize(2)
          .allSatisfy(
              calls ->
                  assertThat(calls).isNotEmpty().allMatch(call -> call.asDouble() > minMillis));
    }
  }

  /** Runs a comparison to its success, and returns the rows of the report with this name. */
  private JsonNode compare(String report, String... options)
      throws IOException, InterruptedException {
    Path out = directory.resolve("out");
    Path log = directory.resolve("log");
    String[] arguments =
        Stream.concat(Stream.of(options), Stream.of("--out=" + out)).toArray(String[]::new);
    Process bench = JarRun.start(Jars.BENCH, Redirect.to(log.toFile()), arguments);
    bench.waitFor(15, TimeUnit.MINUTES);
    assertThat(bench.destroyForcibly().waitFor()).as(Files.readString(log)).isZero();
    JsonNode json = new ObjectMapper().readTree(out.resolve(report + ".json").toFile());
    assertThat(json.path("schema").asText()).isEqualTo("quorate-comparison-1");
    return json.path("rows");
  }

  private static void tool(Path file, String script) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + script);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
