package io.quorate.charts.report;

import io.quorate.charts.Interval;
import io.quorate.charts.Numbers;
import io.quorate.charts.draw.Drawing;
import io.quorate.charts.draw.Drawing.Anchor;
import io.quorate.charts.draw.Drawing.Ink;
import io.quorate.charts.summary.Cost;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * Draws one {@link Cost}. Above, each quorum has a column that is divided into the delay and the
 * rest. Below, each step between two columns has one bar for the measurement and one for theory.
 */
final class CostPanel {
  static final int WIDTH = 360;
  static final double DOT_RADIUS = 3.5;

  private static final int FONT = 12;
  private static final int MARGINS = 16;

  private static final int LEVELS_TOP = 22;
  private static final int LEVELS_BOTTOM = 222;
  private static final int STEPS_TOP = LEVELS_BOTTOM + 58;
  private static final int STEPS_BOTTOM = STEPS_TOP + 70;
  private static final int ROW = 16;

  /** The space that the names of the steps' rows need, up to the middle of the first step. */
  private static final int ROW_NAMES_WIDTH = 72;

  /** The widths of a column and of a step's bar, as shares of the distance between quorums. */
  private static final double COLUMN_SHARE = 0.7;

  private static final double BAR_SHARE = 0.3;
  private static final double MAX_DISTANCE = 110;

  /** With more quorums, the numbers would overlap, so only some quorums have them. */
  private static final int MAX_LABELS = 8;

  /** Maps microseconds to a vertical position. */
  private record Scale(double lowUs, double highUs, int top, int bottom) {
    /** The smallest scale that holds zero and all amounts. */
    static Scale of(List<Cost.Amount> amounts, int top, int bottom) {
      double low = amounts.stream().flatMapToDouble(Scale::extents).reduce(0, Math::min);
      double high = amounts.stream().flatMapToDouble(Scale::extents).reduce(0, Math::max);
      return new Scale(low, high > low ? high : low + 1, top, bottom);
    }

    static DoubleStream extents(Cost.Amount amount) {
      Interval interval = amount.interval();
      Double theoryUs = amount.theoryUs();
      return DoubleStream.of(
          amount.measuredUs(),
          theoryUs == null ? 0 : theoryUs,
          interval == null ? 0 : interval.low(),
          interval == null ? 0 : interval.high());
    }

    double y(double us) {
      return bottom - (bottom - top) * (us - lowUs) / (highUs - lowUs);
    }
  }

  private final Cost cost;
  private final Scale levels;
  private final Scale steps;
  private final Drawing drawing;

  private CostPanel(Cost cost, List<Cost> all) {
    this.cost = cost;
    levels =
        Scale.of(
            all.stream().flatMap(each -> each.levels().stream()).toList(),
            LEVELS_TOP,
            LEVELS_BOTTOM);
    steps =
        Scale.of(
            all.stream().flatMap(each -> each.steps().stream()).toList(), STEPS_TOP, STEPS_BOTTOM);
    drawing =
        new Drawing(
            WIDTH, cost.steps().isEmpty() ? LEVELS_BOTTOM + ROW + 6 : STEPS_BOTTOM + 3 * ROW + 6);
  }

  /**
   * @param all the costs that share their scales with this one, itself included
   */
  static Drawing of(Cost cost, List<Cost> all) {
    return new CostPanel(cost, all).draw();
  }

  private Drawing draw() {
    for (int at = 0; at < cost.levels().size(); at++) {
      column(at);
    }
    zeroLine(levels);
    if (cost.steps().isEmpty()) {
      return drawing;
    }
    double legendY = STEPS_TOP - 14;
    drawing.add(new Drawing.Text(0, legendY, "Step, ms", 14, Anchor.START, Ink.TEXT));
    swatch(drawing, 76, legendY, Ink.MEASURED_AREA, "measured");
    swatch(drawing, 162, legendY, Ink.THEORY_AREA, "theory");
    for (int at = 0; at < cost.steps().size(); at++) {
      step(at);
    }
    zeroLine(steps);
    if (x(0.5) >= ROW_NAMES_WIDTH) {
      drawing.add(
          new Drawing.Text(
              0, STEPS_BOTTOM + 2 * ROW, "measured", FONT - 1, Anchor.START, Ink.MEASURED));
      drawing.add(
          new Drawing.Text(
              0, STEPS_BOTTOM + 3 * ROW, "theory", FONT - 1, Anchor.START, Ink.THEORY));
    }
    return drawing;
  }

  /** An entry of a legend, on the baseline {@code y}. */
  static void swatch(Drawing drawing, double x, double y, Ink ink, String label) {
    drawing.add(new Drawing.Box(x, y - 10, 11, 11, ink));
    drawing.add(new Drawing.Text(x + 15, y, label, FONT, Anchor.START, Ink.TEXT));
  }

