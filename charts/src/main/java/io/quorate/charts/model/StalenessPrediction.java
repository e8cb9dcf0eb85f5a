package io.quorate.charts.model;

import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;

/**
 * How stale a random follower would be if only the injected delay took time. A write is
 * acknowledged when the w-th of N followers has it. The others receive it at the later of N uniform
 * draws; the gap between the w-th and the j-th order statistic is distributed as the (j - w)-th
 * order statistic.
 *
 * @param quorum w, 1 to {@code followers}
 * @param followers N
 * @param widthUs upper minus lower bound of the delay, microseconds
 */
public record StalenessPrediction(int quorum, int followers, double widthUs) {
  private static final int BISECTIONS = 60;

  /** Checks the ranges. */
  public StalenessPrediction {
    if (quorum < 1 || quorum > followers || !(widthUs >= 0)) {
      throw new IllegalArgumentException(quorum + " of " + followers + ", width " + widthUs);
    }
  }

  public static StalenessPrediction of(Sweep.Settings settings, int quorum) {
    double widthMs = settings.maxDelayMs() - settings.minDelayMs();
    return new StalenessPrediction(quorum, settings.followers(), widthMs * Numbers.US_PER_MS);
  }

  /** Chance that a follower does not have the write when it is acknowledged. */
  public double staleShare() {
    return 1 - (double) quorum / followers;
  }

  /** Mean time until a follower has the write, microseconds; 0 for those that have it. */
  public double mean() {
    double sum = 0;
    for (int later = 1; later <= followers - quorum; later++) {
      sum += distance(later).mean();
    }
    return sum / followers;
  }

  /** Chance that a follower has the write this many microseconds after the acknowledgement. */
  public double cumulative(double us) {
    if (us < 0) {
      return 0;
    }
    double sum = quorum;
    for (int later = 1; later <= followers - quorum; later++) {
      sum += distance(later).cumulative(us);
    }
    return sum / followers;
  }

  /** The microseconds after which this share of the followers, 0 to 1, have the write. */
  public double quantile(double share) {
    if (cumulative(0) >= share) {
      return 0;
    }
    double low = 0;
    double high = widthUs;
    for (int step = 0; step < BISECTIONS; step++) {
      double middle = (low + high) / 2;
      if (cumulative(middle) < share) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return high;
  }

  public double at(Statistic statistic) {
    return statistic == Statistic.MEAN ? mean() : quantile(statistic.quantile());
  }

  /** From the w-th follower to this many after it. */
  private Prediction distance(int later) {
    return new Prediction(later, followers, 0, widthUs);
  }
}
