package io.quorate.charts.summary;

import io.quorate.charts.Numbers;
import io.quorate.charts.Staleness;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.model.StalenessPrediction;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Measured and predicted staleness side by side, for a terminal, in 100 columns. */
public final class StalenessTable {

  public static final List<Statistic> SHOWN = List.of(Statistic.MEAN, Statistic.P50, Statistic.P99);

  private StalenessTable() {}

  /** One line for each quorum, after a header; empty if staleness was not measured. */
  public static List<String> lines(Sweep sweep) {
    List<String> lines = new ArrayList<>();
    if (sweep.staleness().isEmpty()) {
      return lines;
    }
    lines.add(
        "staleness: reads at a random follower that miss an acknowledged write, and ms until visible");
    StringBuilder head = new StringBuilder(" w   stale at once     pred");
    SHOWN.forEach(
        statistic ->
            head.append(String.format(Locale.ROOT, "  %9s %8s", statistic.label(), "pred")));
    lines.add(head.toString());
    for (Staleness measured : sweep.staleness()) {
      StalenessPrediction predicted = StalenessPrediction.of(sweep.settings(), measured.quorum());
      StringBuilder line =
          new StringBuilder(
              String.format(
                  Locale.ROOT,
                  "%2d   %11.1f %% %6.1f %%",
                  measured.quorum(),
                  100 * measured.staleShare(),
                  100 * predicted.staleShare()));
      for (Statistic statistic : SHOWN) {
        line.append(
            String.format(
                Locale.ROOT,
                "  %9s %8s",
                Numbers.ms(measured.timeToVisible().of(statistic).us()),
                Numbers.ms(predicted.at(statistic))));
      }
      lines.add(line.toString());
    }
    caveat(sweep).ifPresent(lines::add);
    return lines;
  }

  /** Why a sweep of a real network measures less than it predicts. */
  public static Optional<String> caveat(Sweep sweep) {
    return sweep.settings().topology().hasRealDelay()
        ? Optional.of(
            "Predicted for a reader beside each follower; the sweep's reads cross the network first.")
        : Optional.empty();
  }
}
