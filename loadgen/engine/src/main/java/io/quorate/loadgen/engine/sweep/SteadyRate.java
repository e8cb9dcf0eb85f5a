package io.quorate.loadgen.engine.sweep;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;

/** Tells when the rate of a warm-up has stopped changing. */
final class SteadyRate {

  /** In a shorter window, one garbage collection or slow fsync would decide. */
  private static final double WINDOW_SECONDS = 2;

  private static final int WINDOWS = 3;

  /** The highest rate of steady windows, divided by the lowest. */
  private static final double MAX_SPREAD = 1.15;

  /** Requests per second in the latest windows. */
  private final Deque<Double> rates = new ArrayDeque<>();

  private double windowStartSeconds;
  private long windowStartCount;

  /**
   * Call this whenever each quorum has had a turn, so that all windows have the same mix.
   *
   * @param seconds since the warm-up began
   * @param count successful requests since then
   */
  void record(double seconds, long count) {
    if (seconds - windowStartSeconds < WINDOW_SECONDS) {
      return;
    }
    if (rates.size() == WINDOWS) {
      rates.removeFirst();
    }
    rates.addLast((count - windowStartCount) / (seconds - windowStartSeconds));
    windowStartSeconds = seconds;
    windowStartCount = count;
  }

  boolean isSteady() {
    return rates.size() == WINDOWS && Collections.max(rates) < MAX_SPREAD * Collections.min(rates);
  }
}
