package io.quorate.loadgen.sweep;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Whether throughput has become steady: the rates of three windows in a row are less than 5 %
 * apart. Random arrivals are never that even. For them, throughput is also steady if chance alone
 * explains the difference between the rates.
 */
final class SteadyState {
  private static final int WINDOWS = 3;
  private static final double MAX_SPREAD = 0.05;

  /** The three windows may differ by this many standard deviations of a Poisson count. */
  private static final double DEVIATIONS = 4;

  private final boolean randomArrivals;
  private final Deque<Double> rates = new ArrayDeque<>();
  private final Deque<Long> counts = new ArrayDeque<>();

  SteadyState(boolean randomArrivals) {
    this.randomArrivals = randomArrivals;
  }

  /** A window of {@code seconds} has ended, in which {@code count} requests succeeded. */
  void add(long count, double seconds) {
    rates.addLast(count / seconds);
    counts.addLast(count);
    if (rates.size() > WINDOWS) {
      rates.removeFirst();
      counts.removeFirst();
    }
  }

  boolean isSteady() {
    if (rates.size() < WINDOWS) {
      return false;
    }
    double min = rates.stream().mapToDouble(Double::doubleValue).min().orElseThrow();
    double max = rates.stream().mapToDouble(Double::doubleValue).max().orElseThrow();
    return min > 0 && (max - min) / max < tolerance();
  }

  private double tolerance() {
    if (!randomArrivals) {
      return MAX_SPREAD;
    }
    double meanCount = counts.stream().mapToLong(Long::longValue).average().orElseThrow();
    return Math.max(MAX_SPREAD, DEVIATIONS / Math.sqrt(meanCount));
  }
}
