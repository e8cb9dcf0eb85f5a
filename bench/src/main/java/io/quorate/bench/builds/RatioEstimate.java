package io.quorate.bench.builds;

import io.quorate.loadgen.engine.sweep.statistics.Confidence;
import java.util.Arrays;
import java.util.List;

/**
 * The geometric mean of independent ratios, with its 95 % confidence interval. The logarithms are
 * averaged, so exchanging the two builds gives exactly the reciprocal.
 */
record RatioEstimate(double mean, double lower, double upper) {

  /** Needs at least two ratios. */
  static RatioEstimate of(List<Double> ratios) {
    double[] logarithms = ratios.stream().mapToDouble(Math::log).toArray();
    int count = logarithms.length;
    double mean = Arrays.stream(logarithms).sum() / count;
    double squares = Arrays.stream(logarithms).map(each -> (each - mean) * (each - mean)).sum();
    double margin = Confidence.student(count - 1L) * Math.sqrt(squares / (count - 1) / count);
    return new RatioEstimate(Math.exp(mean), Math.exp(mean - margin), Math.exp(mean + margin));
  }

  /** Whether the interval excludes equality. */
  boolean showsDifference() {
    return lower > 1 || upper < 1;
  }
}
