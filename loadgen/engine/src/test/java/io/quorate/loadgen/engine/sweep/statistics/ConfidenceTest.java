package io.quorate.loadgen.engine.sweep.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Interval;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The intervals hold the true figure about 95 times in 100, even if the machine's speed differs
 * from block to block.
 */
final class ConfidenceTest {

  private static final int TRIALS = 200;
  private static final double CENTRE_NANOS = 1e6;

  /**
   * Normal latencies around {@link #CENTRE_NANOS}; all of a block share a part of their deviation.
   */
  private static List<Block> blocks(Random random, int count, double sharedDeviation) {
    List<Block> blocks = new ArrayList<>();
    for (int block = 0; block < count; block++) {
      double centre = CENTRE_NANOS + sharedDeviation * random.nextGaussian();
      Histogram nanos = new Histogram(3);
      for (int write = 0; write < 100; write++) {
        nanos.recordValue(Math.round(centre + 1e5 * random.nextGaussian()));
      }
      blocks.add(new Block(nanos, 100 * centre / 1e9));
    }
    return blocks;
  }

  private static long covered(
      int count,
      double sharedDeviation,
      boolean pooled,
      Function<Confidence, @Nullable Interval> figure,
      double truth) {
    Random random = new Random(36);
    long covered = 0;
    for (int trial = 0; trial < TRIALS; trial++) {
      List<Block> blocks = blocks(random, count, sharedDeviation);
      Interval interval =
          Objects.requireNonNull(
              figure.apply(new Confidence(pooled ? List.of() : blocks, Block.merge(blocks))));
      covered += interval.overlaps(new Interval(truth, truth)) ? 1 : 0;
    }
    return covered;
  }

  @Test
  @Tag("slow")
  void intervalsFromBlocksCoverTheTrueFigures() {
    assertThat(covered(10, 5e4, false, Confidence::ofMean, 1_000)).isBetween(180L, 198L);
    assertThat(covered(10, 5e4, false, confidence -> confidence.ofPercentile(50), 1_000))
        .isBetween(180L, 198L);
  }

  @ParameterizedTest
  @CsvSource({"10, 0", "150, 0.7"})
  void throughputIntervalHoldsAlsoIfNeighbouringBlocksAreCorrelated(int count, double correlation) {
    Random random = new Random(56);
    Histogram oneWrite = new Histogram(1);
    oneWrite.recordValue(1);
    int covered = 0;
    for (int trial = 0; trial < TRIALS; trial++) {
      List<Block> blocks = new ArrayList<>();
      double drift = 0;
      for (int block = 0; block < count; block++) {
        drift = correlation * drift + 0.1 * random.nextGaussian();
        blocks.add(new Block(oneWrite, 1 + drift));
      }
      Interval interval = Objects.requireNonNull(Confidence.ofThroughput(blocks));
      covered += interval.overlaps(new Interval(1, 1)) ? 1 : 0;
    }
    assertThat(covered).isBetween(180, 198);
  }

  @Test
  @Tag("slow")
  void intervalsThatIgnoreTheBlocksDoNot() {
    assertThat(covered(10, 5e4, true, Confidence::ofMean, 1_000)).isLessThan(120);
  }

  @Test
  void singleBlockIsTakenAsIndependentWrites() {
    List<Block> one = blocks(new Random(1), 1, 0);

    assertThat(covered(1, 0, false, confidence -> confidence.ofPercentile(50), 1_000))
        .isBetween(180L, 198L);
    assertThat(Confidence.ofThroughput(one)).isNull();
  }
}
