package io.quorate.bench.comparison;

import io.quorate.loadgen.engine.sweep.statistics.Confidence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A figure that is derived from readings.
 *
 * @param interval its 95 % confidence interval; null if that is unknown
 */
public record Estimate(double value, @Nullable Interval interval) {

  /** The bounds of an estimate. */
  public record Interval(double lower, double upper) {}

  /** A figure without an interval. */
  public static Estimate of(double value) {
    return new Estimate(value, null);
  }

  /** Half the width of the confidence interval of these independent values' mean, by Student. */
  public static double margin(List<Double> values) {
    int count = values.size();
    if (count < 2) {
      return Double.POSITIVE_INFINITY;
    }
    double mean = mean(values);
    double squares = values.stream().mapToDouble(each -> (each - mean) * (each - mean)).sum();
    return Confidence.student(count - 1L) * Math.sqrt(squares / (count - 1) / count);
  }

  /** Needs at least one value. */
  public static double mean(List<Double> values) {
    return values.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
  }
}
