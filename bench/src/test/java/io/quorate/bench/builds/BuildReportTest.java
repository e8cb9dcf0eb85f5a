package io.quorate.bench.builds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.bench.builds.BuildComparison.Round;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BuildReportTest {

  @Test
  void intervalIsStudentsOnTheLogarithms() {
    RatioEstimate estimate = RatioEstimate.of(List.of(Math.exp(0.1), Math.exp(0.2), Math.exp(0.3)));

    double margin = 4.30 * 0.1 / Math.sqrt(3);
    assertThat(estimate.mean()).isCloseTo(Math.exp(0.2), within(1e-9));
    assertThat(estimate.lower()).isCloseTo(Math.exp(0.2 - margin), within(1e-9));
    assertThat(estimate.upper()).isCloseTo(Math.exp(0.2 + margin), within(1e-9));
  }

  @Test
  void driftOfTheMachineCancelsWithinEachRound() {
    BuildReport report =
        new BuildReport(20, List.of(round(1_000, 1.03), round(2_000, 1.03), round(700, 1.03)));

    assertThat(report.markdown())
        .contains("| warm | operations/s | 1,030 | 1,000 | 1.030 | 1.030 to 1.030 | yes |")
        .contains("| cold | operations/s | 1,000 | 1,000 | 1.000 | 1.000 to 1.000 | not shown |");
  }

  @Test
  void roundsThatDisagreeShowNoDifference() {
    BuildReport report =
        new BuildReport(20, List.of(round(1_000, 1.2), round(1_000, 0.95), round(1_000, 1.1)));

    assertThat(report.markdown()).doesNotContain("| yes |");
  }

  @Test
  void compilersThatAreIdleInOneBuildStillHaveARatio() {
    Turn.Pair pair = new Turn.Pair(new Turn(1_000, 30, 50, 0), new Turn(1_000, 30, 50, 10));
    Round round = new Round(pair, pair);
    BuildReport report = new BuildReport(20, List.of(round, round));

    assertThat(report.markdown())
        .containsPattern("warm . all compilers'.* 0.001 to 0.001 . yes")
        .doesNotContain("NaN");
  }

  /** Both builds are equal while they are cold. */
  private static Round round(double otherRate, double warmRatio) {
    Turn other = new Turn(otherRate, 30, 50, 10);
    Turn own = new Turn(otherRate * warmRatio, 30, 50, 10);
    return new Round(new Turn.Pair(other, other), new Turn.Pair(own, other));
  }
}
