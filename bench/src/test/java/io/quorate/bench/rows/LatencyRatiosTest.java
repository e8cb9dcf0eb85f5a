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

    Result result = ratios.highest(Row.RTT_PUT_200);

    assertThat(result.figure()).isEqualTo(Samples.of(1.25, 1.25, 1.25));
    assertThat(result.verdict()).isEqualTo(Verdict.NOT_MET);
    assertThat(result.measured()).isEqualTo("few: 100 / 200 ms; many: 250 / 200 ms");
  }
}
