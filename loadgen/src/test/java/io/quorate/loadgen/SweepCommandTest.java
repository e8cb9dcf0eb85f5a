package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.charts.Mismatches;
import io.quorate.charts.Sweep;
import io.quorate.charts.file.SweepFile;
import io.quorate.charts.json.Json;
import io.quorate.client.Revision;
import io.quorate.loadgen.engine.FakeNode;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.sweep.report.ResultTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sweeps of a fake cluster, and the other commands on their results. */
@Tag("slow")
final class SweepCommandTest {
  private static final String NONE = "{\"min_delay_ms\":0.0,\"max_delay_ms\":0.0}";
  private static final String OWN = "{\"min_delay_ms\":0.1,\"max_delay_ms\":1.0}";
  private static final String NO_WARMUP = Commands.NO_WARMUP;

  @AutoClose private final Commands commands = new Commands();
  private final FakeNode leader = commands.leader;
  private final StopSignal stop = commands.stop;

  @TempDir private Path directory = Path.of("");

  @Test
  void confirmedAndConvergedSweepExitsWithStatus0() throws IOException {
    assertThat(sweep("--writes", "30", NO_WARMUP)).isZero();
    assertThat(printed())
        .contains(
            "light            1 write",
            "loaded           2 write",
            "proof: converged; 3 nodes, 20 keys")
        .contains("predictions ignore the network")
        .doesNotContain("\u001b");
    assertThat(commands.errors()).isEmpty();
    assertThat(leader.writes.get()).isEqualTo(4 * 30);
    assertThat(Files.readString(directory.resolve("out/sweep.json")))
        .contains("\"timeout_ms\" : 5000,", "\"schema\" : 2,");
    assertThat(Files.readString(directory.resolve("out/light-w1-write.hgrm")))
        .contains("Percentile", "Total count    =           30");
  }

  @Test
  void sweepWorksThroughAFollowerAndSaysWhatItCannotRead() {
    commands.first.forwardsTo = leader;
    String url = "--url=" + commands.first.url();
    assertThat(commands.run(List.of(url, "--staleness"))).isEqualTo(2);
    assertThat(
            commands.run(List.of(url, "--w=1,all", "--writes=5", NO_WARMUP, "--out=" + directory)))
        .isZero();
    assertThat(printed()).contains("forwards all requests", "quorums [1, 2]", "converged; 1 nodes");
    assertThat(leader.writes.get()).isEqualTo(4 * 5);
  }

  @Test
  void jsonIsAloneOnStandardOutputAlsoIfAFollowerIsUnreachable() {
    commands.second.close();
    String out = directory.resolve("out").toString();
    assertThat(sweep("--writes=5", "--quick", NO_WARMUP, "--json")).isZero();
    assertThat(commands.errors()).contains("digests for [" + commands.second.url());
    assertThat(commands.run(List.of("choose", "--json", "--from", out))).isZero();
    assertThat(commands.run(List.of("compare", "--json", out, out, "--out=" + directory))).isZero();
    assertThat(printed().lines().map(line -> Json.parse(line.getBytes(StandardCharsets.UTF_8))))
        .satisfiesExactly(
            sweep -> assertThat(sweep.at("/proof/nodes").asInt()).isEqualTo(2),
            choose -> assertThat(choose.at("/choice/w").asInt()).isOne(),
            compare -> assertThat(compare.path("ratios").findPath("mean").asDouble()).isOne());
  }

  @Test
  void quorateUrlNamesTheClusterOfDriveButNotOfSweep() {
    commands.variables.put("QUORATE_URL", commands.first.url().toString());
    commands.first.forwardsTo = leader;
    List<String> sweep =
        List.of("--json", "--followers=1", "--data-dir=" + directory, "--out=" + directory);
    assertThat(commands.run(sweep)).as("its own nodes cannot start").isOne();
    assertThat(commands.errors()).contains("ignoring QUORATE_URL");
    assertThat(leader.writes.get()).isZero();

    assertThat(
            commands.run(
                List.of(
                    "drive",
                    "--json",
                    "-w",
                    "all",
                    "--timeout=1m",
                    "--duration=20ms",
                    "--warmup=0s")))
        .isZero();
    assertThat(leader.lastWriteTarget).endsWith("?w=2&timeout=60000ms");
    assertThat(commands.first.reads.get()).isZero();
    assertThat(printed()).hasLineCount(1).contains("\"forwarded\":true", "\"p99_us\":");
  }

