package io.quorate.metrics;

import java.util.stream.LongStream;

/**
 * A snapshot of a {@link Durations} histogram.
 *
 * @param boundsNanos upper bound of each bucket but the last
 * @param buckets how many durations fell into each, one more than there are bounds
 * @param sumNanos sum of all durations
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record DurationCounts(long[] boundsNanos, long[] buckets, long sumNanos) {

  /** The total number of durations. */
  public long count() {
    return LongStream.of(buckets).sum();
  }
}
