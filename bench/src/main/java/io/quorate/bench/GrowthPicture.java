package io.quorate.bench;

import io.quorate.charts.draw.Curve;
import io.quorate.charts.draw.CurvePanel;
import io.quorate.charts.draw.Picture;
import io.quorate.charts.draw.Style;
import io.quorate.charts.plot.QuorumPictures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.SymbolAxis;
import org.jfree.chart.plot.CombinedDomainXYPlot;

/**
 * How throughput and p99 change while one quantity grows: two panels over one axis, on which the
 * measured points are equally far apart, whatever their values.
 */
public final class GrowthPicture {
  private static final int HEIGHT = 560;
  private static final double SIDE = 0.5;

  /**
   * The figures at one measured point.
   *
   * @param at the value of the quantity that grows
   * @param perSecond successful requests per second, not a number if not measured
   * @param p99Millis latency, milliseconds, not a number if not measured
   */
  public record Point(long at, double perSecond, double p99Millis) {}

  /** One operation; all lines of a picture have their points at the same values. */
  public record Line(String label, List<Point> points) {}

  private GrowthPicture() {}

  /**
   * Writes {@code name.svg} and {@code name.png}.
   *
   * @param quantity what grows, with its unit
   * @param caption what stays the same, and how it was measured
   * @param lines at least one
   */
  public static void write(
      Path directory, String name, String quantity, String caption, List<Line> lines)
      throws IOException {
    Style.prepare();
    List<Curve> rates = curves(lines, Point::perSecond);
    List<Curve> p99s = curves(lines, Point::p99Millis);
    CombinedDomainXYPlot panels = new CombinedDomainXYPlot(categoryAxis(quantity, lines.get(0)));
    panels.setGap(16);
    panels.add(QuorumPictures.panel(rates, null, "requests per second (1/s)", null));
    panels.add(QuorumPictures.panel(p99s, null, "p99 latency (ms)", null));
    new Picture(
            name,
            "Throughput and p99 against " + quantity,
            "closed loop",
            List.of(caption),
            panels,
            CurvePanel.legend(rates),
            HEIGHT)
        .write(directory);
  }

  private static NumberAxis categoryAxis(String quantity, Line line) {
    String[] names =
        line.points().stream()
            .map(point -> String.format(Locale.ROOT, "%,d", point.at()))
            .toArray(String[]::new);
    SymbolAxis axis = new SymbolAxis(quantity, names);
    Style.ink(axis);
    axis.setGridBandsVisible(false);
    axis.setRange(-SIDE, names.length - SIDE);
    return axis;
  }

  private static List<Curve> curves(List<Line> lines, ToDoubleFunction<Point> figure) {
    List<Curve> curves = new ArrayList<>();
    for (int at = 0; at < lines.size(); at++) {
      List<Point> points = lines.get(at).points();
      List<Curve.Dot> dots = new ArrayList<>();
      for (int index = 0; index < points.size(); index++) {
        dots.add(Curve.Dot.of(index, figure.applyAsDouble(points.get(index))));
      }
      curves.add(Curve.solid(lines.get(at).label(), at, dots));
    }
    return curves;
  }
}
