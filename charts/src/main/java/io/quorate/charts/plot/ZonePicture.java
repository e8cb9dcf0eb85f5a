package io.quorate.charts.plot;

import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.draw.Curve;
import io.quorate.charts.draw.CurvePanel;
import io.quorate.charts.draw.Picture;
import io.quorate.charts.draw.Style;
import io.quorate.charts.model.Prediction;
import io.quorate.charts.model.Residual;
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
        "With zones=2, a write waits for w followers, and until two zones have it. Dashed with crosses: predicted from "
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
    List<Curve.Dot> measured = new ArrayList<>();
    List<Curve.Dot> predicted = new ArrayList<>();
    for (Sweep.Result result : results) {
      double x = result.quorum() + (series == 0 ? -SHIFT : SHIFT);
      measured.add(QuorumPictures.dot(result, Statistic.P50, x));
      Prediction prediction = Residual.lowerBound(sweep, result);
      if (prediction != null) {
        predicted.add(Curve.Dot.of(x, Numbers.toMs(prediction.at(Statistic.P50))));
      }
    }
    return List.of(
        Curve.solid(label, series, measured),
        new Curve(
            label + ", predicted", Style.color(series), Style.Line.DASHED, Style.CROSS, predicted));
  }
}
