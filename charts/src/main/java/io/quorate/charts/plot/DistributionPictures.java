package io.quorate.charts.plot;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Numbers;
import io.quorate.charts.Sweep;
import io.quorate.charts.draw.Curve;
import io.quorate.charts.draw.CurvePanel;
import io.quorate.charts.draw.Picture;
import io.quorate.charts.draw.Style;
import io.quorate.charts.model.Prediction;
import io.quorate.charts.model.Residual;
import java.awt.Shape;
import java.text.ChoiceFormat;
import java.util.ArrayList;
import java.util.List;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.plot.CombinedDomainXYPlot;
import org.jfree.chart.plot.XYPlot;

/** The charts that show complete distributions: by percentile, and into the tail. */
public final class DistributionPictures {
  private static final int PANEL_HEIGHT = 150;
  private static final int FRAME_HEIGHT = 190;
  private static final int SPECTRUM_HEIGHT = 520;
  private static final int PREDICTED_POINTS = 120;
  private static final double LAST_SHOWN_QUANTILE = 0.99;

  /** The percentiles at which a spectrum has marks, as numbers of nines: 50, 90, 99 and so on. */
  private static final double[] MARKED_NINES = {Math.log10(2), 1, 2, 3, 4, 5, 6};

  private static final ChoiceFormat NINES =
      new ChoiceFormat(
          new double[] {-0.5, 0.5, 1.5, 2.5, 3.5, 4.5, 5.5},
          new String[] {"0 %", "90 %", "99 %", "99.9 %", "99.99 %", "99.999 %", "99.9999 %"});

  private DistributionPictures() {}

  /** One panel for each quorum, with the measured and the predicted distribution. */
  static Picture distribution(Sweep sweep, List<Sweep.Result> results) {
    Sweep.Result first = results.get(0);
    List<Curve> shown = new ArrayList<>();
    CombinedDomainXYPlot panels = new CombinedDomainXYPlot(Style.axis("write latency (ms)"));
    panels.setGap(12);
    double end = 0;
    for (Sweep.Result result : results) {
      Prediction prediction = Residual.prediction(sweep, result);
      if (prediction == null || result.latency() == null) {
        continue;
      }
      List<Curve> curves = List.of(predicted(prediction), measured(result.spectrum()));
      panels.add(sharePanel(curves, result.quorum()));
      shown = curves;
      end = Math.max(end, result.latency().p99().us());
      end = Math.max(end, prediction.quantile(LAST_SHOWN_QUANTILE));
    }
    panels.getDomainAxis().setRange(0, Math.max(Numbers.toMs(end) * 1.05, 1e-3));
    int count = panels.getSubplots().size();
    return new Picture(
        "distribution-" + EnumNames.of(first.load()),
        "Distribution of the write latency: measured and predicted",
        Caption.subtitle(sweep, first),
        Caption.of(
            "Share of the writes acknowledged within each time. The horizontal distance between the "
                + "curves is the residual. The axis ends at the highest p99."
                + Caption.leftOut(results),
            List.of(),
            sweep),
        panels,
        CurvePanel.legend(shown),
        FRAME_HEIGHT + PANEL_HEIGHT * count);
  }

  static Curve measured(List<Sweep.Point> spectrum) {
    List<Curve.Dot> dots =
        spectrum.stream()
            .map(point -> Curve.Dot.of(Numbers.toMs(point.us()), point.percentile()))
            .toList();
    return new Curve("measured", Style.color(0), Style.Line.SOLID, null, dots);
  }

  /** The cumulative distributions of one quorum. */
  static XYPlot sharePanel(List<Curve> curves, int quorum) {
    NumberAxis share = Style.axis("share (%)");
    share.setRange(-3, 103);
    share.setTickUnit(Style.ticks(25));
    return CurvePanel.of(curves, null, share, "w = " + quorum);
  }

  private static Curve predicted(Prediction prediction) {
    List<Curve.Dot> dots = new ArrayList<>();
    dots.add(Curve.Dot.of(Numbers.toMs(prediction.minUs()), 0));
    for (int step = 1; step <= PREDICTED_POINTS; step++) {
      double width = prediction.maxUs() - prediction.minUs();
      double us = prediction.minUs() + width * step / PREDICTED_POINTS;
      dots.add(Curve.Dot.of(Numbers.toMs(us), 100 * prediction.cumulative(us)));
    }
    return new Curve("predicted", Style.color(1), Style.Line.DASHED, null, dots);
  }

