package io.quorate.bench.overload;

import io.quorate.bench.tools.Samples;
import io.quorate.charts.draw.Curve;
import io.quorate.charts.draw.CurvePanel;
import io.quorate.charts.draw.Picture;
import io.quorate.charts.draw.Style;
import io.quorate.charts.plot.QuorumPictures;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.plot.CombinedDomainXYPlot;

/** Served against offered load, with a panel for each scenario. */
public final class OverloadPicture {
  private static final int FRAME_HEIGHT = 150;
  private static final int PANEL_HEIGHT = 160;
  private static final int PANEL_GAP = 16;

  /** Leaves space for the name of a panel above its curves. */
  private static final double HEADROOM = 1.45;

  private static final double SIDE = 0.5;

  private OverloadPicture() {}

  /**
   * Draws all curves of a run.
   *
   * @param run with at least one curve
   */
  public static Picture of(OverloadRun run) {
    Style.prepare();
    List<String> systems = run.curves().stream().map(LoadCurve::system).distinct().toList();
    Map<String, List<Curve>> byScenario = new LinkedHashMap<>();
    Map<String, Curve> legend = new LinkedHashMap<>();
    for (CurveRounds measured : CurveRounds.of(run)) {
      Curve curve = curve(measured, systems.indexOf(measured.system()));
      byScenario.computeIfAbsent(measured.scenario(), first -> new ArrayList<>()).add(curve);
      legend.putIfAbsent(measured.system(), curve);
    }
    CombinedDomainXYPlot panels = new CombinedDomainXYPlot(offeredAxis());
    panels.setGap(PANEL_GAP);
    byScenario.forEach(
        (scenario, curves) -> {
          NumberAxis served =
              QuorumPictures.scale("served (1/s)", 0, HEADROOM * Curve.highest(curves));
          panels.add(CurvePanel.of(curves, null, served, scenario));
        });
    return new Picture(
        "overload",
        "Served against offered load",
        "open loop, clients that retry",
        List.of(
            "Confirmed writes per second of three servers with disks. Each system is offered"
                + " multiples of its own capacity, for "
                + run.stepSeconds()
                + " s each. A line that stays level means that the excess costs no throughput."
                + " Points are the medians of the rounds, and bars their range."),
        panels,
        CurvePanel.legend(List.copyOf(legend.values())),
        FRAME_HEIGHT + PANEL_HEIGHT * byScenario.size());
  }

  private static NumberAxis offeredAxis() {
    NumberAxis axis = Style.axis("offered load (multiples of the capacity)");
    axis.setTickUnit(Style.ticks(1));
    axis.setRange(SIDE, Overload.FACTORS.get(Overload.FACTORS.size() - 1) + SIDE);
    return axis;
  }

  private static Curve curve(CurveRounds measured, int index) {
    List<Curve.Dot> dots = new ArrayList<>();
    for (int step = 0; step < Overload.FACTORS.size(); step++) {
      Samples served = measured.served(step);
      Curve.Spread range = new Curve.Spread(served.min(), served.max(), Curve.Spread.Kind.ROUNDS);
      dots.add(new Curve.Dot(Overload.FACTORS.get(step), served.median(), range, false));
    }
    return Curve.solid(measured.system(), index, dots);
  }
}
