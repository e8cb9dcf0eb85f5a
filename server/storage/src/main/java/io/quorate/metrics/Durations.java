package io.quorate.metrics;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A histogram of durations with fixed buckets. There is one writer at a time, so adding needs no
 * atomic read-modify-write. Any thread may read.
 */
public final class Durations {

  /** Upper bound of each bucket but the last, which holds all longer durations. */
  private static final long[] BOUNDS_NANOS = {
    50_000L,
    100_000L,
    250_000L,
    500_000L,
    1_000_000L,
    2_500_000L,
    5_000_000L,
    10_000_000L,
    25_000_000L,
    50_000_000L,
    100_000_000L,
    250_000_000L,
    500_000_000L,
    1_000_000_000L,
    2_500_000_000L,
    5_000_000_000L,
    10_000_000_000L
  };

  /** Index of the sum, after the buckets. */
  private static final int SUM = BOUNDS_NANOS.length + 1;

  private final AtomicLongArray cells = new AtomicLongArray(SUM + 1);

  /** Adds a duration; a negative one counts as 0. */
  public void add(long nanos) {
    long duration = Math.max(0, nanos);
    int bucket = 0;
    while (bucket < BOUNDS_NANOS.length && duration > BOUNDS_NANOS[bucket]) {
      bucket++;
    }
    increase(bucket, 1);
    increase(SUM, duration);
  }

  private void increase(int cell, long by) {
    cells.lazySet(cell, cells.getPlain(cell) + by);
  }

  /** All durations added so far; one that is just being added may be in the sum or not. */
  public DurationCounts counts() {
    long[] buckets = new long[SUM];
    for (int bucket = 0; bucket < SUM; bucket++) {
      buckets[bucket] = cells.get(bucket);
    }
    return new DurationCounts(BOUNDS_NANOS.clone(), buckets, cells.get(SUM));
  }
}
