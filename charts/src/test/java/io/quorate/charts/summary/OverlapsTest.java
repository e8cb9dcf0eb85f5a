package io.quorate.charts.summary;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Interval;
import io.quorate.charts.QuorumRatios;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.Sweeps;
import io.quorate.charts.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

  /** Wide intervals of each quorum, and this ratio between any two. */
  private static Sweep paired(Interval ratio) {
    return paired(ratio, ratio);
  }

  private static Sweep paired(Interval ofNeighbours, Interval ofOthers) {
    List<QuorumRatios> ratios = new ArrayList<>();
    for (int to = 2; to <= Sweeps.FOLLOWERS; to++) {
      for (int from = 1; from < to; from++) {
        Interval ratio = to == from + 1 ? ofNeighbours : ofOthers;
        ratios.add(
            new QuorumRatios(Sweep.Load.LIGHT, from, to, ratio, ratio, ratio, ratio, null, null));
      }
    }
    return Sweeps.with(Sweeps.withIntervals(LINKS, 0.9), Map.of("ratios", ratios));
  }

  @Test
  void quorumsThatTookTurnsAreJudgedByTheirRatios() {
    Sweep sweep = paired(new Interval(1.05, 1.3));
    assertThat(Overlaps.sentence(sweep, Statistic.P50)).isEmpty();
    assertThat(Overlaps.risingMedians(sweep))
        .contains("The medians differ by more than noise: w=1 < w=2 < w=3 < w=4 < w=5.");
    assertThat(Overlaps.risingMedians(paired(new Interval(0.99, 1.3)))).isEmpty();
  }

  @Test
  void ratioThatContradictsTheFiguresShowsNoDifference() {
    assertThat(Overlaps.sentence(paired(new Interval(0.8, 0.9)), Statistic.P50))
        .contains("This run cannot tell any two neighbouring quorums apart");
  }

  @Test
  void distantQuorumsAreToldApartWhereNeighboursAreNot() {
    assertThat(Overlaps.risingMedians(paired(new Interval(0.99, 1.3), new Interval(1.1, 2))))
        .contains("The medians differ by more than noise: w=1 < w=3 < w=5.");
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
