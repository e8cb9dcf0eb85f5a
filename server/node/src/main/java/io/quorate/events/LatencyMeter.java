package io.quorate.events;

import io.quorate.metrics.DurationCounts;
import java.util.Arrays;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.function.LongBinaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Turns cumulative histograms into the latency of each interval. Owned by the core's loop. */
final class LatencyMeter {

  private final Supplier<Collection<DurationCounts>> histograms;

  /** The sum of the histograms at the previous call; null while there were none. */
  private @Nullable DurationCounts previous;

  LatencyMeter(Supplier<Collection<DurationCounts>> histograms) {
    this.histograms = histograms;
  }

  /** The latency since the previous call; null if no duration was added. */
  WriteSecond.@Nullable Latency take() {
    DurationCounts total =
        histograms.get().stream()
            .reduce((one, other) -> combine(one, other, Long::sum))
            .orElse(null);
    if (total == null) {
      return null;
    }
    DurationCounts added =
        previous == null ? total : combine(total, previous, (now, before) -> now - before);
    previous = total;
    long count = added.count();
    if (count == 0) {
      return null;
    }
    return new WriteSecond.Latency(
        TimeUnit.NANOSECONDS.toMicros(added.sumNanos() / count),
        TimeUnit.NANOSECONDS.toMicros(p99Nanos(added)));
  }

  private static DurationCounts combine(
      DurationCounts left, DurationCounts right, LongBinaryOperator operator) {
    long[] buckets = new long[left.buckets().length];
    Arrays.setAll(buckets, i -> operator.applyAsLong(left.buckets()[i], right.buckets()[i]));
    return new DurationCounts(
        left.boundsNanos(), buckets, operator.applyAsLong(left.sumNanos(), right.sumNanos()));
  }

  /** As in Prometheus, a percentile beyond the last bound is reported as that bound. */
  private static long p99Nanos(DurationCounts counts) {
    long rank = counts.count() - counts.count() / 100;
    int bucket = 0;
    long seen = counts.buckets()[0];
    while (seen < rank && bucket < counts.boundsNanos().length - 1) {
      bucket++;
      seen += counts.buckets()[bucket];
    }
    return counts.boundsNanos()[bucket];
  }
}
