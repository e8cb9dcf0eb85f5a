package io.quorate.charts.plot;

import io.quorate.charts.Numbers;
import io.quorate.charts.Staleness;
import io.quorate.charts.Sweep;
import io.quorate.charts.draw.Curve;
import io.quorate.charts.draw.CurvePanel;
import io.quorate.charts.draw.Picture;
import io.quorate.charts.draw.Style;
import io.quorate.charts.model.StalenessPrediction;
import java.util.ArrayList;
import java.util.List;
import org.jfree.chart.plot.CombinedDomainXYPlot;

/** Charts how soon an acknowledged write becomes visible at the followers. */
final class StalenessPicture {
  private static final int PANEL_HEIGHT = 130;
  private static final int FRAME_HEIGHT = 190;
  private static final int POINTS = 120;

  private StalenessPicture() {}

  /** One panel for each quorum, with the measured and the predicted share over time. */
  static Picture of(Sweep sweep) {
    CombinedDomainXYPlot panels =
        new CombinedDomainXYPlot(Style.axis("time since the write was acknowledged (ms)"));
    panels.setGap(12);
    double endUs = 1;
    List<Curve> shown = new ArrayList<>();
    for (Staleness staleness : sweep.staleness()) {
      StalenessPrediction prediction = StalenessPrediction.of(sweep.settings(), staleness.quorum());
      endUs = Math.max(endUs, Math.max(prediction.maxUs(), staleness.timeToVisible().p99().us()));
    }
    for (Staleness staleness : sweep.staleness()) {
      StalenessPrediction prediction = StalenessPrediction.of(sweep.settings(), staleness.quorum());
      // Without a stale read, the spectrum is a single point.
      List<Sweep.Point> spectrum =
          staleness.stale() == 0
              ? List.of(new Sweep.Point(100, 0), new Sweep.Point(100, endUs))
              : staleness.spectrum();
      shown = List.of(predicted(prediction, endUs), DistributionPictures.measured(spectrum));
      panels.add(DistributionPictures.sharePanel(shown, staleness.quorum()));
    }
    panels.getDomainAxis().setRange(0, Numbers.toMs(endUs) * 1.05);
    return new Picture(
        "staleness",
        "Visibility of a write at the followers: measured and predicted",
        "light load: one write after the other",
        Caption.of(
            "Share of the followers at which a write is visible, from the moment it is acknowledged."
                + " Predicted from "
                + sweep.settings().topology().predictionBasis()
                + " alone: at least w of N have it at once.",
            List.of(),
            sweep),
        panels,
        CurvePanel.legend(shown),
        FRAME_HEIGHT + PANEL_HEIGHT * panels.getSubplots().size());
  }

  private static Curve predicted(StalenessPrediction prediction, double endUs) {
    List<Curve.Dot> dots = new ArrayList<>();
    for (int step = 0; step <= POINTS; step++) {
      double us = endUs * step / POINTS;
      dots.add(Curve.Dot.of(Numbers.toMs(us), 100 * prediction.cumulative(us)));
    }
    return new Curve("predicted", Style.color(1), Style.Line.DASHED, null, dots);
  }
}
