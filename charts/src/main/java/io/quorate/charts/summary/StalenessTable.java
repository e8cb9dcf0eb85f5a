package io.quorate.charts.summary;

import io.quorate.charts.Numbers;
import io.quorate.charts.Staleness;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.model.StalenessPrediction;
import io.quorate.command.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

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
    Function<Staleness, StalenessPrediction> predicted =
        row -> StalenessPrediction.of(sweep.settings(), row.quorum());
    Table<Staleness> table =
        new Table<>(sweep.staleness())
            .column("w", 2, row -> String.valueOf(row.quorum()))
            .column("stale at once", 15, row -> Numbers.percent(row.staleShare()))
            .column("pred", 8, row -> Numbers.percent(predicted.apply(row).staleShare()));
    for (Statistic statistic : SHOWN) {
      table
          .column(statistic.label(), 10, row -> Numbers.ms(row.timeToVisible().of(statistic).us()))
          .column("pred", 8, row -> Numbers.ms(predicted.apply(row).at(statistic)));
    }
    lines.addAll(table.text(1));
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
