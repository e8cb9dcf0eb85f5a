package io.quorate.bench;

import io.quorate.bench.results.Result;
import io.quorate.bench.results.TableText;
import io.quorate.command.table.Table;
import java.util.Locale;
import java.util.stream.Collectors;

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
            "Medians of %s, in turns of %d s, where two are compared; other rows describe their"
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
    return text + table.markdown();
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
