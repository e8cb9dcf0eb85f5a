package io.quorate.bench.features;

import io.quorate.bench.results.TableText;
import io.quorate.charts.json.Json;
import io.quorate.command.table.Table;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The rows of the features, as a table and as JSON. */
public final class FeatureReport {
  private static final String SCHEMA = "quorate-features-1";
  private static final String NONE = "-";

  private final List<FeatureRow> rows;
  private final List<String> skipped;

  /**
   * @param skipped why interfaces or variants are missing
   */
  FeatureReport(List<FeatureRow> rows, List<String> skipped) {
    this.rows =
        rows.stream()
            .sorted(
                Comparator.<FeatureRow, Feature>comparing(row -> row.feature)
                    .thenComparing(row -> row.via)
                    .thenComparing(row -> row.variant))
            .toList();
    this.skipped = List.copyOf(skipped);
  }

  public boolean anyFailed() {
    return rows.stream().anyMatch(row -> row.failure() != null);
  }

  public String markdown() {
    Table<FeatureRow> table =
        new Table<>(rows)
            .column("feature", row -> Selection.id(row.feature))
            .column("sizes", row -> row.feature.scale.title)
            .column("interface", row -> Selection.id(row.via))
            .column("variant", row -> Selection.id(row.variant))
            .column("small, ms", row -> number(row, FeatureRow::smallMillis))
            .column("large, ms", row -> number(row, FeatureRow::largeMillis))
            .column("large ÷ small", row -> number(row, FeatureRow::growth))
            .column("large ÷ http", this::ratioToHttp)
            .column("verdict", FeatureReport::verdict);
    StringBuilder text = new StringBuilder(TableText.markdown(table)).append('\n');
    skipped.forEach(reason -> text.append("Skipped: ").append(reason).append("\n\n"));
    return text
        + "Rows: "
        + rows.size()
        + "; superlinear: "
        + rows.stream().filter(FeatureRow::growsFasterThanInput).count()
        + "; failed: "
        + rows.stream().filter(row -> row.failure() != null).count()
        + "\n";
  }

  private static String number(FeatureRow row, ToDoubleFunction<FeatureRow> figure) {
    return row.failure() == null ? TableText.number(figure.applyAsDouble(row)) : NONE;
  }

  private String ratioToHttp(FeatureRow row) {
    return rows.stream()
        .filter(http -> http.via == Interface.HTTP && row.via != Interface.HTTP)
        .filter(http -> http.feature == row.feature && http.variant == row.variant)
        .filter(http -> http.failure() == null)
        .map(http -> number(row, own -> own.largeMillis() / http.largeMillis()))
        .findFirst()
        .orElse(NONE);
  }

  private static String verdict(FeatureRow row) {
    if (row.failure() != null) {
      return "failed: " + row.failure();
    }
    return row.growsFasterThanInput() ? "superlinear" : "ok";
  }

  public String json() {
    record Line(
        String feature,
        String via,
        String variant,
        Size small,
        Size large,
        @Nullable Double smallMillis,
        @Nullable Double largeMillis,
        String verdict) {}
    record Report(String schema, List<String> skipped, List<Line> rows) {}
    List<Line> lines =
        rows.stream()
            .map(
                row ->
                    new Line(
                        Selection.id(row.feature),
                        Selection.id(row.via),
                        Selection.id(row.variant),
                        row.feature.scale.small,
                        row.feature.scale.large,
                        row.failure() == null ? row.smallMillis() : null,
                        row.failure() == null ? row.largeMillis() : null,
                        verdict(row)))
            .toList();
    return Json.pretty(new Report(SCHEMA, skipped, lines));
  }
}
