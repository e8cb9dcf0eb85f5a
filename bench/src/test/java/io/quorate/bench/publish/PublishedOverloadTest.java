package io.quorate.bench.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.bench.overload.LoadCurve;
import io.quorate.bench.overload.OverloadReport;
import io.quorate.bench.overload.OverloadRun;
import io.quorate.bench.overload.Scenario;
import io.quorate.bench.results.Machine;
import io.quorate.charts.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PublishedOverloadTest {
  private static final String COMMIT = "0123456789ab";
  private static final int ROUNDS = 3;

  @Test
  void shareIsOfThePeakEvenIfThatExceedsTheCapacity() {
    assertThat(new PublishedOverload(run(COMMIT, 20, curves(150))).block())
        .contains(
            "| uplink | Quorate | 100/s | 100/s | 200/s | 150/s | 0.750, 0.750, 0.750 | not met |",
            "| uplink | etcd | 100/s | 100/s | 100/s | 10.0/s | 0.100, 0.100, 0.100 | reported |",
            "| uplink | Quorate | 2.00 ms | 3.00 ms | 1.50 | in 3 of 3 | stayed |",
            "| uplink | etcd | 2.00 ms | 3.00 ms | 1.50 | in 3 of 3 | changed in 3 of 3 |",
            "commit `0123456789ab`");
  }

  @Test
  void curveThatIsLevelInEveryRoundMeetsTheTarget() {
    String block =
        blockWithFirstRow(
            curve("cpu-small", "Quorate", 95, 81),
            curve("cpu-small", "Quorate", 90, 99),
            curve("cpu-small", "Quorate", 99, 85));

    assertThat(block).contains("| 95.0/s | 85.0/s | 0.810, 0.900, 0.850 | met |");
  }

  @Test
  void oneLowRoundMissesTheTargetWhateverTheMedian() {
    String block =
        blockWithFirstRow(
            curve("cpu-small", "Quorate", 95, 95),
            curve("cpu-small", "Quorate", 78, 95),
            curve("cpu-small", "Quorate", 95, 95));

    assertThat(block).contains("| 95.0/s | 95.0/s | 0.950, 0.780, 0.950 | not met |");
  }

  @Test
  void rowWithoutAllItsRoundsIsNotMet() {
    LoadCurve level = curve("cpu-small", "Quorate", 95, 95);

    assertThat(OverloadReport.markdown(run(COMMIT, 20, List.of(level, level))))
        .contains("| 0.950, 0.950 | failed |", "Rounds: 3.");
  }

  @Test
  void changeOfTheLeaderInOneRoundIsShown() {
    LoadCurve usual = curve("cpu-small", "Quorate", 95, 95);

    assertThat(blockWithFirstRow(usual, endedWith(usual, 3, false), usual))
        .contains(
            "| cpu-small | Quorate | 2.00 ms | 3.00 ms | 1.50 | in 3 of 3 | changed in 1 of 3 |");
  }

  @Test
  void medianLatencyIsALowerBoundIfMostRoundsDidNotRecover() {
    LoadCurve usual = curve("cpu-small", "Quorate", 95, 95);
    LoadCurve stalled = endedWith(usual, 20_000, true);

    assertThat(blockWithFirstRow(stalled, usual, stalled))
        .contains("| 2.00 ms | at least 20,000 ms | at least 10,000 | in 1 of 3 |");
    assertThat(blockWithFirstRow(stalled, usual, usual))
        .doesNotContain("at least")
        .contains("| 1.50 | in 2 of 3 |");
  }

  @Test
  void chartHasAPanelForEachScenarioAndSurvivesTheFile() throws IOException {
    OverloadRun run = run(COMMIT, 20, curves(150));
    String chart = new PublishedOverload(run).chart();

    assertThat(chart).contains("cpu-small", "cpu-large", "uplink", "disks", "Quorate", "etcd");
    OverloadRun read = Json.MAPPER.readValue(Json.pretty(run), OverloadRun.class);
    assertThat(new PublishedOverload(read).chart()).isEqualTo(chart);
  }

  @Test
  void dirtyShortOrIncompleteRunIsRefused() {
    assertThatThrownBy(() -> new PublishedOverload(run(COMMIT + "-dirty", 20, curves(1))))
        .hasMessageContaining("its commit is");
    assertThatThrownBy(() -> new PublishedOverload(run(COMMIT, 8, curves(1))))
        .hasMessageEndingWith("it used --quick");
    assertThatThrownBy(() -> new PublishedOverload(run(COMMIT, 20, curves(1).subList(0, 23))))
        .hasMessageEndingWith("a curve is missing");
    assertThatThrownBy(() -> new PublishedOverload(run(COMMIT, 2, 20, curves(1).subList(0, 16))))
        .hasMessageEndingWith("it has too few rounds");
  }

  /** The block of a run in which these are the rounds of Quorate in the first scenario. */
  private static String blockWithFirstRow(LoadCurve... rounds) {
    List<LoadCurve> curves = curves(150);
    for (int round = 0; round < ROUNDS; round++) {
      curves.set(round * curves.size() / ROUNDS, rounds[round]);
    }
    return new PublishedOverload(run(COMMIT, 20, curves)).block();
  }

  private static OverloadRun run(String commit, long stepSeconds, List<LoadCurve> curves) {
    return run(commit, ROUNDS, stepSeconds, curves);
  }

  private static OverloadRun run(
      String commit, int rounds, long stepSeconds, List<LoadCurve> curves) {
    return new OverloadRun(
        "./quorate bench --overload",
        "2026-11-22T20:00:00Z",
        commit,
        new Machine(2, "Linux 6.1", "a processor", "a virtual machine 17"),
        "3.6.0",
        rounds,
        stepSeconds,
        curves,
        List.of());
  }

  private static List<LoadCurve> curves(double quorateAtTen) {
    List<LoadCurve> curves = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      for (Scenario scenario : Scenario.values()) {
        curves.add(curve(scenario.id(), "Quorate", 200, quorateAtTen));
        curves.add(curve(scenario.id(), "etcd", 100, 10));
      }
    }
    return curves;
  }

  private static LoadCurve endedWith(LoadCurve curve, double afterMillis, boolean leaderStayed) {
    return new LoadCurve(
        curve.scenario(),
        curve.system(),
        curve.capacity(),
        curve.steps(),
        curve.beforeMillis(),
        afterMillis,
        leaderStayed);
  }

  private static LoadCurve curve(String scenario, String system, double atTwo, double atTen) {
    List<LoadCurve.Step> steps =
        List.of(
            new LoadCurve.Step(1, 100, Map.of()),
            new LoadCurve.Step(2, atTwo, Map.of()),
            new LoadCurve.Step(10, atTen, Map.of("429", 7L)));
    return new LoadCurve(scenario, system, 100, steps, 2, 3, system.equals("Quorate"));
  }
}
