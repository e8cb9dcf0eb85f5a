package io.quorate.charts.plot;

import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.draw.Curve;
import io.quorate.charts.draw.CurvePanel;
import io.quorate.charts.draw.Picture;
import io.quorate.charts.draw.Style;
import java.util.List;
import org.jfree.chart.annotations.XYTextAnnotation;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.CombinedRangeXYPlot;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.TextAnchor;

/** The report's main chart with axes and settings, so that it can be read in another document. */
public final class CostPicture {
  private static final int HEIGHT = 440;
  private static final int GAP = 16;

  /** Leaves space for the label of the highest mark. */
  private static final double HEADROOM = 1.15;

  /** From a mark to the label on its upper left, as shares of the axes. */
  private static final double LABEL_LEFT = 0.02;

  private static final double LABEL_UP = 0.006;

  /** The space for the label left of the first mark, as a share of the axis. */
  private static final double LABEL_WIDTH = 0.14;

  /** The labels of more quorums would overlap. */
  private static final int MAX_LABELS = 9;

  private CostPicture() {}

  /** The chart of a sweep that has {@link Pictures#lightestWrites}. */
  public static Picture of(Sweep sweep) {
    Style.prepare();
    List<Sweep.Result> writes = Pictures.lightestWrites(sweep);
    List<Curve> median = curves(sweep, writes, Statistic.P50);
    List<Curve> mean = curves(sweep, writes, Statistic.MEAN);
    double top = HEADROOM * Math.max(Curve.highest(median), Curve.highest(mean));
    CombinedRangeXYPlot both =
        new CombinedRangeXYPlot(QuorumPictures.scale("write latency (ms)", 0, top));
    both.setGap(GAP);
    both.add(panel("median", median, writes, top));
    both.add(panel("mean", mean, writes, top));
    String description =
        "The prediction knows only " + sweep.settings().topology().predictionBasis() + ".";
    return new Picture(
        "cost",
        "What each write quorum costs",
        Caption.subtitle(sweep, writes.get(0)),
        Caption.of(description, median, sweep),
        both,
        CurvePanel.legend(median),
        HEIGHT);
  }

  /** The measured curve, then the predicted one. */
  private static List<Curve> curves(Sweep sweep, List<Sweep.Result> writes, Statistic statistic) {
    return List.of(
        Curve.solid("measured", 0, QuorumPictures.dots(writes, statistic, 0)),
        Curve.dashed("predicted", 1, QuorumPictures.predicted(sweep, writes, statistic, 0)));
  }

  private static XYPlot panel(
      String name, List<Curve> curves, List<Sweep.Result> writes, double top) {
    XYPlot panel = QuorumPictures.panel(curves, QuorumPictures.quorumAxis(writes), "", name);
    Curve measured = curves.get(0);
    if (measured.dots().size() > MAX_LABELS) {
      return panel;
    }
    ValueAxis axis = panel.getDomainAxis();
    double length = axis.getRange().getLength();
    axis.setLowerBound(
        Math.min(axis.getLowerBound(), writes.get(0).quorum() - LABEL_WIDTH * length));
    for (Curve.Dot dot : measured.dots()) {
      double x = dot.x() - LABEL_LEFT * length;
      double y = dot.y() + LABEL_UP * top;
      XYTextAnnotation label = new XYTextAnnotation(Numbers.brief(dot.y()), x, y);
      label.setFont(Style.TICK_FONT);
      label.setPaint(measured.color());
      label.setTextAnchor(TextAnchor.BOTTOM_RIGHT);
      panel.addAnnotation(label);
    }
    return panel;
  }
}
