package io.quorate.charts.model;

import io.quorate.charts.Statistic;

/**
 * How long a write would wait for its quorum if nothing but the injected delay took time: the w-th
 * smallest of N independent draws, uniform between two bounds. Scaled to [0, 1] it is distributed
 * as Beta(w, N + 1 - w).
 *
 * @param quorum w, 1 to {@code followers}
 * @param followers N
 * @param minUs lower bound of the delay, microseconds
 * @param maxUs upper bound of the delay, microseconds
 */
public record Prediction(int quorum, int followers, double minUs, double maxUs) {
  private static final int BISECTIONS = 200;

  /** Checks the ranges. */
  public Prediction {
    if (quorum < 1 || quorum > followers || !(minUs <= maxUs)) {
      throw new IllegalArgumentException(
          quorum + " of " + followers + " in " + minUs + " to " + maxUs);
    }
  }

  /** The mean wait, in microseconds. */
  double mean() {
    return minUs + (maxUs - minUs) * quorum / (followers + 1);
  }

  /** Share of the writes, 0 to 1, that wait this many microseconds or less. */
  public double cumulative(double us) {
    if (us >= maxUs) {
      return 1;
    }
    return us <= minUs ? 0 : atLeastQuorumBelow((us - minUs) / (maxUs - minUs));
  }

  /** The microseconds that this share of the writes, 0 to 1, do not exceed. */
  public double quantile(double share) {
    if (share >= 1) {
      return maxUs;
    }
    double low = 0;
    double high = 1;
    for (int step = 0; step < BISECTIONS; step++) {
      double middle = (low + high) / 2;
      if (atLeastQuorumBelow(middle) < share) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return minUs + (maxUs - minUs) * high;
  }

  /** Microseconds at one of {@code Statistic#PREDICTED}, or at any other percentile. */
  public double at(Statistic statistic) {
    return statistic == Statistic.MEAN ? mean() : quantile(statistic.quantile());
  }

  /**
   * The cumulative Beta distribution for integer parameters, as a sum of binomial terms: the chance
   * that at least w of N draws are below {@code x}. Each term comes from the one before it by
   * logarithms, so that no factorial of a large N overflows.
   */
  private double atLeastQuorumBelow(double x) {
    if (x <= 0 || x >= 1) {
      return x <= 0 ? 0 : 1;
    }
    double logTerm = followers * Math.log1p(-x);
    double logOdds = Math.log(x) - Math.log1p(-x);
    double sum = 0;
    double rest = 0;
    for (int below = 0; below <= followers; below++) {
      if (below < quorum) {
        rest += Math.exp(logTerm);
      } else {
        sum += Math.exp(logTerm);
      }
      logTerm += Math.log((double) (followers - below) / (below + 1)) + logOdds;
    }
    return sum < rest ? sum : 1 - rest;
  }
}
