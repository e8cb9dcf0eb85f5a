package io.quorate.charts;

import java.util.List;

/** The figures that describe a latency distribution. */
public enum Statistic {
  MEAN("mean", Double.NaN),
  P50("p50", 0.5),
  P90("p90", 0.9),
  P95("p95", 0.95),
  P99("p99", 0.99),
  P999("p99.9", 0.999),
  MAX("max", Double.NaN);

  /** Those that the files of every release have, and the tables that programs parse. */
  public static final List<Statistic> REQUIRED = List.of(MEAN, P50, P90, P99, P999, MAX);

  /** Those that are drawn against the quorum, and have a prediction and a residual. */
  public static final List<Statistic> PREDICTED = List.of(MEAN, P50, P90, P99);

  /** Explains the mark of an unreliable figure in a terminal's table. */
  public static final String FEW =
      "~ fewer than "
          + Sweep.MIN_SAMPLES_BEYOND
          + " samples lie beyond this percentile: unreliable";

  /** More than the rounding error of doubles, at the counts where it matters. */
  private static final double ROUNDING = 1e-6;

  private final String label;
  private final double quantile;

  Statistic(String label, double quantile) {
    this.label = label;
    this.quantile = quantile;
  }

  /** The display name. */
  public String label() {
    return label;
  }

  /** 0 to 1; not a number if this is no percentile. */
  public double quantile() {
    return quantile;
  }

  /**
   * Whether fewer than 10 of {@code count} samples lie beyond this percentile, so it is unreliable.
   */
  public boolean isUnreliableWith(long count) {
    return isPercentile()
        && Math.floor(count * (1 - quantile) + ROUNDING) < Sweep.MIN_SAMPLES_BEYOND;
  }

  public boolean isPercentile() {
    return !Double.isNaN(quantile);
  }
}
