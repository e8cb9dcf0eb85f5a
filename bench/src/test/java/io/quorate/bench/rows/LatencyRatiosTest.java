package io.quorate.bench.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.results.Result;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Verdict;
import io.quorate.bench.tools.Samples;
import org.junit.jupiter.api.Test;

final class LatencyRatiosTest {
  @Test
  void rowIsJudgedByTheMedianOfItsWorstLoad() {
    LatencyRatios ratios = new LatencyRatios();
    for (double millis : new double[] {100, 900, 100}) {
      ratios.add("few", millis, 200);
      ratios.add("many", 250, 200);
    }

    assertThat(ratios.highest(Row.RTT_PUT_200))
        .isEqualTo(
            new Result(
                Row.RTT_PUT_200,
                Samples.of(1.25, 1.25, 1.25),
                Verdict.NOT_MET,
                "few: 100.0 / 200.0 ms; many: 250.0 / 200.0 ms"));
    assertThat(ratios.largestDifference(Row.RTT_SWEEP_200).figure())
        .isEqualTo(Samples.of(50, 350, 50));
  }
}
