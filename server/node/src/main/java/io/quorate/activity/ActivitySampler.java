package io.quorate.activity;

import io.quorate.memory.MemoryAccount;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Samples a node's requests from the first report until shortly after the last. A report covers the
 * current interval and the previous one, and resets nothing, so any number of viewers share the
 * same samples. Thread-safe.
 */
public final class ActivitySampler {
  public static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Sampling ends with the first interval that ends this long after the last report. */
  static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(15);

  private static final int MAX_CAPACITY = 256;

  /** Two intervals of this capacity fit into the account's reserve in a small container. */
  private static final int MIN_CAPACITY = 4;

  /** The most heap that a sampler takes. */
  public static final long MAX_BYTES = 2 * Interval.heapBytes(MAX_CAPACITY);

  private final MemoryAccount memory;

  /** Null while nobody looks. */
  private volatile @Nullable Interval current;

  private @Nullable Interval previous;
  private long requestedNanos;

  public ActivitySampler(MemoryAccount memory) {
    this.memory = memory;
  }

  /** The interval that takes samples now; null while nobody looks. */
  public @Nullable Interval current() {
    return current;
  }

  /**
   * Starts or prolongs the sampling.
   *
   * @return true if it has started, and so the caller must {@link #rotate} after each interval
   */
  public synchronized boolean keepSampling(long nowNanos) {
    requestedNanos = nowNanos;
    if (current != null) {
      return false;
    }
    current = open(nowNanos);
    return true;
  }

  /** Ends the current interval, and returns whether the sampling goes on. */
  public synchronized boolean rotate(long nowNanos) {
    release(previous);
    if (nowNanos - requestedNanos >= IDLE_NANOS) {
      release(current);
      previous = null;
      current = null;
      return false;
    }
    previous = current;
    current = open(nowNanos);
    return true;
  }

  /** A node that is short of memory gets smaller tables, because it needs the diagnosis most. */
  private Interval open(long nowNanos) {
    for (int capacity = MAX_CAPACITY; capacity > MIN_CAPACITY; capacity /= 2) {
      if (memory.reserve(Interval.heapBytes(capacity))) {
        return new Interval(capacity, nowNanos);
      }
    }
    memory.add(Interval.heapBytes(MIN_CAPACITY));
    return new Interval(MIN_CAPACITY, nowNanos);
  }

  private void release(@Nullable Interval interval) {
    if (interval != null) {
      memory.release(Interval.heapBytes(interval.capacity));
    }
  }

  /** Returns this node's activity. */
  public synchronized ActivityReport report(Viewer viewer, long nowNanos) {
    ActivityReport report = new ActivityReport();
    List<Interval> intervals = Stream.of(previous, current).filter(Objects::nonNull).toList();
    long windowNanos = intervals.isEmpty() ? 0 : nowNanos - intervals.get(0).startNanos;
    if (windowNanos > 0) {
      intervals.forEach(interval -> interval.addTo(report, viewer, windowNanos));
    }
    return report;
  }
}