  @Test
  void sweepWithAnUnconfirmedWriteExitsWithStatus1() {
    leader.writeStatus = number -> number == 70 ? 504 : 200;
    assertThat(sweep("--writes", "30", NO_WARMUP)).isEqualTo(1);
    assertThat(printed()).contains(" loaded: writes {504=1}", "proof: converged");
  }

  @Test
  void sweepWithAnUnconfirmedWarmUpWriteExitsWithStatus1() {
    leader.writeStatus = number -> number == 3 ? 429 : 200;
    assertThat(sweep("--writes", "5", "--warmup-limit", "50ms", "--quorums", "2")).isEqualTo(1);
    assertThat(printed()).contains("not confirmed: warm-up: writes {429=1}");
  }

  @Test
  void sweepThatDoesNotConvergeExitsWithStatus1() {
    leader.convergence = "{\"converged\":false,\"reason\":\"they differ\",\"followers\":[]}";
    assertThat(sweep("--writes", "5", NO_WARMUP)).isEqualTo(1);
    assertThat(printed()).contains("NOT CONVERGED", "they differ");
  }

  @Test
  void sweepEndsAndKeepsItsResultsWhenTheClusterStopsConfirming() {
    leader.writeStatus = number -> number <= 1_005 ? 200 : 503;
    assertThat(sweep("--writes", "500", NO_WARMUP, "--timeout", "100ms", "--connections", "1"))
        .isEqualTo(1);
    assertThat(printed())
        .contains("light            1 write", "loaded*", " loaded: no request succeeded")
        .doesNotContain("proof");
    assertThat(directory.resolve("out/light-w1-write.hgrm")).exists();
  }

  @Test
  void passWithoutAConfirmedWriteHasNoLatency() throws IOException {
    leader.writeStatus = number -> 503;
    assertThat(sweep("--writes", "5", NO_WARMUP, "--quorums", "1")).isEqualTo(1);
    assertThat(printed())
        .containsPattern("w=1 light +5 of 5  0/s  p50 - ms  p99 - ms  5 failed")
        .containsPattern("light +1 write( +-){6} +0 +5")
        .doesNotContain("0.000");
    assertThat(Files.readString(directory.resolve("out/sweep.json")))
        .contains("\"latency\" : null");
  }

  @Test
  void baselineSetsTheDelayToZeroAndBackInEachRound() throws IOException {
    assertThat(sweep("--writes", "5", NO_WARMUP, "--rounds", "2", "--baseline")).isZero();
    assertThat(leader.patches).containsExactly(NONE, OWN, NONE, OWN);
    assertThat(leader.writes.get()).isEqualTo(2 * (4 + 2) * 5);
    assertThat(printed()).contains("light no delay   2 write", "min", "max", ResultTable.ROUNDS);
    assertThat(directory.resolve("out/light-nolag-w2-write.hgrm")).exists();
  }

  @Test
  void sweepWithoutABaselineLeavesTheDelayUnchanged() {
    assertThat(sweep("--writes", "5", NO_WARMUP)).isZero();
    assertThat(leader.patches).isEmpty();
  }

  @Test
  void stoppedBaselineResetsTheDelay() {
    leader.writeStatus =
        number -> {
          if (!leader.patches.isEmpty()) {
            stop.request();
            LockSupport.parkNanos(100_000_000);
          }
          return 200;
        };
    assertThat(sweep("--writes", "20", NO_WARMUP, "--quorums=1", "--baseline")).isEqualTo(1);
    assertThat(leader.patches).containsExactly(NONE, OWN);
    assertThat(printed()).contains("incomplete: stopped by the user");
  }

  @Test
  void stoppedSweepPrintsHowToResetTheDelay() {
    leader.patchStatus = number -> number == 1 ? 200 : 503;
    leader.writeStatus =
        number -> {
          if (!leader.patches.isEmpty()) {
            stop.request();
            LockSupport.parkNanos(100_000_000);
          }
          return 200;
        };
    assertThat(sweep("--writes", "20", NO_WARMUP, "--quorums=1", "--baseline")).isEqualTo(1);
    assertThat(printed()).contains("DELAY WAS NOT RESTORED", resetCommand());
  }

