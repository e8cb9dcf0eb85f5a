package io.quorate.bench.latency;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the client saw in one turn.
 *
 * @param shortfall why the rate was not sustained; null if it was
 * @param millis every figure if the rate was sustained, and none otherwise
 * @param collections of the client's heap while it measured
 */
record Outcome(@Nullable String shortfall, Map<Figure, Double> millis, long collections) {

  static Outcome notSustained(String shortfall) {
    return new Outcome(shortfall, Map.of(), 0);
  }

  boolean sustained() {
    return shortfall == null;
  }

  /** Infinite if the rate was not sustained, because the queue then grows without a bound. */
  double millis(Figure figure) {
    return millis.getOrDefault(figure, Double.POSITIVE_INFINITY);
  }
}
