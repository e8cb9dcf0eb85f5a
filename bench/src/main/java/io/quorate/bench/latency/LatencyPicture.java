package io.quorate.bench.latency;

import io.quorate.bench.latency.LatencyReport.Point;
import io.quorate.bench.results.TableText;
import io.quorate.bench.tools.Samples;
import io.quorate.charts.draw.Curve;
import io.quorate.charts.draw.CurvePanel;
import io.quorate.charts.draw.Picture;
import io.quorate.charts.draw.Style;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.IntFunction;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.NumberTickUnit;
import org.jfree.chart.plot.CombinedDomainXYPlot;
import org.jfree.chart.plot.XYPlot;

/**
 * Latency against the offered rate, with a panel for each figure. Both axes are logarithmic: x is
 * the index of the rate, and y the decimal logarithm of the milliseconds.
 */
public final class LatencyPicture {
  private static final List<Figure> PANELS =
      List.of(Figure.READ_P50, Figure.READ_P99, Figure.WRITE_P50, Figure.WRITE_P99);
  private static final int HEIGHT = 960;
  private static final int PANEL_GAP = 16;
  private static final double SIDE = 0.4;

  /** Separates the marks of systems that fail at the same rate. */
  private static final double MARK_GAP = 0.14;

  private LatencyPicture() {}

  /**
   * Draws all systems of a run.
   *
   * @param report with at least one turn
   */
  public static Picture of(LatencyReport report) {
    Style.prepare();
    List<Point> points = report.points();
    List<Subject> subjects = points.stream().map(Point::subject).distinct().toList();
    DoubleSummaryStatistics extent =
        points.stream()
            .filter(Point::sustained)
            .flatMap(
                point -> PANELS.stream().flatMap(each -> point.samples(each).values().stream()))
            .filter(Double::isFinite)
            .mapToDouble(Math::log10)
            .summaryStatistics();
    int bottom = (int) Math.floor(Math.min(-1, extent.getMin()));
    int top = (int) Math.ceil(Math.max(0, extent.getMax()) + SIDE);
    CombinedDomainXYPlot panels =
        new CombinedDomainXYPlot(
            axis(
                "offered rate (requests a second)",
                -SIDE,
                Latency.RATES.size() - 1 + SIDE,
                at -> TableText.number(Math.scalb((double) Latency.RATES.get(0), at))));
    panels.setGap(PANEL_GAP);
    for (Figure figure : PANELS) {
      List<Curve> curves = new ArrayList<>();
      for (Subject subject : subjects) {
        curves.add(curve(subject, dots(points, subject, figure, top)));
      }
      NumberAxis latency =
          axis(
              figure.title() + " (ms)",
              bottom,
              top + SIDE,
              at ->
                  at == top
                      ? LatencyReport.NOT_SUSTAINED
                      : BigDecimal.ONE.scaleByPowerOfTen(at).toPlainString());
      XYPlot panel = CurvePanel.of(curves, null, latency, null);
      panel.setRangeZeroBaselineVisible(false);
      panels.add(panel);
    }
    return new Picture(
        "latency",
        "Latency against the offered rate",
        "open loop, half reads, " + TableText.number((double) report.keys()) + " keys",
        List.of(
            "Time from the intended send to the response, for three servers with fsync. Bare Netty"
                + " is one server that stores nothing. Points are the medians of the rounds, and"
                + " bars the range of those that sustained the rate. A hollow mark at the top is"
                + " the first rate that a system did not sustain. Both axes are logarithmic."),
        panels,
        CurvePanel.legend(subjects.stream().map(subject -> curve(subject, List.of())).toList()),
        HEIGHT);
  }

  private static Curve curve(Subject subject, List<Curve.Dot> dots) {
    return Curve.solid(subject.title(), subject.index(), dots);
  }

  /** The first rate that is not sustained ends the line, and gets a mark at {@code top}. */
  static List<Curve.Dot> dots(List<Point> points, Subject subject, Figure figure, int top) {
    List<Curve.Dot> dots = new ArrayList<>();
    for (Point point : points.stream().filter(each -> each.subject() == subject).toList()) {
      int x = Latency.RATES.indexOf(point.rate());
      if (!point.sustained()) {
        double shift = MARK_GAP * (subject.index() - (Subject.values().length - 1) / 2.0);
        dots.add(Curve.Dot.of(x, Double.NaN));
        dots.add(new Curve.Dot(x + shift, top, null, true));
        break;
      }
      Samples finite =
          new Samples(point.samples(figure).values().stream().filter(Double::isFinite).toList());
      Curve.Spread range =
          new Curve.Spread(
              Math.log10(finite.min()), Math.log10(finite.max()), Curve.Spread.Kind.ROUNDS);
      dots.add(new Curve.Dot(x, Math.log10(point.median(figure)), range, false));
    }
    return dots;
  }

  /** An axis with a tick at each integer. */
  private static NumberAxis axis(String label, double from, double to, IntFunction<String> ticks) {
    NumberAxis axis = Style.axis(label);
    axis.setRange(from, to);
    axis.setTickUnit(
        new NumberTickUnit(1) {
          private static final long serialVersionUID = 1;

          @Override
          public String valueToString(double value) {
            return ticks.apply((int) Math.round(value));
          }
        });
    return axis;
  }
}
