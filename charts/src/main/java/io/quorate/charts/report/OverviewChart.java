package io.quorate.charts.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * One figure for each quorum, measured and predicted, with its number beside it: readable on a
 * phone and from the back row, without a script.
 */
final class OverviewChart {

  private static final int WIDTH = 360;
  private static final int HEIGHT = 215;
  private static final int TOP = 26;
  private static final int BASELINE_Y = HEIGHT - 26;

  /** Colours that {@code report.css} has, for a picture without a page. */
  private static final String STYLE =
      "svg{--paper:#fff;--ink:#222;--faint:#5b5b5b;--line:#d9d9d9;--measured:#0072b2;"
          + "--predicted:#b34700;background:var(--paper)}"
          + "@media (prefers-color-scheme:dark){svg{--paper:#181a1b;--ink:#e6e6e6;--faint:#a8a8a8;"
          + "--line:#44484b;--measured:#63b7ea;--predicted:#f0a35e}}";

  /** The CSS rules of the chart, both standalone and on the page. */
  static final String RULES =
      ".story text{font:12px 'Liberation Sans',Arimo,Arial,Helvetica,sans-serif;"
          + "text-anchor:middle;fill:var(--ink)}"
          + ".story text.quorum{fill:var(--faint)}"
          + ".story text.legend{text-anchor:start}"
          + ".story .measured{fill:var(--measured);stroke:var(--measured)}"
          + ".story .predicted{fill:var(--paper);stroke:var(--predicted);stroke-width:1.6}"
          + ".story text.measured{font-weight:bold}"
          + ".story text.predicted{fill:var(--predicted)}"
          + ".story text.measured,.story text.predicted{stroke:var(--paper);stroke-width:3px;"
          + "paint-order:stroke}"
          + ".story polyline.measured{fill:none;stroke-width:2.4}"
          + ".story polyline.predicted{fill:none;stroke-dasharray:6 4}"
          + ".story .ground{stroke:var(--line)}";

  /**
   * What is shown at one quorum.
   *
   * @param predicted null if there is no prediction
   */
  record Column(int quorum, double measured, @Nullable Double predicted) {}

  private final List<Column> columns;
  private final DoubleFunction<String> formatter;
  private final double maxValue;
  private final StringBuilder svg = new StringBuilder();

  private OverviewChart(List<Column> columns, DoubleFunction<String> formatter) {
    this.columns = columns;
    this.formatter = formatter;
    this.maxValue =
        columns.stream()
            .mapToDouble(
                column -> {
                  Double predicted = column.predicted();
                  return Math.max(column.measured(), predicted == null ? 0 : predicted);
                })
            .filter(value -> value > 0)
            .max()
            .orElse(1);
  }

  /**
   * Draws the chart as SVG.
   *
   * @param title the accessible name, for screen readers
   * @param formatter formats the value beside a mark
   * @param standalone whether the SVG is a file of its own
   */
  static String draw(
      String title, List<Column> columns, DoubleFunction<String> formatter, boolean standalone) {
    return new OverviewChart(columns, formatter).draw(title, standalone);
  }

  private String draw(String title, boolean standalone) {
    add(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"story\" role=\"img\""
            + " viewBox=\"0 0 %d %d\"%s>",
        WIDTH, HEIGHT, standalone ? " width=\"" + 2 * WIDTH + "\"" : "");
    svg.append(new Html().element("title", title));
    if (standalone) {
      svg.append("<style>").append(STYLE).append(RULES).append("</style>");
    }
    boolean predicted = columns.stream().anyMatch(column -> column.predicted() != null);
    add("<text class=\"legend measured\" x=\"4\" y=\"13\">● measured</text>");
    if (predicted) {
      add("<text class=\"legend predicted\" x=\"92\" y=\"13\">◇ predicted</text>");
    }
    add(
        "<line class=\"ground\" x1=\"0\" x2=\"%d\" y1=\"%d\" y2=\"%d\"/>",
        WIDTH, BASELINE_Y, BASELINE_Y);
    lines();
    for (int at = 0; at < columns.size(); at++) {
      column(columns.get(at), x(at));
    }
    return svg.append("</svg>").toString();
  }

  private void lines() {
    List<String> measured = new ArrayList<>();
    List<String> predicted = new ArrayList<>();
    for (int at = 0; at < columns.size(); at++) {
      measured.add(point(x(at), columns.get(at).measured()));
      Double expected = columns.get(at).predicted();
      if (expected != null) {
        predicted.add(point(x(at), expected));
      }
    }
    add("<polyline class=\"predicted\" points=\"%s\"/>", String.join(" ", predicted));
    add("<polyline class=\"measured\" points=\"%s\"/>", String.join(" ", measured));
  }

  private String point(double x, double value) {
    return String.format(Locale.ROOT, "%.1f,%.1f", x, y(value));
  }

  private void column(Column column, double x) {
    double measuredY = y(column.measured());
    add("<text class=\"quorum\" x=\"%.1f\" y=\"%d\">w=%d</text>", x, HEIGHT - 8, column.quorum());
    Double predicted = column.predicted();
    boolean above = true;
    if (predicted != null) {
      double predictedY = y(predicted);
      above = measuredY <= predictedY;
      add(
          "<path class=\"predicted\" d=\"M%.1f %.1fl5 5l-5 5l-5 -5z\"><title>%s</title></path>",
          x, predictedY - 5, formatter.apply(predicted) + " predicted");
      double labelY = above ? predictedY + 18 : predictedY - 10;
      if (labelY < BASELINE_Y - 2) {
        add(
            "<text class=\"predicted\" x=\"%.1f\" y=\"%.1f\">%s</text>",
            x, labelY, formatter.apply(predicted));
      }
    }
    add(
        "<circle class=\"measured\" cx=\"%.1f\" cy=\"%.1f\" r=\"4\"><title>%s</title></circle>",
        x, measuredY, formatter.apply(column.measured()) + " measured");
    add(
        "<text class=\"measured\" x=\"%.1f\" y=\"%.1f\">%s</text>",
        x, above ? measuredY - 9 : measuredY + 17, formatter.apply(column.measured()));
  }

  private double x(int at) {
    return WIDTH * (at + 0.5) / columns.size();
  }

  private double y(double value) {
    return BASELINE_Y - (BASELINE_Y - TOP - 14) * value / maxValue;
  }

  private void add(String format, Object... values) {
    svg.append(String.format(Locale.ROOT, format, values));
  }
}
