package io.quorate.bench.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.bench.tools.Samples;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OperandsTest {
  @Test
  void ratiosCompareTheSameRound() {
    assertThat(rates(List.of(100.0, 40.0, 300.0), List.of(50.0, 20.0, 100.0)).ratios().values())
        .containsExactly(2.0, 2.0, 3.0);
  }

  @Test
  void descriptionIsOfTheRoundWithTheMedianRatio() {
    assertThat(rates(List.of(500.0, 900.0, 600.0), List.of(1_000.0, 600.0, 300.0)).describe())
        .isEqualTo("900 / 600 writes/s");
  }

  @Test
  void unequalNumbersOfRoundsAreRefused() {
    assertThatThrownBy(() -> rates(List.of(1.0, 2.0), List.of(1.0)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void rowWithoutADivisorIsJudgedByQuoratesOwnValue() {
    Operands megabytes =
        new Operands("Valkey", "MB", Target.Better.LOWER, List.of(1_100.0), List.of(500.0));

    Result result = Result.compared(Row.LARGE_MEMORY, megabytes, "");

    assertThat(result.figure()).isEqualTo(Samples.of(1_100));
    assertThat(result.verdict()).isEqualTo(Verdict.NOT_MET);
  }

  private static Operands rates(List<Double> quorate, List<Double> other) {
    return new Operands("Valkey", "writes/s", Target.Better.HIGHER, quorate, other);
  }
}