  /** Latency against the percentile, on an axis that gives each nine the same width. */
  static Picture spectrum(Sweep sweep, List<Sweep.Result> results) {
    Sweep.Result first = results.get(0);
    List<Curve> curves = new ArrayList<>();
    List<Curve> legend = new ArrayList<>();
    int index = 0;
    for (Sweep.Result result : results) {
      curves.addAll(spectrum(result, "w = " + result.quorum(), index));
      legend.add(marks(result, "w = " + result.quorum(), index));
      index++;
    }
    String operation = EnumNames.of(first.operation());
    XYPlot panel =
        CurvePanel.of(
            curves,
            ninesAxis(),
            QuorumPictures.scale(operation + " latency (ms)", 0, 1.08 * Curve.highest(curves)),
            null);
    return new Picture(
        "spectrum-" + EnumNames.of(first.load()) + (operation.equals("write") ? "" : "-read"),
        Caption.capitalize(operation) + " latency by percentile, each write quorum",
        Caption.subtitle(sweep, first),
        Caption.of(
            "Latency that a share of the requests did not exceed. Marks at 50, 90, 99, 99.9 ... %. "
                + "Dotted: fewer than 10 samples beyond.",
            legend, sweep),
        panel,
        CurvePanel.legend(legend),
        SPECTRUM_HEIGHT);
  }

  /** The reliable part as a solid line, the rest as a dotted one, and the marks on top. */
  public static List<Curve> spectrum(Sweep.Result result, String label, int index) {
    List<Curve.Dot> reliable = new ArrayList<>();
    List<Curve.Dot> few = new ArrayList<>();
    for (Sweep.Point point : result.spectrum()) {
      if (point.percentile() >= 100) {
        continue;
      }
      Curve.Dot dot = Curve.Dot.of(nines(point.percentile()), Numbers.toMs(point.us()));
      if (isFew(result, point.percentile())) {
        few.add(dot);
      } else {
        reliable.add(dot);
      }
    }
    if (!reliable.isEmpty() && !few.isEmpty()) {
      few.add(0, reliable.get(reliable.size() - 1));
    }
    return List.of(
        new Curve(label, Style.color(index), line(index), null, reliable),
        new Curve(label, Style.color(index), Style.Line.DOTTED, null, few),
        marksAlone(marks(result, label, index)));
  }

  private static Curve marksAlone(Curve marks) {
    // The line below goes through every point; through the marks alone it would cut corners.
    List<Curve.Dot> apart = new ArrayList<>();
    for (Curve.Dot dot : marks.dots()) {
      apart.add(dot);
      apart.add(Curve.Dot.of(dot.x(), Double.NaN));
    }
    return new Curve(marks.label(), marks.color(), marks.line(), marks.mark(), apart);
  }

  /**
   * The curve with its marks, also for the legend: at each of {@link #MARKED_NINES} that it
   * reaches.
   */
  static Curve marks(Sweep.Result result, String label, int index) {
    Shape mark = Style.mark(index);
    List<Curve.Dot> dots = new ArrayList<>();
    for (double wanted : MARKED_NINES) {
      Sweep.Point nearest = null;
      for (Sweep.Point point : result.spectrum()) {
        boolean near =
            point.percentile() < 100 && Math.abs(nines(point.percentile()) - wanted) < 0.05;
        if (near && (nearest == null || distance(point, wanted) < distance(nearest, wanted))) {
          nearest = point;
        }
      }
      if (nearest != null) {
        boolean few = isFew(result, nearest.percentile());
        dots.add(new Curve.Dot(nines(nearest.percentile()), Numbers.toMs(nearest.us()), null, few));
      }
    }
    return new Curve(label, Style.color(index), line(index), mark, dots);
  }

  private static double distance(Sweep.Point point, double wanted) {
    return Math.abs(nines(point.percentile()) - wanted);
  }

  private static Style.Line line(int index) {
    Style.Line[] lines = {
      Style.Line.SOLID, Style.Line.DASHED, Style.Line.DASH_DOTTED, Style.Line.LONG_DASHED
    };
    return lines[index % lines.length];
  }

  private static boolean isFew(Sweep.Result result, double percentile) {
    return result.count() * (1 - percentile / 100) < Sweep.MIN_SAMPLES_BEYOND - 0.5;
  }

  /** 90 gives 1, 99 gives 2, and so on. */
  static double nines(double percentile) {
    return -Math.log10(1 - percentile / 100);
  }

  public static NumberAxis ninesAxis() {
    NumberAxis axis = Style.axis("percentile of the requests (logarithmic towards 100 %)");
    axis.setTickUnit(Style.ticks(1));
    axis.setNumberFormatOverride(NINES);
    axis.setAutoRangeIncludesZero(true);
    return axis;
  }
}
