package io.quorate.loadgen.engine.sweep.statistics;

import io.quorate.charts.Interval;
import io.quorate.charts.Statistic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Compares two passes that took turns, cycle by cycle. Whatever slows the whole machine for a while
 * affects both blocks of a cycle by about the same factor, and so cancels in their ratio.
 *
 * <p>A stall hits only one block of a cycle, and a few of those would dominate a plain t-test. So
 * the intervals are those of the trimmed mean of the ratios' logarithms, by Tukey and McLaughlin's
 * method. As in {@link Confidence}, an interval is never narrower than that of a few batches of
 * consecutive cycles.
 */
public final class PairedBlocks {

  /** The share of the cycles that is trimmed at each end. */
  private static final double TRIMMED = 0.2;

  /** Fewer cycles would give uselessly wide intervals. */
  private static final int MIN_CYCLES = 4;

  private record Cycle(Block from, Block to) {}

  private final List<Cycle> cycles = new ArrayList<>();

  /**
   * Adds a round. Leaves out the cycles in which a pass has no block, or no latency.
   *
   * @param from the blocks of one pass, one for each cycle from the first on
   * @param to the same of the other pass
   */
  public void add(List<Block> from, List<Block> to) {
    for (int at = 0; at < Math.min(from.size(), to.size()); at++) {
      if (isMeasured(from.get(at)) && isMeasured(to.get(at))) {
        cycles.add(new Cycle(from.get(at), to.get(at)));
      }
    }
  }

  private static boolean isMeasured(Block block) {
    return block.count() > 0 && block.seconds() > 0 && block.quantileNanos(0) > 0;
  }

  /** Whether there are enough cycles for the intervals. */
  public boolean isComparable() {
    return cycles.size() >= MIN_CYCLES;
  }

  /** The 95 % interval of the second pass's mean or percentile, divided by the first's. */
  public Interval ofLatency(Statistic statistic) {
    return statistic == Statistic.MEAN
        ? ratio(Block::meanNanos)
        : ratio(block -> (double) block.quantileNanos(statistic.quantile()));
  }

  /** The 95 % interval of the second pass's throughput, divided by the first's. */
  public Interval ofThroughput() {
    return ratio(block -> block.count() / block.seconds());
  }

  private Interval ratio(ToDoubleFunction<Block> figure) {
    double[] logarithms =
        cycles.stream()
            .mapToDouble(
                cycle ->
                    Math.log(figure.applyAsDouble(cycle.to()) / figure.applyAsDouble(cycle.from())))
            .toArray();
    int count = logarithms.length;
    int trimmed = (int) (TRIMMED * count);
    double[] kept =
        Arrays.stream(logarithms).sorted().skip(trimmed).limit(count - 2L * trimmed).toArray();
    double[] winsorized =
        Arrays.stream(logarithms)
            .map(each -> Math.max(kept[0], Math.min(kept[kept.length - 1], each)))
            .toArray();
    double winsorizedMean = mean(winsorized);
    double[] deviations = Arrays.stream(winsorized).map(each -> each - winsorizedMean).toArray();
    int batches = Math.min(Confidence.BATCHES, count);
    double ofCycles =
        Confidence.student(kept.length - 1L) * Confidence.errorOfSum(deviations, count);
    double ofBatches =
        Confidence.student(batches - 1L) * Confidence.errorOfSum(deviations, batches);
    double margin = Math.max(ofCycles, ofBatches) / kept.length;
    return new Interval(Math.exp(mean(kept) - margin), Math.exp(mean(kept) + margin));
  }

  private static double mean(double[] values) {
    return Arrays.stream(values).average().orElseThrow();
  }
}
