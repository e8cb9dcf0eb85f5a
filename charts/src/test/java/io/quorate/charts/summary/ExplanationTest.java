package io.quorate.charts.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Sweep;
import io.quorate.charts.Sweeps;
import io.quorate.charts.Topology;
import org.junit.jupiter.api.Test;

class ExplanationTest {
  @Test
  void equalLinksAreExplainedByTheGapsBetweenSortedDelays() {
    assertThat(text(Sweeps.complete()))
        .contains(
            "5 random delays of 0.1 to 1 ms lie on average 0.15 ms apart",
            "0.25 ms at w=1 and 0.85 ms at w=5",
            "measured 0.33 and 1.02 ms. The rest is the machine's")
        .doesNotContain("do not explain");
  }

  @Test
  void flatOrSteepLatencyIsNotAttributedToTheDelays() {
    assertThat(text(Sweeps.slower(Sweeps.complete(), 1, 3))).contains("do not explain.");
    assertThat(text(Sweeps.slower(Sweeps.complete(), 5, 3))).contains("do not explain.");
  }

  @Test
  void unequalAndConstantDelaysHaveNoAverageGap() {
    assertThat(text(Sweeps.withIntervals(Sweeps.twoContinents(), 0.1)))
        .contains("The links differ");
    assertThat(text(Sweeps.withIntervals(Topology.uniform(5, 0, 0), 0.1)))
        .contains("no link is delayed more");
  }

  @Test
  void oneCompleteQuorumHasNoRiseToExplain() {
    assertThat(Explanation.of(Sweeps.partial())).isEmpty();
  }

  private static String text(Sweep sweep) {
    return Explanation.of(sweep).orElseThrow();
  }
}