  private String resetCommand() {
    return "-d '" + OWN + "' " + leader.url() + "/v1/config";
  }

  @Test
  void sweepEndsAndReportsWhyWhenItCannotSetTheDelay() {
    leader.patchStatus = number -> 400;
    assertThat(sweep("--writes", "5", NO_WARMUP, "--baseline")).isEqualTo(1);
    assertThat(printed())
        .contains("incomplete: PATCH /v1/config", "WAS NOT RESTORED", resetCommand());
  }

  @Test
  void sweepWithARateMeasuresOnlyAnOpenLoop() throws IOException {
    assertThat(sweep("--writes=100", NO_WARMUP, "--rate=1000/s", "--quorums=1", "--reads=0.5"))
        .isZero();
    assertThat(printed())
        .contains("open loop, 1000/s, poisson arrivals", "the generator itself sent late by")
        .containsPattern("open +1 write")
        .containsPattern("open +1 read")
        .doesNotContain("light", "loaded", "RATE NOT REACHED");
    assertThat(Files.readString(directory.resolve("out/sweep.json")))
        .contains("\"mode\" : \"open\"", "\"rate_reached\" : true")
        .doesNotContain("\"mode\" : \"closed\"");
  }

  @Test
  void sweepReportsAMissedRateButStillSucceeds() throws IOException {
    leader.writeStatus =
        number -> {
          LockSupport.parkNanos(5_000_000);
          return 200;
        };
    assertThat(sweep("--duration=1s", NO_WARMUP, "--rate=1000", "--quorums=1", "--connections=1"))
        .isZero();
    assertThat(printed()).contains("RATE NOT REACHED: open w=1 write: requested 1000/s");
    assertThat(Files.readString(directory.resolve("out/sweep.json")))
        .contains("\"rate_reached\" : false");
  }

  @Test
  void quorumCompletionsCountOnlyTheMeasuredWrites() throws IOException {
    leader.completions =
        () ->
            "\"completions\":[{\"w\":1,\"writes\":0,\"followers\":[{\"id\":\"f\",\"count\":"
                + (1_000 + leader.writes.get())
                + "}]}],";
    assertThat(sweep("--writes=30", NO_WARMUP, "--quorums=1")).isZero();
    assertThat(printed()).contains("w=1   f 100.0 %");
    assertThat(Files.readString(directory.resolve("out/sweep.json")))
        .containsPattern("\"count\" : 30,\\s+\"share\"");
  }

  @Test
  void compareExitsWithStatus3OnlyOnARegressionBeyondTheFactor() {
    assertThat(sweep("--writes=2000", NO_WARMUP, "--quorums=1", "--connections=2")).isZero();
    String results = directory.resolve("out/sweep.json").toString();
    Path charts = directory.resolve("charts");
    assertThat(run(List.of("compare", results, results, "--fail-over=1.2", "--out=" + charts)))
        .isZero();
    assertThat(printed()).contains("B/A", "charts in " + charts).doesNotContain("REGRESSION");
    assertThat(charts).isDirectoryContaining(file -> file.toString().endsWith(".svg"));
    assertThat(run(List.of("compare", results, results, "--fail-over=0.5", "--out=" + charts)))
        .isEqualTo(3);
    assertThat(printed()).contains("REGRESSION: light w=1 write: p50 is 1.00 times A's");
    assertThat(run(List.of("compare", results, results, "--out=" + charts))).isZero();
  }

  @Test
  void compareAcceptsTheDirectoryThatASweepPrints() {
    assertThat(sweep("--writes=50", NO_WARMUP, "--quorums=1", "--connections=2")).isZero();
    String named = printed().lines().reduce((one, last) -> last).orElseThrow();
    String results = named.substring("results in ".length());
    assertThat(run(List.of("compare", results, results, "--out=" + directory.resolve("charts"))))
        .isZero();
    assertThat(printed()).contains("A " + results, "B/A");
  }

