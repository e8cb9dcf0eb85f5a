package io.quorate.bench.latency;

import static io.quorate.bench.latency.Outcomes.BEHIND;
import static io.quorate.bench.latency.Outcomes.rounds;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.draw.Curve;
import io.quorate.charts.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LatencyReportTest {
  private static final LatencyReport REPORT =
      Outcomes.report(
          List.of(
              rounds(Subject.QUORATE, 5_000, Outcomes.of(1), Outcomes.of(30), Outcomes.of(2)),
              rounds(Subject.VALKEY, 5_000, Outcomes.of(1), BEHIND, Outcomes.of(4)),
              rounds(Subject.ETCD, 2_500, Outcomes.of(10), Outcomes.of(10), Outcomes.of(10)),
              rounds(Subject.ETCD, 5_000, BEHIND, Outcomes.of(1), BEHIND),
              rounds(Subject.ETCD, 10_000, BEHIND, BEHIND, BEHIND)));

  @Test
  void roundThatIsNotSustainedCountsAsTheSlowest() {
    assertThat(REPORT.markdown())
        .contains("| 5,000 | Quorate | 2.00 |", "| 5,000 | Valkey | 4.00 |", "| 2 of 3 |")
        .contains("| 5,000 | Valkey | 0.500 |");
  }

  @Test
  void rateThatMostRoundsMissHasNoLatencyAndNoRatio() {
    assertThat(REPORT.markdown())
        .contains("| 5,000 | etcd | not sustained |", "| 5,000 | etcd | - |");
  }

  @Test
  void curveEndsWithADetachedMarkAtTheFirstRateThatIsNotSustained() {
    List<Curve.Dot> dots = LatencyPicture.dots(REPORT.points(), Subject.ETCD, Figure.READ_P99, 3);
    assertThat(dots)
        .extracting(dot -> Double.toString(dot.y()))
        .containsExactly("1.0", "NaN", "3.0");
    assertThat(dots).extracting(Curve.Dot::few).containsExactly(false, false, true);
  }

  @Test
  void chartNamesTheSystemsRatesAndMilliseconds() {
    assertThat(new String(LatencyPicture.of(REPORT).svg(), StandardCharsets.UTF_8))
        .contains(">Quorate<", ">etcd<", ">20,000<", ">0.1<", ">10<", ">not sustained<")
        .doesNotContain("NaN", "Infinity");
  }

  @Test
  void chartIsDrawnWhenNoRateWasSustained() {
    LatencyReport report = Outcomes.report(List.of(rounds(Subject.ETCD, 2_500, BEHIND)));
    assertThat(LatencyPicture.of(report).svg()).isNotEmpty();
  }

  @Test
  void outcomesSurviveTheWayFromTheClient() {
    for (Outcome outcome : List.of(BEHIND, Outcomes.of(0.25))) {
      byte[] line = Json.compact(outcome).getBytes(StandardCharsets.UTF_8);
      assertThat(Json.parse(line, Outcome.class)).isEqualTo(outcome);
    }
  }
}
