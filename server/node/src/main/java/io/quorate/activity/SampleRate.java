package io.quorate.activity;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Selects every event at first, and halves the probability after each {@link #SAMPLES_PER_STEP}
 * samples. So a light load is counted exactly, and the cost of a heavy one grows only with its
 * logarithm. Thread-safe.
 */
public final class SampleRate {
  static final int SAMPLES_PER_STEP = 2048;

  private static final int MAX_STEPS = 20;

  private final AtomicInteger samples = new AtomicInteger();

  /** Returns for how many events this one stands; 0 if it is not selected. */
  public int draw() {
    int weight = 1 << Math.min(samples.get() / SAMPLES_PER_STEP, MAX_STEPS);
    if (ThreadLocalRandom.current().nextInt(weight) != 0) {
      return 0;
    }
    samples.incrementAndGet();
    return weight;
  }

  boolean hasSkipped() {
    return samples.get() >= SAMPLES_PER_STEP;
  }
}
