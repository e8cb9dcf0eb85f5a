package io.quorate.bench.results;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.Experiments;
import io.quorate.bench.tools.Samples;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

final class VerdictTest {
  @Test
  void higherIsBetterFigureIsJudgedByBothBounds() {
    Target target = Target.atLeast(1.3, 2.0);
    assertThat(target.verdict(1.29)).isEqualTo(Verdict.NOT_MET);
    assertThat(target.verdict(1.3)).isEqualTo(Verdict.MET);
    assertThat(target.verdict(1.99)).isEqualTo(Verdict.MET);
    assertThat(target.verdict(2.0)).isEqualTo(Verdict.AIM_MET);
  }

  @Test
  void lowerIsBetterFigureIsJudgedByBothBounds() {
    Target target = Target.atMost(3, 2);
    assertThat(target.verdict(3.01)).isEqualTo(Verdict.NOT_MET);
    assertThat(target.verdict(3)).isEqualTo(Verdict.MET);
    assertThat(target.verdict(2)).isEqualTo(Verdict.AIM_MET);
  }

  @Test
  void nonFiniteFigureNeverMeetsItsTarget() {
    for (double figure :
        new double[] {Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY}) {
      assertThat(Target.atLeast(1, 2).verdict(figure)).isEqualTo(Verdict.NOT_MET);
      assertThat(Target.atMost(2, 1).verdict(figure)).isEqualTo(Verdict.NOT_MET);
    }
  }

  @Test
  void medianDecidesTheVerdictNotTheBestRound() {
    Result result = Result.measured(Row.GET, Samples.of(0.5, 0.6, 2.0), "");
    assertThat(result.verdict()).isEqualTo(Verdict.NOT_MET);
  }

  @Test
  void rowWithoutATargetIsReported() {
    assertThat(Result.measured(Row.RTT_PUT_20, Samples.of(0.4), "").verdict())
        .isEqualTo(Verdict.REPORTED);
  }

  @Test
  void unmeasuredRowNeverMeetsItsTarget() {
    for (Row row : Row.values()) {
      assertThat(Result.skipped(row, "why").verdict()).isEqualTo(Verdict.SKIPPED);
      assertThat(Result.failed(row, "why").verdict()).isEqualTo(Verdict.FAILED);
    }
  }

  @Test
  void aimIsAtLeastAsStrictAsTheMinimum() {
    for (Row row : Row.values()) {
      Target target = row.target();
      if (target != null) {
        Target minimum = new Target(target.better(), target.required(), target.required());
        assertThat(minimum.verdict(target.aim())).as(row.id()).isEqualTo(Verdict.AIM_MET);
      }
    }
  }

  @Test
  void everyRowBelongsToOneExperiment() {
    List<Row> measured =
        Experiments.all(Path.of("none")).stream()
            .flatMap(experiment -> experiment.rows().stream())
            .sorted()
            .toList();
    assertThat(measured).isEqualTo(Arrays.asList(Row.values()));
  }
}
