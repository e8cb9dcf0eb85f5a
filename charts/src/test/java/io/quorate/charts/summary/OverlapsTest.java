package io.quorate.charts.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Sweeps;
import io.quorate.charts.Topology;
import org.junit.jupiter.api.Test;

final class OverlapsTest {

  private static final Topology LINKS = Topology.uniform(Sweeps.FOLLOWERS, 0.1, 1);

  @Test
  void quorumsWhoseIntervalsOverlapAreNamed() {
    assertThat(Overlaps.lines(Sweeps.withIntervals(LINKS, 0.11)))
        .contains("median: This run cannot tell w=4 from w=5.")
        .hasSize(3);
  }

  @Test
  void thatNoQuorumsDifferIsSaidOnce() {
    assertThat(Overlaps.lines(Sweeps.withIntervals(LINKS, 0.9)))
        .containsExactly(
            "This run cannot tell any two neighbouring quorums apart by: median, p99, throughput.");
  }

  @Test
  void nothingIsSaidAboutSeparateIntervalsOrWithoutAny() {
    assertThat(Overlaps.lines(Sweeps.withIntervals(LINKS, 0.001))).isEmpty();
    assertThat(Overlaps.lines(Sweeps.complete())).isEmpty();
  }

  /** The throughputs at w=4 and w=5 are 14.5 % apart, so their intervals overlap in both sweeps. */
  @Test
  void throughputsAreToldApartByTheMarginOfTheirDifference() {
    assertThat(Overlaps.lines(Sweeps.withIntervals(Sweeps.twoContinents(), 0.09)))
        .noneMatch(line -> line.startsWith("throughput"));
    assertThat(Overlaps.lines(Sweeps.withIntervals(Sweeps.twoContinents(), 0.11)))
        .contains("throughput: This run cannot tell w=4 from w=5.");
  }
}
