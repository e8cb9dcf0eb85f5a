package io.quorate.bench.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.comparison.Readings;
import io.quorate.bench.comparison.RowVerdict;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GrowthJudgeTest {
  private final GrowthJudge judge = new GrowthJudge();

  @Test
  void costThatGrowsFasterThanItsInputIsFlagged() {
    assertThat(judge.verdict(Readings.of(50), Readings.of(5))).isEqualTo(RowVerdict.MET);
    assertThat(judge.verdict(Readings.of(500), Readings.of(5))).isEqualTo(RowVerdict.SUPERLINEAR);
  }

  @Test
  void oneSlowRunOrAVeryShortOneIsNotFlagged() {
    Readings disturbed = new Readings(List.of(500.0, 50.0), List.of());
    assertThat(judge.verdict(disturbed, Readings.of(5))).isEqualTo(RowVerdict.MET);
    assertThat(judge.verdict(Readings.of(5), Readings.of(0.1))).isEqualTo(RowVerdict.MET);
  }

  @Test
  void failureAtEitherSizeFailsTheRow() {
    Readings failure = Readings.failure("planted");
    assertThat(judge.verdict(failure, Readings.NONE)).isEqualTo(RowVerdict.FAILED);
    assertThat(judge.verdict(Readings.of(50), failure)).isEqualTo(RowVerdict.FAILED);
  }
}
