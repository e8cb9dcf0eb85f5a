package io.quorate.loadgen.engine.sweep.plan;

import java.time.Duration;

/**
 * How long a sweep sends load that gives none of its figures.
 *
 * @param opening before the first load, so that all nodes compile their hot code
 * @param endsWhenSteady whether the opening ends early once its rate is steady
 * @param eachLoad before each load, on the connections that will be measured
 */
public record WarmUpPlan(Duration opening, boolean endsWhenSteady, Duration eachLoad) {
  public static final WarmUpPlan NONE = of(Duration.ZERO);

  private static final int OPENING_FACTOR = 4;

  /** The warm-up whose opening has a fixed length, in proportion to that of each load. */
  public static WarmUpPlan of(Duration eachLoad) {
    return new WarmUpPlan(eachLoad.multipliedBy(OPENING_FACTOR), false, eachLoad);
  }

  /** The same, with the length of the opening as a limit. */
  public WarmUpPlan untilSteady() {
    return new WarmUpPlan(opening, true, eachLoad);
  }

  /** How long the opening should take. */
  public double expectedOpeningSeconds() {
    return opening.toMillis() / 1e3 / (endsWhenSteady ? 2 : 1);
  }
}
