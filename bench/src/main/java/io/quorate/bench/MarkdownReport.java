package io.quorate.bench;

import io.quorate.bench.results.OperationCost;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.TableText;
import io.quorate.command.table.Table;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The table of results in {@code bench.md}, with what a reader needs to repeat it. */
final class MarkdownReport {
  private MarkdownReport() {}

  static String of(Run run) {
    StringBuilder text = new StringBuilder();
    text.append("`").append(run.command()).append("`, ").append(run.date());
    text.append(", commit ").append(run.commit()).append("\n\n");
    text.append(run.machine().described()).append("; leader, followers and client share it.\n");
    text.append(tools(run)).append("\n");
    text.append(
        String.format(
            Locale.ROOT,
            "Medians of %s, in turns of %d s, unless a row describes its"
                + " own samples. Minimum and maximum in brackets.%n%n",
            run.rounds() == 1 ? "one round" : run.rounds() + " rounds",
            run.turnSeconds()));
    Table<Result> table =
        new Table<>(run.results())
            .column("figure", result -> result.row().title())
            .column("measured", MarkdownReport::measured)
            .column("at least", result -> TableText.required(result.row()))
            .column("aim", result -> TableText.aim(result.row()))
            .column("verdict", result -> result.verdict().label())
            .column("behind it", Result::measured);
    return text + TableText.markdown(table) + costs(run.costs());
  }

  private static String costs(List<OperationCost> costs) {
    if (costs.isEmpty()) {
      return "";
    }
    Table<OperationCost> table =
        new Table<>(costs)
            .column("row", OperationCost::row)
            .column("system", OperationCost::system)
            .column("process", OperationCost::process)
            .column("system calls", cost -> count(cost.systemCalls()))
            .column("thread switches", cost -> count(cost.threadSwitches()))
            .column("allocated bytes", cost -> count(cost.allocatedBytes()));
    String skipped =
        costs.stream()
            .map(OperationCost::skipped)
            .filter(reason -> !reason.isEmpty())
            .distinct()
            .map(reason -> "\nSkipped: " + reason + "\n")
            .collect(Collectors.joining());
    return "\nCounts per operation:\n\n" + TableText.markdown(table) + skipped;
  }

  private static String count(@Nullable Double perOperation) {
    return perOperation == null ? "-" : TableText.number(perOperation);
  }

  private static String tools(Run run) {
    return run.tools().entrySet().stream()
            .map(tool -> tool.getKey() + " " + tool.getValue())
            .collect(Collectors.joining(", "))
        + ".\n";
  }

  private static String measured(Result result) {
    String spread = TableText.spread(result);
    return TableText.figure(result) + (spread.equals("-") ? "" : " (" + spread + ")");
  }
}
