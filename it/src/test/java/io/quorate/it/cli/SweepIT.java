package io.quorate.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.JarRun;
import io.quorate.it.support.util.Jars;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The packaged load generator, from its flags to the proof of convergence. */
@Isolated("measures performance and must reach a target rate")
@Tag("soak")
final class SweepIT {

  private static final int WRITES = 300;

  @RegisterExtension private final Nodes nodes = new Nodes();

  @TempDir private Path out;

  @Test
  @Tag("smoke")
  void sweepMeasuresEachQuorumOnItsOwnClusterAndProvesConvergence() throws Exception {
    JarRun run =
        JarRun.of(
            Jars.LOADGEN,
            Map.of(),
            "--followers=2",
            "--writes=" + WRITES,
            "--warmup-limit=1s",
            "--quorums=1-2",
            "--out=" + out);

    assertThat(run.exitStatus()).as(run.printed()).isZero();
    assertThat(run.printed()).doesNotContain("WARNING");
    assertThat(run.out()).contains("light", "loaded", "p99");
    JsonNode sweep = new ObjectMapper().readTree(out.resolve("sweep.json").toFile());
    assertThat(sweep.path("proof").path("converged").toString()).as("%s", sweep).isEqualTo("true");
    assertThat(files(".hgrm")).as("light, loaded, and light without delay").hasSize(3 * 2);
    assertThat(out.resolve("report.html")).isNotEmptyFile();
    assertThat(files(".svg")).isNotEmpty();
    assertThat(out.resolve("cost.png")).isNotEmptyFile();
    assertThat(sweep.path("mismatches").findValuesAsText("after_settling"))
        .containsExactly("0", "0", "0", "0");
    assertResults(sweep.path("results"));
    assertCompletions(sweep.path("completions"));
    for (JsonNode quorum : sweep.path("reordering").path("quorums")) {
      assertThat(quorum.path("received").asInt()).as("%s", quorum).isEqualTo(2 * WRITES);
      assertThat(quorum.path("out_of_order").asInt()).as("%s", quorum).isPositive();
    }
    assertThat(sweep.path("reordering").path("quorums")).hasSize(2);
    assertThat(sweep.path("links")).as("%s", sweep.path("links")).hasSize(2);
    NodeClient ended = new NodeClient(sweep.path("settings").path("leader").asText());
    assertThatThrownBy(ended::status).isInstanceOf(UncheckedIOException.class);
  }

  private void assertResults(JsonNode results) throws Exception {
    assertThat(results).as("%s", results).hasSize(3 * 2);
    for (JsonNode result : results) {
      assertThat(result.path("count").asInt()).as("%s", result).isEqualTo(WRITES);
      assertThat(result.path("errors").asInt()).as("%s", result).isZero();
      assertThat(Files.readString(out.resolve(result.path("histogram_file").asText())))
          .contains("Percentile", "Total count    =" + String.format(Locale.ROOT, "%13d", WRITES));
    }
  }

  /** With w = 1 either follower completed each write, with w = 2 the slower one did. */
  private static void assertCompletions(JsonNode completions) {
    assertThat(completions).as("%s", completions).hasSize(2);
    for (JsonNode quorum : completions) {
      int counted = 0;
      for (JsonNode follower : quorum.path("followers")) {
        counted += follower.path("count").asInt();
      }
      assertThat(counted).as("%s", quorum).isEqualTo(WRITES);
    }
  }

  /** A machine that stalls for a moment misses the rate, so the sweep is repeated. */
  @Test
  void openLoopWithReadsFromEveryNodeReachesItsRateAndConverges() throws Exception {
    JsonNode results = openLoop(out.resolve("1"));
    for (int more = 2; more <= 4 && !allReachedTheirRate(results); more++) {
      results = openLoop(out.resolve("" + more));
    }
    assertThat(allReachedTheirRate(results)).as("%s", results).isTrue();
  }

  private static boolean allReachedTheirRate(JsonNode results) {
    return StreamSupport.stream(results.spliterator(), false)
        .allMatch(result -> result.path("rate_reached").toString().equals("true"));
  }

