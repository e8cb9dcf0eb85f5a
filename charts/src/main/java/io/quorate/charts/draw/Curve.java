package io.quorate.charts.draw;

import io.quorate.charts.Interval;
import java.awt.Color;
import java.awt.Shape;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One line of a chart.
 *
 * @param mark the mark at each dot; null for a line without marks
 * @param dots from left to right; one without a value interrupts the line
 */
public record Curve(
    String label, Color color, Style.Line line, @Nullable Shape mark, List<Dot> dots) {

  /**
   * A point of a curve.
   *
   * @param y not a number if there is no value
   * @param spread the bar through the point, or null
   * @param few whether too few samples lie beyond it: drawn hollow
   */
  public record Dot(double x, double y, @Nullable Spread spread, boolean few) {
    public static Dot of(double x, double y) {
      return new Dot(x, y, null, false);
    }
  }

  /** The bar through a point. */
  public record Spread(double low, double high, Kind kind) {

    /** What a bar shows. */
    public enum Kind {
      CONFIDENCE,
      /** The range of the rounds' values. */
      ROUNDS,
      /** The same, but too few samples of each round lie beyond its figure: drawn dotted. */
      FEW_SAMPLES
    }

    /** The bar of a confidence interval; null without one. */
    public static @Nullable Spread of(@Nullable Interval interval) {
      return interval == null ? null : new Spread(interval.low(), interval.high(), Kind.CONFIDENCE);
    }

    boolean few() {
      return kind == Kind.FEW_SAMPLES;
    }
  }

  /** The maximum of all values and spreads that are drawn; 0 if there are none. */
  public static double highest(List<Curve> curves) {
    return extents(curves, Spread::high).reduce(0, Math::max);
  }

  /** The minimum of all values and spreads that are drawn; at most 0. */
  public static double lowest(List<Curve> curves) {
    return extents(curves, Spread::low).reduce(0, Math::min);
  }

  private static DoubleStream extents(List<Curve> curves, ToDoubleFunction<Spread> end) {
    DoubleStream values = allDots(curves).mapToDouble(Dot::y).filter(y -> !Double.isNaN(y));
    return DoubleStream.concat(values, spreads(curves).mapToDouble(end));
  }

  public static boolean anyFew(List<Curve> curves) {
    return allDots(curves).anyMatch(Dot::few);
  }

  public static boolean anySpread(List<Curve> curves, Spread.Kind kind) {
    return spreads(curves).anyMatch(spread -> spread.kind() == kind);
  }

  private static Stream<Spread> spreads(List<Curve> curves) {
    return allDots(curves).flatMap(dot -> Stream.ofNullable(dot.spread()));
  }

  private static Stream<Dot> allDots(List<Curve> curves) {
    return curves.stream().flatMap(curve -> curve.dots().stream());
  }

  /** A solid line with the color and the mark of the series at {@code index}. */
  public static Curve solid(String label, int index, List<Dot> dots) {
    return new Curve(label, Style.color(index), Style.Line.SOLID, Style.mark(index), dots);
  }

  /** A prediction: a dashed line with crosses, in the color of the series at {@code index}. */
  public static Curve dashed(String label, int index, List<Dot> dots) {
    return new Curve(label, Style.color(index), Style.Line.DASHED, Style.CROSS, dots);
  }
}
