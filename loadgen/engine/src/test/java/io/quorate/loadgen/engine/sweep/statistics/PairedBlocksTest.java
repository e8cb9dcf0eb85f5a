package io.quorate.loadgen.engine.sweep.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Interval;
import io.quorate.charts.Statistic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two passes take turns on a simulated machine that warms up, drifts and stalls. */
final class PairedBlocksTest {
  private static final long SEED = 132;
  private static final int TRIALS = 200;

  private final Random random = new Random(SEED);

  private record Run(List<Block> from, List<Block> to) {
    PairedBlocks paired() {
      PairedBlocks paired = new PairedBlocks();
      paired.add(from, to);
      return paired;
    }
  }

  /**
   * The machine becomes three times as fast during a run. A pass stalls in one block of twenty.
   *
   * @param ratio the true latency of the second pass, divided by that of the first
   * @param ownCorrelation between consecutive blocks of one pass, which pairing does not cancel
   */
  private Run run(int cycles, double ratio, double ownCorrelation) {
    Run run = new Run(new ArrayList<>(), new ArrayList<>());
    double drift = 0;
    double[] own = new double[2];
    List<Integer> order = new ArrayList<>(List.of(0, 1));
    for (int cycle = 0; cycle < cycles; cycle++) {
      Collections.shuffle(order, random);
      for (int pass : order) {
        drift = 0.95 * drift + 0.05 * random.nextGaussian();
        own[pass] = ownCorrelation * own[pass] + 0.06 * random.nextGaussian();
        double warmUp = 1 + 2 * Math.exp(-3.0 * cycle / cycles);
        double stall = random.nextInt(20) == 0 ? 4 : 1;
        double nanos = 1e6 * warmUp * stall * Math.exp(drift + own[pass]);
        (pass == 0 ? run.from() : run.to()).add(block(pass == 0 ? nanos : ratio * nanos));
      }
    }
    return run;
  }

  private Block block(double nanos) {
    Histogram latencies = new Histogram(1_000, 1_000_000_000, 2);
    for (int write = 0; write < 20; write++) {
      latencies.recordValue(Math.round(nanos * Math.exp(0.1 * random.nextGaussian())));
    }
    return new Block(latencies, nanos / 1e9);
  }

  @ParameterizedTest
  @CsvSource({"4, 0", "5, 0", "50, 0.5"})
  void atMostOneComparisonInTenReportsAFalseDifference(int cycles, double ownCorrelation) {
    assertFewFalseDifferences(cycles, ownCorrelation);
  }

  @ParameterizedTest
  @CsvSource({"20, 0", "50, 0", "150, 0.7"})
  @Tag("soak")
  void falseDifferencesStayRareInOtherRuns(int cycles, double ownCorrelation) {
    assertFewFalseDifferences(cycles, ownCorrelation);
  }

  private void assertFewFalseDifferences(int cycles, double ownCorrelation) {
    int medians = 0;
    int tails = 0;
    int throughputs = 0;
    for (int trial = 0; trial < TRIALS; trial++) {
      PairedBlocks paired = run(cycles, 1, ownCorrelation).paired();
      medians += paired.ofLatency(Statistic.P50).contains(1) ? 0 : 1;
      tails += paired.ofLatency(Statistic.P99).contains(1) ? 0 : 1;
      throughputs += paired.ofThroughput().contains(1) ? 0 : 1;
    }
    assertThat(List.of(medians, tails, throughputs))
        .as("seed %d", SEED)
        .allMatch(count -> count <= TRIALS / 10);
  }

  @Test
  void pairingFindsATenthThatTheSharedDriftHidesFromSeparateIntervals() {
    int paired = 0;
    int covered = 0;
    int separate = 0;
    for (int trial = 0; trial < TRIALS; trial++) {
      Run run = run(50, 1.1, 0);
      Interval ratio = run.paired().ofLatency(Statistic.P50);
      paired += ratio.low() > 1 ? 1 : 0;
      covered += ratio.contains(1.1) ? 1 : 0;
      separate += median(run.from()).overlaps(median(run.to())) ? 0 : 1;
    }
    assertThat(paired).as("seed %d", SEED).isGreaterThan(TRIALS * 9 / 10);
    assertThat(covered).as("seed %d", SEED).isGreaterThan(TRIALS * 9 / 10);
    assertThat(separate).as("seed %d", SEED).isLessThan(TRIALS / 10);
  }

  private static Interval median(List<Block> blocks) {
    return Objects.requireNonNull(new Confidence(blocks, Block.merge(blocks)).ofPercentile(50));
  }

  @Test
  void cyclesWithoutALatencyOrAPartnerAreLeftOut() {
    Run run = run(5, 1, 0);
    run.from().set(0, new Block(new Histogram(1), 1));
    assertThat(run.paired().isComparable()).isTrue();
    run.to().remove(4);
    assertThat(run.paired().isComparable()).isFalse();
  }
}
