package io.quorate.bench.builds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.bench.comparison.Estimate;
import io.quorate.bench.comparison.Readings;
import io.quorate.bench.comparison.RowVerdict;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class PairedJudgeTest {
  private final PairedJudge judge = new PairedJudge();

  @Test
  void intervalIsStudentsOnTheLogarithms() {
    Estimate ratio =
        judge.ratio(List.of(Math.exp(0.1), Math.exp(0.2), Math.exp(0.3)), List.of(1.0, 1.0, 1.0));

    Estimate.Interval interval = Objects.requireNonNull(ratio.interval());
    double margin = 4.30 * 0.1 / Math.sqrt(3);
    assertThat(ratio.value()).isCloseTo(Math.exp(0.2), within(1e-9));
    assertThat(interval.lower()).isCloseTo(Math.exp(0.2 - margin), within(1e-9));
    assertThat(interval.upper()).isCloseTo(Math.exp(0.2 + margin), within(1e-9));
  }

  @Test
  void driftOfTheMachineCancelsWithinEachRound() {
    assertThat(judge.verdict(rounds(1_030.0, 2_060.0, 721.0), rounds(1_000.0, 2_000.0, 700.0)))
        .isEqualTo(RowVerdict.DIFFERS);
  }

  @Test
  void roundsThatDisagreeShowNoDifference() {
    assertThat(judge.verdict(rounds(1_200.0, 950.0, 1_100.0), rounds(1_000.0, 1_000.0, 1_000.0)))
        .isEqualTo(RowVerdict.NO_DIFFERENCE_SHOWN);
  }

  @Test
  void singleRoundShowsNoDifference() {
    assertThat(judge.verdict(rounds(2_000.0), rounds(1_000.0)))
        .isEqualTo(RowVerdict.NO_DIFFERENCE_SHOWN);
  }

  @Test
  void compilersThatAreIdleInOneBuildStillHaveARatio() {
    Turn.Pair pair = new Turn.Pair(new Turn(1_000, 30, 50, 0), new Turn(1_000, 30, 50, 10));

    assertThat(pair.rows("warm"))
        .extracting(row -> judge.ratio(row.first().values(), row.second().values()).value())
        .hasSize(4)
        .allMatch(ratio -> ratio > 0);
  }

  private static Readings rounds(Double... values) {
    return new Readings(List.of(values), List.of());
  }
}
