package io.quorate.loadgen.engine.sweep.statistics;

import io.quorate.loadgen.engine.load.Recording;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/** The latencies of one block of a pass, in a form that takes little memory. Immutable. */
public final class Block {

  /** The distinct latencies in nanoseconds, ascending. */
  private final long[] values;

  /** For each of {@link #values}, how many latencies are at most that. */
  private final long[] counts;

  private final double meanNanos;
  private final double seconds;

  /**
   * @param seconds how long the block took
   */
  public Block(Histogram nanos, double seconds) {
    LongStream.Builder distinct = LongStream.builder();
    LongStream.Builder cumulative = LongStream.builder();
    for (HistogramIterationValue step : nanos.recordedValues()) {
      distinct.add(step.getValueIteratedTo());
      cumulative.add(step.getTotalCountToThisValue());
    }
    this.values = distinct.build().toArray();
    this.counts = cumulative.build().toArray();
    this.meanNanos = nanos.getMean();
    this.seconds = seconds;
  }

  /** The latencies of all these blocks, nanoseconds. */
  public static Histogram merge(List<Block> blocks) {
    Histogram all = new Histogram(Recording.SIGNIFICANT_DIGITS);
    for (Block block : blocks) {
      for (int at = 0; at < block.values.length; at++) {
        all.recordValueWithCount(
            block.values[at], block.counts[at] - (at == 0 ? 0 : block.counts[at - 1]));
      }
    }
    return all;
  }

  public long count() {
    return counts.length == 0 ? 0 : counts[counts.length - 1];
  }

  long countAtMost(long nanos) {
    int found = Arrays.binarySearch(values, nanos);
    int last = found >= 0 ? found : -found - 2;
    return last < 0 ? 0 : counts[last];
  }

  /** The latency that this share of the block's requests does not exceed. Needs a request. */
  long quantileNanos(double share) {
    int found = Arrays.binarySearch(counts, (long) Math.ceil(share * count()));
    return values[found >= 0 ? found : -found - 1];
  }

  double meanNanos() {
    return meanNanos;
  }

  double sumNanos() {
    return meanNanos * count();
  }

  public double seconds() {
    return seconds;
  }
}