  @Test
  void driveMeasuresReadsOrWritesInAClosedLoop() {
    for (String operation : List.of("GET", "PUT")) {
      List<String> arguments =
          new ArrayList<>(
              List.of(
                  "drive",
                  "--url=" + leader.url(),
                  "--duration=200ms",
                  "--warmup=50ms",
                  "--keys=3"));
      if (operation.equals("PUT")) {
        arguments.add("--put");
      }
      assertThat(run(arguments)).as(printed()).isZero();
      assertThat(printed())
          .containsPattern("closed loop, " + operation + ": [1-9]\\d* requests/s, p50 .* 0 failed");
    }
    assertThat(leader.reads.get()).isPositive();
    assertThat(leader.notFound.get()).as("only the check that the keys are free").isEqualTo(3);
  }

  @Test
  void stoppedSweepKeepsItsResults() throws IOException {
    leader.writeStatus =
        number -> {
          if (number == 20) {
            stop.request();
          }
          return 200;
        };
    assertThat(sweep("--writes", "1000000", NO_WARMUP)).isEqualTo(1);
    assertThat(printed())
        .contains(
            "light* ",
            ResultTable.CUT_SHORT,
            "writes {no response before the end=1}",
            "incomplete: stopped by the user");
    assertThat(Files.readString(directory.resolve("out/sweep.json")))
        .containsOnlyOnce("\"histogram_file\"")
        .doesNotContain("\"complete\" : true");
  }

  @Test
  void quorumsTakeTurnsAndEachGetsAllItsWrites() throws Exception {
    List<String> targets = new CopyOnWriteArrayList<>();
    leader.writeStatus =
        number -> {
          targets.add(leader.lastWriteTarget.replaceAll(".*w=(\\d).*", "$1"));
          return 200;
        };

    assertThat(sweep("--quick", "--writes=23", "--connections=1", NO_WARMUP)).isZero();

    assertThat(String.join("", targets)).matches("(1{6}2{6}|2{6}1{6}){3}(1{5}2{5}|2{5}1{5})");
    assertThat(printed()).startsWith("this sweep should take about ").doesNotContain("light");
    assertThat(SweepFile.read(directory.resolve("out/sweep.json")).results())
        .hasSize(2)
        .allSatisfy(
            result -> {
              assertThat(result.count()).isEqualTo(23);
              assertThat(result.blocks()).isEqualTo(4);
              assertThat(result.perSecondInterval()).isNotNull();
            });
    assertThat(run(List.of("choose", "--from=" + directory.resolve("out")))).isZero();
    assertThat(printed()).contains("choose w=1");
  }

  @Test
  void labSetsDefaultsAndCountsTheMismatchesOfEachFollower() throws Exception {
    commands.second.hold(9, new Revision(2, 1), new byte[] {'x'});

    assertThat(
            run(
                List.of(
                    "--lab",
                    "--url=" + leader.url(),
                    "--seed=11",
                    NO_WARMUP,
                    "--out=" + directory)))
        .isOne();

    Sweep sweep = SweepFile.read(directory.resolve("sweep.json"));
    assertThat(sweep.results())
        .hasSize(2)
        .allMatch(result -> result.count() == 100 && result.connections() == 10);
    List<Mismatches.Follower> followers =
        List.of(new Mismatches.Follower("f", 0, 0), new Mismatches.Follower("f", 1, 1));
    assertThat(sweep.mismatches())
        .containsExactly(new Mismatches(1, 10, followers), new Mismatches(2, 10, followers));
  }

  @Test
  void labExperimentIsBriefAlsoInAPipeAndComparesTheQuorumsInPairs() throws Exception {
    assertThat(sweep("--lab-experiment", "--writes=250", "--connections=1", NO_WARMUP)).isZero();

    assertThat(printed())
        .containsPattern("(?s)further follower costs.*p95.*proof: converged.*report: ")
        .contains(
            "delay: the part of the mean",
            "mismatches: none",
            "chart: " + directory.resolve("out/cost.png"))
        .doesNotContain("p99.9", "250 of 250", "predicted", "0 -> 0");
    Sweep sweep = SweepFile.read(directory.resolve("out/sweep.json"));
    assertThat(sweep.results())
        .hasSize(2)
        .allMatch(result -> result.load() == Sweep.Load.LOADED && result.blocks() == 50);
    assertThat(sweep.ratios()).singleElement().matches(pair -> pair.from() == 1 && pair.to() == 2);
  }

