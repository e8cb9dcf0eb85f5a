package io.quorate.bench.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.bench.results.Series;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SamplesTest {
  @Test
  void medianOfAnOddCountIsTheMiddleSample() {
    assertThat(Samples.of(9, 1, 5, 3, 100).median()).isEqualTo(5);
  }

  @Test
  void medianOfAnEvenCountIsTheMeanOfTheTwoMiddleSamples() {
    assertThat(Samples.of(4, 1, 100, 2).median()).isEqualTo(3);
  }

  @Test
  void spreadIsFromMinimumToMaximum() {
    Samples samples = Samples.of(2, -7, 11);
    assertThat(samples.min()).isEqualTo(-7);
    assertThat(samples.max()).isEqualTo(11);
  }

  @Test
  void emptySamplesAreRefused() {
    assertThatThrownBy(() -> new Samples(List.of())).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void ratiosCompareTheSameRound() {
    Series ours = rates(100, 40, 300);
    Series theirs = rates(50, 20, 100);
    assertThat(ours.dividedBy(theirs).values()).containsExactly(2.0, 2.0, 3.0);
    assertThat(ours.formatMedianRound(theirs, "writes/s")).isEqualTo("40 / 20 writes/s");
  }

  @Test
  void operandsAreThoseOfTheMedianRatio() {
    Series ours = rates(50, 90, 60);
    Series theirs = rates(100, 60, 40);
    assertThat(ours.dividedBy(theirs).median()).isEqualTo(1.5);
    assertThat(ours.formatMedianRound(theirs, "writes/s")).isEqualTo("90 / 60 writes/s");
  }

  @Test
  void unequalNumbersOfRoundsHaveNoRatio() {
    assertThatThrownBy(() -> rates(1, 2).dividedBy(rates(1)))
        .isInstanceOf(IllegalStateException.class);
  }

  private static Series rates(double... values) {
    Series rates = new Series();
    for (double value : values) {
      rates.add(value);
    }
    return rates;
  }
}
