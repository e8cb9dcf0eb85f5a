package io.quorate.bench.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
}