  @Test
  void usersKeyIsKeptAndKeysOfAnEarlierRunAreReused() {
    byte[] mine = {'m'};
    leader.hold(1, new Revision(1, 0), mine);
    List<String> drive =
        List.of("drive", "--url=" + leader.url(), "--duration=20ms", "--warmup=0s", "--keys=20");

    assertThat(run(drive)).isZero();
    assertThat(sweep("--quick", "--writes=30", NO_WARMUP)).isZero();

    assertThat(leader.store)
        .hasSize(21)
        .containsEntry("key-0001", new FakeNode.StoredValue(new Revision(1, 0), mine))
        .containsKey("key-2-0019");
    assertThat(printed())
        .contains(
            "writing to key-2-0000 to key-2-0019 instead",
            "20 keys of this measurement remain in the cluster, from key-2-0000 to key-2-0019");
  }

  @Test
  void baselineRestoresTheDelayOfEachLink() {
    leader.config =
        "{\"min_delay_ms\":0.1,\"max_delay_ms\":1.0,\"followers\":{\"f\":{\"min_delay_ms\":5.0,\"max_delay_ms\":9.0}}}";

    assertThat(sweep("--writes=5", NO_WARMUP, "--baseline")).isZero();

    assertThat(leader.patches).containsExactly(NONE, leader.config);
    assertThat(printed()).contains("injected delay 5 to 9 ms");
  }

  @Test
  void resultsOfAReleasedVersionOpenInCompareAndChoose() throws Exception {
    String released =
        Path.of(Objects.requireNonNull(getClass().getResource("released-sweep.json")).toURI())
            .toString();
    assertThat(sweep("--writes=5", NO_WARMUP)).isZero();

    assertThat(
            run(
                List.of(
                    "compare",
                    released,
                    directory.resolve("out").toString(),
                    "--out=" + directory.resolve("charts"))))
        .isZero();
    assertThat(run(List.of("choose", "--from=" + released))).isZero();
    assertThat(printed()).contains("B/A", "choose w=1");
  }

  @Test
  void zonesAndRoundTripsOfARunningClusterArePredictedAndReported() throws IOException {
    leader.config = "{\"min_delay_ms\":1,\"max_delay_ms\":1}";
    leader.members = "\"zone\":\"a\",";
    commands.first.members = "\"zone\":\"a\",\"network_round_trip_us\":200,";
    commands.second.members = "\"zone\":\"b\",\"network_round_trip_us\":20200,";
    Path out = directory.resolve("out");

    assertThat(sweep("--writes=5", "--w=1", NO_WARMUP)).isZero();
    assertThat(leader.writeQueries)
        .containsOnly("w=1&zones=1&timeout=5000ms", "w=1&zones=2&timeout=5000ms");
    for (String text : List.of(printed(), Files.readString(out.resolve("report.html")))) {
      assertThat(text)
          .contains(
              "0.2, 20.2 ms",
              "measured round trips plus the injected delay",
              "+20.000",
              "From w=2 on, every quorum spans two zones");
    }
    JsonNode json = Json.parse(Files.readAllBytes(out.resolve("sweep.json")));
    assertThat(json.path("results").findValues("zones")).as("as released").isEmpty();
    assertThat(json.at("/settings/max_delay_ms").asDouble()).as("only injected").isOne();
    assertThat(json.at("/residuals/1/predicted_us").asDouble()).isEqualTo(1_200);
    assertThat(json.at("/zone_residuals/1/predicted_us").asDouble()).isEqualTo(21_200);
    assertThat(out.resolve("summary.csv")).content().doesNotContain("zones");
    assertThat(out.resolve("summary-zones.csv")).content().contains(",21200,", "light-w1-zones2");
    assertThat(out.resolve("zones.svg")).exists();

    assertThat(run(List.of("choose", "--from=" + out))).isZero();
    assertThat(
            run(List.of("compare", "--json", out.toString(), out.toString(), "--out=" + directory)))
        .isZero();
    assertThat(printed())
        .contains("survive the loss of a zone", "link of 21.2 ms", "\"light w=1 zones=2 write\"");
  }

  private int sweep(String... flags) {
    return commands.sweep(directory.resolve("out"), flags);
  }

  private int run(List<String> arguments) {
    return commands.run(arguments);
  }

  private String printed() {
    return commands.printed();
  }
}