  private static JsonNode openLoop(Path reports) throws Exception {
    JarRun run =
        JarRun.of(
            Jars.LOADGEN,
            Map.of(),
            "--followers=2",
            "--rate=200/s",
            "--writes=" + WRITES,
            "--reads=0.5",
            "--read-from=both",
            "--keys-distribution=zipfian",
            "--value-bytes=16-1024",
            "--warmup-limit=2s",
            "--quorums=2",
            "--out=" + reports);

    assertThat(run.exitStatus()).as(run.printed()).isZero();
    JsonNode sweep = new ObjectMapper().readTree(reports.resolve("sweep.json").toFile());
    assertThat(sweep.path("settings").path("mode").asText()).isEqualTo("open");
    JsonNode results = sweep.path("results");
    assertThat(results).as("writes and reads, with delay and without").hasSize(4);
    for (JsonNode result : results) {
      assertThat(result.path("load").asText()).isEqualTo("open");
      assertThat(result.path("rate_reached").isBoolean()).as("%s", result).isTrue();
      assertThat(result.path("late_us").path("max").isNumber()).as("%s", result).isTrue();
      assertThat(result.path("errors").asInt()).as("%s", result).isZero();
    }
    return results;
  }

  @Test
  @Tag("soak")
  void loadedPassIsExtendedUnlessItsLengthIsGiven() throws Exception {
    Process sweep =
        JarRun.start(
            Jars.LOADGEN,
            Redirect.DISCARD,
            "--followers=1",
            "--max-delay-ms=0",
            "--warmup-limit=1s",
            "--out=" + out);

    assertThat(sweep.waitFor(3, TimeUnit.MINUTES)).as("the sweep exits").isTrue();
    assertThat(sweep.exitValue()).isZero();
    JsonNode results =
        new ObjectMapper().readTree(out.resolve("sweep.json").toFile()).path("results");
    assertThat(results.at("/0/count").asInt()).as("light").isEqualTo(10_000);
    assertThat(results.at("/1/count").asInt()).as("loaded").isGreaterThan(10_000);
    assertThat(results.at("/1/complete").asBoolean()).isTrue();
  }

  @Test
  void nodesExitWhenTheirSweepIsKilled() throws Exception {
    Process sweep = JarRun.start(Jars.LOADGEN, Redirect.DISCARD, "--followers=2", "--out=" + out);
    Eventually.asserted(
        () -> assertThat(out.resolve("nodes/cluster.log")).content().contains("leading"));
    List<ProcessHandle> children = sweep.descendants().toList();
    assertThat(children).hasSize(1);

    sweep.destroyForcibly();

    Eventually.asserted(() -> assertThat(children).noneMatch(ProcessHandle::isAlive));
  }

  @Test
  void stoppedSweepKeepsPartialResultsAndLeavesNoNodeRunning() throws Exception {
    Path printed = out.resolve("printed.txt");
    Path results = out.resolve("results");
    Process sweep =
        JarRun.start(
            Jars.LOADGEN,
            Redirect.to(printed.toFile()),
            "--followers=2",
            "--quorums=1",
            "--duration=60s",
            "--warmup-limit=0s",
            "--out=" + results);
    Eventually.asserted(() -> assertThat(Files.readString(printed)).contains("light: block"));
    List<ProcessHandle> children = sweep.descendants().toList();
    assertThat(children).hasSize(1);

    assertThat(sweep.supportsNormalTermination()).isTrue();
    sweep.destroy();

    assertThat(sweep.waitFor(30, TimeUnit.SECONDS)).as("the sweep exits").isTrue();
    assertThat(sweep.exitValue()).isNotZero();
    Eventually.asserted(() -> assertThat(children).noneMatch(ProcessHandle::isAlive));
    assertThat(Files.readString(printed)).contains("incomplete: stopped by the user");
    JsonNode partial = new ObjectMapper().readTree(results.resolve("sweep.json").toFile());
    assertThat(partial.path("complete").toString()).isEqualTo("false");
    assertThat(partial.path("results")).isNotEmpty();
    assertThat(partial.path("results").path(0).path("complete").toString()).isEqualTo("false");
    assertThat(partial.path("results").path(0).path("count").asInt()).isPositive();
    assertThat(results.resolve("report.html")).isNotEmptyFile();
  }

  @Test
  void sweepFailsAndNamesTheKeyWhenReplicasDiffer() throws Exception {
    Cluster cluster = nodes.processes(ClusterPlan.of(1));
    assertThat(cluster.leader().client().put("not-of-the-sweep", "value", "w=1").status())
        .isEqualTo(200);
    cluster.follower(1).client().alter("not-of-the-sweep", "byte");

    JarRun run =
        JarRun.of(
            Jars.LOADGEN,
            Map.of(),
            "--leader=" + cluster.leader().url(),
            "--writes=50",
            "--warmup-limit=0s",
            "--out=" + out);

    assertThat(run.exitStatus()).as(run.printed()).isEqualTo(1);
    assertThat(run.printed()).contains("not-of-the-sweep");
  }

  private List<Path> files(String ending) throws Exception {
    try (Stream<Path> files = Files.list(out)) {
      return files.filter(file -> file.toString().endsWith(ending)).toList();
    }
  }
}