  private void column(int at) {
    Cost.Amount level = cost.levels().get(at);
    double x = x(at);
    double width = COLUMN_SHARE * distance();
    double measuredUs = level.measuredUs();
    Double theoryUs = level.theoryUs();
    if (theoryUs != null) {
      bar(levels, x, width, theoryUs, Math.max(theoryUs, measuredUs), Ink.REST_AREA);
      bar(levels, x, width, 0, theoryUs, Ink.THEORY_AREA);
    }
    whisker(levels, x, level.interval());
    drawing.add(new Drawing.Dot(x, levels.y(measuredUs), DOT_RADIUS, Ink.MEASURED));
    if (!isLabelled(at)) {
      return;
    }
    double highestUs = Scale.extents(level).max().orElseThrow();
    label(x, levels.y(highestUs) - 7, Numbers.briefMs(measuredUs), Ink.MEASURED);
    label(x, LEVELS_BOTTOM + ROW, "w=" + cost.quorums().get(at), Ink.TEXT);
    if (theoryUs != null) {
      Interval interval = level.interval();
      double freeUpToUs = interval == null ? measuredUs : interval.low();
      labelPart(x, 0, Math.min(theoryUs, freeUpToUs), Numbers.briefMs(theoryUs));
      labelPart(x, theoryUs, freeUpToUs, difference(theoryUs, measuredUs).toPlainString());
    }
  }

  /** Writes the size of a column's part into a range of the column, if the range is high enough. */
  private void labelPart(double x, double fromUs, double toUs, String size) {
    if (levels.y(fromUs) - levels.y(toUs) >= FONT + DOT_RADIUS) {
      label(x, levels.y((fromUs + toUs) / 2) + 4, size, Ink.TEXT);
    }
  }

  private void step(int at) {
    Cost.Amount step = cost.steps().get(at);
    double x = x(at + 0.5);
    double width = BAR_SHARE * distance();
    Double theoryUs = step.theoryUs();
    bar(steps, x - width / 2, width, 0, step.measuredUs(), Ink.MEASURED_AREA);
    whisker(steps, x - width / 2, step.interval());
    if (theoryUs != null) {
      bar(steps, x + width / 2, width, 0, theoryUs, Ink.THEORY_AREA);
    }
    if (!isLabelled(at)) {
      return;
    }
    String quorums = cost.quorums().get(at) + " → " + cost.quorums().get(at + 1);
    label(x, STEPS_BOTTOM + ROW, quorums, Ink.TEXT);
    Cost.Amount from = cost.levels().get(at);
    Cost.Amount to = cost.levels().get(at + 1);
    label(x, STEPS_BOTTOM + 2 * ROW, signed(from.measuredUs(), to.measuredUs()), Ink.MEASURED);
    Double fromUs = from.theoryUs();
    Double toUs = to.theoryUs();
    if (fromUs != null && toUs != null) {
      label(x, STEPS_BOTTOM + 3 * ROW, signed(fromUs, toUs), Ink.THEORY);
    }
  }

  private static String signed(double fromUs, double toUs) {
    BigDecimal ms = difference(fromUs, toUs);
    return (ms.signum() < 0 ? "−" : "+") + ms.abs().toPlainString();
  }

  /** Subtracts the rounded milliseconds, so that the numbers in the picture add up. */
  private static BigDecimal difference(double fromUs, double toUs) {
    BigDecimal from = new BigDecimal(Numbers.briefMs(fromUs));
    BigDecimal to = new BigDecimal(Numbers.briefMs(toUs));
    return to.subtract(from).setScale(Math.min(from.scale(), to.scale()), RoundingMode.HALF_UP);
  }

  private void bar(Scale scale, double x, double width, double fromUs, double toUs, Ink ink) {
    double top = scale.y(Math.max(fromUs, toUs));
    double height = scale.y(Math.min(fromUs, toUs)) - top;
    drawing.add(new Drawing.Box(x - width / 2, top, width, height, ink));
  }

  private void whisker(Scale scale, double x, @Nullable Interval interval) {
    if (interval == null) {
      return;
    }
    bar(scale, x, 1.2, interval.low(), interval.high(), Ink.MEASURED);
    for (double us : List.of(interval.low(), interval.high())) {
      drawing.add(new Drawing.Box(x - 4, scale.y(us) - 0.6, 8, 1.2, Ink.MEASURED));
    }
  }

  private void zeroLine(Scale scale) {
    drawing.add(new Drawing.Box(0, scale.y(0), WIDTH, 1, Ink.FAINT));
  }

  private void label(double x, double y, String text, Ink ink) {
    drawing.add(new Drawing.Text(x, y, text, FONT, Anchor.MIDDLE, ink));
  }

  private boolean isLabelled(int at) {
    int stride = (cost.levels().size() + MAX_LABELS - 1) / MAX_LABELS;
    return at % stride == 0;
  }

  private double distance() {
    return Math.min(MAX_DISTANCE, (WIDTH - MARGINS) / (double) cost.levels().size());
  }

  /** The middle of the column with this index. */
  private double x(double at) {
    return WIDTH / 2.0 + distance() * (at - (cost.levels().size() - 1) / 2.0);
  }
}
