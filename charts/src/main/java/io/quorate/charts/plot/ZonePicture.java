package io.quorate.charts.plot;

import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.draw.Curve;
import io.quorate.charts.draw.CurvePanel;
import io.quorate.charts.draw.Picture;
import io.quorate.charts.model.ZoneCost;
import java.util.ArrayList;
import java.util.List;

/** The median of each quorum with and without a second zone, measured and predicted. */
public final class ZonePicture {
  public static final String NAME = "zones";

  private static final int HEIGHT = 460;

  /** Keeps the marks of equal medians side by side. */
  private static final double SHIFT = 0.04;

  private ZonePicture() {}

  static Picture of(Sweep sweep, List<ZoneCost> costs) {
    List<Sweep.Result> plain = costs.stream().map(ZoneCost::plain).toList();
    List<Curve> curves = new ArrayList<>(curves(sweep, plain, "w alone", 0));
    curves.addAll(curves(sweep, costs.stream().map(ZoneCost::zoned).toList(), "zones=2", 1));
    String description =
        "With zones=2, a write also waits until two zones have it. Dashed: predicted from "
            + sweep.settings().topology().predictionBasis()
            + " alone.";
    return new Picture(
        NAME,
        "Median write latency with and without a second zone",
        Caption.subtitle(sweep, plain.get(0)),
        Caption.of(description, curves, sweep),
        QuorumPictures.panel(
            curves, QuorumPictures.quorumAxis(plain), "median write latency (ms)", null),
        CurvePanel.legend(curves),
        HEIGHT);
  }

  private static List<Curve> curves(
      Sweep sweep, List<Sweep.Result> results, String label, int series) {
    double shift = series == 0 ? -SHIFT : SHIFT;
    List<Curve.Dot> predicted = QuorumPictures.predicted(sweep, results, Statistic.P50, shift);
    return List.of(
        Curve.solid(label, series, QuorumPictures.dots(results, Statistic.P50, shift)),
        Curve.dashed(label + ", predicted", series, predicted));
  }
}
