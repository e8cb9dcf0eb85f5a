package io.quorate.bench.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.results.Machine;
import io.quorate.charts.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LatencyRunTest {
  private static final String COMMIT = "0123456789ab";
  private static final long KEYS = 1_000_000;
  private static final List<Turn> SNAPSHOT =
      List.of(new Turn(Subject.QUORATE, 20_000, true, Outcomes.of(2)));

  private static List<Turn> allTurns() {
    List<Turn> turns = new ArrayList<>();
    for (int rate : Latency.RATES) {
      for (Subject subject : Subject.values()) {
        turns.addAll(
            Outcomes.rounds(subject, rate, Outcomes.of(1), Outcomes.of(2), Outcomes.BEHIND));
      }
    }
    return turns;
  }

  private static LatencyRun run(String commit, long keys, List<Turn> turns, List<Turn> extra) {
    return new LatencyRun(
        "./quorate bench --latency",
        "2027-01-01T00:00:00Z",
        commit,
        Machine.here(),
        Map.of("etcd", "3.6.0"),
        new LatencyReport(keys, turns, extra, null));
  }

  @Test
  void fullRunSurvivesItsFile() throws IOException {
    LatencyRun run = run(COMMIT, KEYS, allTurns(), SNAPSHOT);

    LatencyRun read = Json.MAPPER.readValue(Json.pretty(run), LatencyRun.class);

    assertThat(read.suitsPublication()).isTrue();
    assertThat(read.markdown()).isEqualTo(run.markdown()).contains(COMMIT, "etcd 3.6.0");
  }

  @Test
  void dirtyShortOrIncompleteRunIsNotPublished() {
    List<Turn> turns = allTurns();

    assertThat(
            List.of(
                run(COMMIT + "-dirty", KEYS, turns, SNAPSHOT),
                run(COMMIT, KEYS / 2, turns, SNAPSHOT),
                run(COMMIT, KEYS, turns.subList(1, turns.size()), SNAPSHOT),
                run(COMMIT, KEYS, turns, List.of())))
        .noneMatch(LatencyRun::suitsPublication);
  }
}
