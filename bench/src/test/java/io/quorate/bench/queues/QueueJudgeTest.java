package io.quorate.bench.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.comparison.Estimate;
import io.quorate.bench.comparison.RowVerdict;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QueueJudgeTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "exactly at the bound, 500 500 500, 400 400 400, MET",
    "just beyond the bound, 501 501 501, 400 400 400, SLOWER",
    "beyond the bound despite noise, 780 800 820, 390 400 410, SLOWER",
    "one outlier, 400 400 400 1400, 400 400 400, UNCLEAR",
    "the other build is noisy, 520 520 520, 300 400 500, UNCLEAR",
    "a single call, 900, 400 400 400, UNCLEAR",
    "both are short, 25 25 25, 2 2 2, MET",
    "only the other is short, 26 26 26, 2 2 2, SLOWER",
    "one failure, 400 queue_timeout 400, 400 400 400, FAILS",
    "a lost lock, 400 400 lock_lost, 400 400 400, FAILS",
    "failures on both sides, queue_timeout, 400 queue_timeout, BOTH_FAIL",
    "only the other build fails, 4600 4600, 400 queue_timeout, MET"
  })
  void writeIsJudgedAgainstTheOtherBuild(
      String situation, String own, String other, RowVerdict verdict) {
    assertThat(write(own, other)).as(situation).isEqualTo(verdict);
  }

  @Test
  void oneStallIsNoiseHoweverManyCallsWaitForIt() {
    String oneStall = "400 ".repeat(80) + "1400 ".repeat(20);
    String regularDelays = "400 400 400 400 1400 ".repeat(20);

    assertThat(write(oneStall.strip(), "400 400")).isEqualTo(RowVerdict.UNCLEAR);
    assertThat(write(regularDelays.strip(), "400 400")).isEqualTo(RowVerdict.SLOWER);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "exactly at the bound, 200, 250 250 250, 600 600 600, MET",
    "just beyond the bound, 200, 251 251 251, 600 600 600, ABOVE_LIMIT",
    "three round trips on both sides, 200, 610 620 630, 610 620 630, ABOVE_LIMIT",
    "one outlier, 200, 220 220 220 620, 600 600 600, UNCLEAR",
    "only the other build fails, 200, 600 600 600, queue_timeout, ABOVE_LIMIT",
    "failures on both sides, 200, queue_timeout, queue_timeout, FAILS",
    "CPU time on near links, 2, 100 100 100, 100 100 100, MET",
    "more than CPU time on near links, 2, 101 101 101, 100 100 100, ABOVE_LIMIT",
    "within the limit but slower, 2, 90 90 90, 40 40 40, SLOWER"
  })
  void burstIsAlsoJudgedAgainstItsEarliestConfirmation(
      String situation, double earliestMillis, String own, String other, RowVerdict verdict) {
    assertThat(verdict(new QueueJudge(Call.BURST, earliestMillis), own, other))
        .as(situation)
        .isEqualTo(verdict);
  }

  @Test
  void figureIsTheMeanWithAnIntervalFromTheSecondCallOn() {
    QueueJudge judge = new QueueJudge(Call.BURST, 200);

    assertThat(judge.figure(List.of(300.0))).isEqualTo(Estimate.of(300));
    assertThat(judge.figure(List.of(300.0, 300.0)))
        .isEqualTo(new Estimate(300, new Estimate.Interval(300, 300)));
  }

  private static RowVerdict write(String own, String other) {
    return verdict(new QueueJudge(Call.BESIDE_LOAD.get(0), 200), own, other);
  }

  /** Judges the lines that the drivers of both builds would print. */
  private static RowVerdict verdict(QueueJudge judge, String own, String other) {
    return judge.verdict(Side.parse(own), Side.parse(other));
  }
}
