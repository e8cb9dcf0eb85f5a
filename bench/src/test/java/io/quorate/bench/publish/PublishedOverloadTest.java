package io.quorate.bench.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.bench.overload.LoadCurve;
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

  @Test
  void shareIsOfThePeakEvenIfThatExceedsTheCapacity() {
    assertThat(new PublishedOverload(run(COMMIT, 20, curves(150))).block())
        .contains(
            "| uplink | Quorate | 100/s | 100/s | 200/s | 150/s | 0.750 | not met |",
            "| uplink | etcd | 100/s | 100/s | 100/s | 10.0/s | 0.100 | reported |",
            "| uplink | Quorate | 2.00 ms | 3.00 ms | 1.50 | stayed |",
            "| uplink | etcd | 2.00 ms | 3.00 ms | 1.50 | changed |",
            "commit `0123456789ab`");
  }

  @Test
  void levelCurveMeetsTheTarget() {
    List<LoadCurve> curves = curves(150);
    curves.set(0, curve("cpu-small", "Quorate", 95, 81));

    assertThat(new PublishedOverload(run(COMMIT, 20, curves)).block()).contains("| 0.810 | met |");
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
    assertThatThrownBy(() -> new PublishedOverload(run(COMMIT, 20, curves(1).subList(0, 7))))
        .hasMessageEndingWith("a curve is missing");
  }

  private static OverloadRun run(String commit, long stepSeconds, List<LoadCurve> curves) {
    return new OverloadRun(
        "./quorate bench --overload",
        "2026-11-22T20:00:00Z",
        commit,
        new Machine(2, "Linux 6.1", "a processor", "a virtual machine 17"),
        "3.6.0",
        stepSeconds,
        curves,
        List.of());
  }

  private static List<LoadCurve> curves(double quorateAtTen) {
    List<LoadCurve> curves = new ArrayList<>();
    for (Scenario scenario : Scenario.values()) {
      curves.add(curve(scenario.id(), "Quorate", 200, quorateAtTen));
      curves.add(curve(scenario.id(), "etcd", 100, 10));
    }
    return curves;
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
