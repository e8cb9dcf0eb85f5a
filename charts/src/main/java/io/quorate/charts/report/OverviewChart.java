package io.quorate.charts.report;

import io.quorate.charts.Interval;
import io.quorate.charts.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * One figure for each quorum, measured and in theory, with its number beside it: readable on a
 * phone and from the back row, without a script.
 */
final class OverviewChart {

  private static final int WIDTH = 360;
  private static final int HEIGHT = 229;
  private static final int TOP = 26;
  private static final int BASELINE_Y = HEIGHT - 40;
  private static final int GAP = 20;

  /** Leaves space for the labels beside the outermost marks. */
  private static final int INSET = 14;

  /** From a mark to its label, which clears the bar of the confidence interval. */
  private static final int LABEL_DISTANCE = 7;

  /** The CSS rules of the chart. */
  static final String RULES =
      ".story text{font:12px 'Liberation Sans',Arimo,Arial,Helvetica,sans-serif;"
          + "text-anchor:middle;fill:var(--ink)}"
          + ".story text.quorum{fill:var(--faint)}"
          + ".story text.legend,.story text.right{text-anchor:start}"
          + ".story text.left{text-anchor:end}"
          + ".story .measured{fill:var(--measured);stroke:var(--measured)}"
          + ".story .predicted{fill:var(--paper);stroke:var(--predicted);stroke-width:1.6}"
          + ".story text.measured{font-weight:bold}"
          + ".story text.predicted{fill:var(--predicted)}"
          + ".story text.measured,.story text.predicted{stroke:var(--paper);stroke-width:3px;"
          + "paint-order:stroke}"
          + ".story polyline.measured{fill:none;stroke-width:2.4}"
          + ".story polyline.predicted{fill:none;stroke-dasharray:6 4}"
          + ".story path.interval{stroke:var(--measured);stroke-width:1.2;fill:none}"
          + ".story text.margin{fill:var(--faint);font-size:10px}"
          + ".story .ground{stroke:var(--line)}";

  /**
   * What is shown at one quorum.
   *
   * @param interval null if none was estimated
   * @param predicted null if there is no prediction
   * @param samples single measurements to draw as dots
   */
  record Column(
      int quorum,
      double measured,
      @Nullable Interval interval,
      @Nullable Double predicted,
      List<Double> samples) {}

  private final String title;
  private final List<Column> columns;
  private final DoubleFunction<String> formatter;
  private final double maxValue;
  private final StringBuilder svg = new StringBuilder();

  /**
   * @param formatter formats the value beside a mark
   * @param maxValue the upper end of the scale
   */
  OverviewChart(
      String title, List<Column> columns, DoubleFunction<String> formatter, double maxValue) {
    this.title = title;
    this.columns = columns;
    this.formatter = formatter;
    this.maxValue = maxValue;
  }

  /** The upper end of a scale that holds these columns. */
  static double top(List<Column> columns) {
    double top = 0;
    for (Column column : columns) {
      Interval interval = column.interval();
      Double predicted = column.predicted();
      top = Math.max(top, interval == null ? column.measured() : interval.high());
      top = Math.max(top, predicted == null ? 0 : predicted);
      top = column.samples().stream().reduce(top, Math::max);
    }
    return top > 0 ? top : 1;
  }

  String title() {
    return title;
  }

  List<Column> columns() {
    return columns;
  }

  /** The chart for a page that has the styles. */
  String svg() {
    return "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"story\" role=\"img\" viewBox=\"0 0 "
        + WIDTH
        + " "
        + HEIGHT
        + "\">"
        + new Html().element("title", title + " by write quorum")
        + content()
        + "</svg>";
  }

  private String content() {
    svg.setLength(0);
    boolean predicted = columns.stream().anyMatch(column -> column.predicted() != null);
    add("<text class=\"legend measured\" x=\"4\" y=\"13\">● measured</text>");
    if (predicted) {
      add("<text class=\"legend predicted\" x=\"92\" y=\"13\">◇ theory</text>");
    }
    add(
        "<line class=\"ground\" x1=\"0\" x2=\"%d\" y1=\"%d\" y2=\"%d\"/>",
        WIDTH, BASELINE_Y, BASELINE_Y);
    lines();
    for (int at = 0; at < columns.size(); at++) {
      column(columns.get(at), x(at));
    }
    return svg.toString();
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

  /** Judged by the ends of the curve, so that neighbouring labels take the same side. */
  private boolean rises() {
    return columns.get(0).measured() <= columns.get(columns.size() - 1).measured();
  }

  private void column(Column column, double x) {
    for (double sample : column.samples()) {
      add("<circle class=\"sample\" cx=\"%.1f\" cy=\"%.1f\" r=\"2\"/>", x - GAP, y(sample));
    }
    double measuredY = y(column.measured());
    add(
        "<text class=\"quorum\" x=\"%.1f\" y=\"%d\">w=%d</text>",
        x, BASELINE_Y + 18, column.quorum());
    interval(column, x);
    Double predicted = column.predicted();
    boolean above = true;
    if (predicted != null) {
      double predictedY = y(predicted);
      above = measuredY <= predictedY;
      add(
          "<path class=\"predicted\" d=\"M%.1f %.1fl5 5l-5 5l-5 -5z\"><title>%s</title></path>",
          x, predictedY - 5, formatter.apply(predicted) + " in theory");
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
    // The label takes a corner of its mark that the curve and the prediction leave free.
    boolean over = above || measuredY + 13 > BASELINE_Y;
    boolean left = over == rises();
    add(
        "<text class=\"measured %s\" x=\"%.1f\" y=\"%.1f\">%s</text>",
        left ? "left" : "right",
        left ? x - LABEL_DISTANCE : x + LABEL_DISTANCE,
        over ? measuredY - 4 : measuredY + 13,
        formatter.apply(column.measured()));
  }

  /** Draws the confidence interval and its larger margin. */
  private void interval(Column column, double x) {
    Interval interval = column.interval();
    if (interval == null) {
      return;
    }
    double low = y(interval.low());
    double high = y(interval.high());
    add(
        "<path class=\"interval\" d=\"M%.1f %.1fh8m-4 0V%.1fm-4 0h8\"><title>%s to %s</title></path>",
        x - 4, low, high, formatter.apply(interval.low()), formatter.apply(interval.high()));
    double margin =
        Math.max(interval.high() - column.measured(), column.measured() - interval.low());
    add(
        "<text class=\"margin\" x=\"%.1f\" y=\"%d\">±%s</text>",
        x, BASELINE_Y + 32, margin < 0.1 ? Numbers.fixed(margin, 3) : formatter.apply(margin));
  }

  private double x(int at) {
    return INSET + (WIDTH - 2 * INSET) * (at + 0.5) / columns.size();
  }

  private double y(double value) {
    return BASELINE_Y - (BASELINE_Y - TOP - 14) * value / maxValue;
  }

  private void add(String format, Object... values) {
    svg.append(String.format(Locale.ROOT, format, values));
  }
}
