package io.quorate.charts.summary;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.model.Residual;
import io.quorate.charts.model.Residuals;
import io.quorate.command.table.Cell;
import io.quorate.command.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Measured and predicted latencies side by side, for a terminal: milliseconds, in 100 columns. */
public final class ResidualTable {

  private static final List<Statistic> SHOWN =
      List.of(Statistic.MEAN, Statistic.P50, Statistic.P99);

  private ResidualTable() {}

  /**
   * One line for each load and quorum that has a prediction, after a header; empty if no result has
   * one.
   */
  public static List<String> lines(Sweep sweep) {
    List<Residuals> rows = Residuals.of(sweep);
    if (rows.isEmpty()) {
      return List.of();
    }
    Table<Residuals> table =
        new Table<>(rows)
            .column("load", -8, row -> EnumNames.of(row.result().load()))
            .column("w", 2, row -> String.valueOf(row.result().quorum()));
    for (Statistic statistic : SHOWN) {
      Function<Residuals, Residual> at = row -> row.at(statistic).orElseThrow();
      table
          .column("pred " + statistic.label(), 10, at.andThen(one -> Numbers.ms(one.predicted())))
          .cells("residual", 8, at.andThen(one -> cell(one, one.raw())))
          .cells("beyond", 8, at.andThen(one -> cell(one, one.beyondBaseline())));
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "residual, ms: measured minus predicted; beyond: also minus the baseline without delay");
    lines.addAll(table.text(1));
    return lines;
  }

  private static Cell cell(Residual residual, @Nullable Double us) {
    return us == null ? Cell.of("-") : Cell.of(Numbers.ms(us)).unreliableIf(residual.unreliable());
  }
}
