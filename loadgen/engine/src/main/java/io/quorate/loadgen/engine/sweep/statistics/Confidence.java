package io.quorate.loadgen.engine.sweep.statistics;

import io.quorate.charts.Interval;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * 95 % confidence intervals from the blocks of a result. Latencies that follow each other are
 * correlated, so the blocks, not the requests, are taken as independent. An interval is never
 * narrower than it would be for independent requests, which is also all that a single block allows.
 *
 * <p>A machine's speed also drifts over seconds, which correlates neighbouring blocks. So an
 * interval is never narrower than that of a few long batches of consecutive blocks either.
 */
public final class Confidence {

  private static final double NANOS_PER_MICRO = 1e3;

  /** The 97.5 % quantile of Student's t with 1 to 10 degrees of freedom. */
  private static final double[] STUDENT = {
    12.71, 4.30, 3.18, 2.78, 2.57, 2.45, 2.36, 2.31, 2.26, 2.23
  };

  static final int BATCHES = 10;

  private final List<Block> blocks;
  private final Histogram all;

  /**
   * @param all the latencies of these blocks
   */
  Confidence(List<Block> blocks, Histogram all) {
    this.blocks = blocks;
    this.all = all;
  }

  /** Microseconds; null with fewer than two latencies. */
  @Nullable Interval ofMean() {
    if (all.getTotalCount() < 2) {
      return null;
    }
    double margin =
        Math.max(
            margin(blocks, Block::sumNanos, Block::count),
            independentMargin(all.getStdDeviation()));
    return around(all.getMean(), margin).times(1 / NANOS_PER_MICRO);
  }

  /**
   * Microseconds; null with fewer than two latencies. By Woodruff's method: an interval for the
   * share of the latencies up to the percentile is mapped back through their distribution.
   */
  @Nullable Interval ofPercentile(double percentile) {
    if (all.getTotalCount() < 2) {
      return null;
    }
    long nanos = all.getValueAtPercentile(percentile);
    double share = percentile / 100;
    double margin =
        Math.max(
            margin(blocks, block -> block.countAtMost(nanos), Block::count),
            independentMargin(Math.sqrt(share * (1 - share))));
    return new Interval(
        all.getValueAtPercentile(100 * Math.max(0, share - margin)) / NANOS_PER_MICRO,
        all.getValueAtPercentile(100 * Math.min(1, share + margin)) / NANOS_PER_MICRO);
  }

  /** Requests per second; null with fewer than two blocks. */
  public static @Nullable Interval ofThroughput(List<Block> blocks) {
    double seconds = sum(blocks, Block::seconds);
    return blocks.size() < 2 || seconds == 0
        ? null
        : around(sum(blocks, Block::count) / seconds, margin(blocks, Block::count, Block::seconds));
  }

  /** The margin of the ratio of two sums over the blocks; 0 with one block. */
  private static double margin(
      List<Block> blocks, ToDoubleFunction<Block> numerator, ToDoubleFunction<Block> denominator) {
    if (blocks.size() < 2) {
      return 0;
    }
    double total = sum(blocks, denominator);
    double ratio = sum(blocks, numerator) / total;
    double[] deviations =
        blocks.stream()
            .mapToDouble(
                block -> numerator.applyAsDouble(block) - ratio * denominator.applyAsDouble(block))
            .toArray();
    return Math.max(
            marginOfSum(deviations, deviations.length),
            marginOfSum(deviations, Math.min(BATCHES, deviations.length)))
        / total;
  }

  /** Takes the sums of this many runs of consecutive deviations as independent. */
  private static double marginOfSum(double[] deviations, int batches) {
    return student(batches - 1L) * errorOfSum(deviations, batches);
  }

  /** The standard error of the sum of these deviations from their mean, by batches. */
  static double errorOfSum(double[] deviations, int batches) {
    double[] sums = new double[batches];
    for (int at = 0; at < deviations.length; at++) {
      sums[(int) ((long) at * batches / deviations.length)] += deviations[at];
    }
    double squares = Arrays.stream(sums).map(sum -> sum * sum).sum();
    return Math.sqrt(squares * batches / (batches - 1));
  }

  private double independentMargin(double deviation) {
    long degrees = all.getTotalCount() - 1;
    return student(degrees) * deviation / Math.sqrt((double) degrees);
  }

  private static double sum(List<Block> blocks, ToDoubleFunction<Block> figure) {
    return blocks.stream().mapToDouble(figure).sum();
  }

  /** The 97.5 % quantile of Student's t. Beyond the table, the approximation is within 0.005. */
  public static double student(long degrees) {
    return degrees <= STUDENT.length ? STUDENT[(int) degrees - 1] : 1.96 + 2.6 / degrees;
  }

  private static Interval around(double value, double margin) {
    return new Interval(Math.max(0, value - margin), value + margin);
  }
}
