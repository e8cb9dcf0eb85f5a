package io.quorate.peer.link;

import io.quorate.cluster.Settings;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * The delay injected on one link. The delay is drawn anew for each write, uniformly between two
 * bounds, and its accuracy is measured. Owned by the leader's loop.
 */
public final class InjectedDelay {

  private static final double NANOS_PER_MICRO = 1_000.0;

  /** From the moment a mutation was due to the moment its bytes were handed to the socket. */
  private final Histogram errorNanos = new Histogram(TimeUnit.MINUTES.toNanos(1), 3);

  private final SplittableRandom random;
  private long minNanos;
  private long maxNanos;

  public InjectedDelay(SplittableRandom random, Settings.Delay bounds) {
    this.random = random;
    change(bounds);
  }

  /** Takes effect with the next draw, and restarts the measurement. */
  void change(Settings.Delay bounds) {
    minNanos = bounds.minNanos();
    maxNanos = bounds.maxNanos();
    errorNanos.reset();
  }

  /** Whether any delay is injected. */
  boolean isOn() {
    return maxNanos > 0;
  }

  long maxNanos() {
    return maxNanos;
  }

  long drawNanos() {
    return minNanos == maxNanos ? maxNanos : random.nextLong(minNanos, maxNanos + 1);
  }

  void recordSent(long dueNanos, long nowNanos) {
    long late = Math.max(0, nowNanos - dueNanos);
    errorNanos.recordValue(Math.min(late, errorNanos.getHighestTrackableValue()));
  }

  public DelayError error() {
    return new DelayError(
        errorNanos.getTotalCount(),
        errorNanos.getValueAtPercentile(50) / NANOS_PER_MICRO,
        errorNanos.getValueAtPercentile(99) / NANOS_PER_MICRO,
        errorNanos.getMaxValue() / NANOS_PER_MICRO);
  }
}
