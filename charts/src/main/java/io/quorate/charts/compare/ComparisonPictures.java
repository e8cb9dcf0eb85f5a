package io.quorate.charts.compare;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.draw.Curve;
import io.quorate.charts.draw.CurvePanel;
import io.quorate.charts.draw.Picture;
import io.quorate.charts.draw.Style;
import io.quorate.charts.plot.Caption;
import io.quorate.charts.plot.DistributionPictures;
import io.quorate.charts.plot.QuorumPictures;
import io.quorate.charts.plot.ThroughputPictures;
import java.util.ArrayList;
import java.util.List;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.plot.CombinedDomainXYPlot;
import org.jfree.chart.plot.Plot;

/** Charts with the curves of two sweeps: A solid with discs, B dashed with squares. */
final class ComparisonPictures {
  private static final int PANEL_HEIGHT = 190;
  private static final int FRAME_HEIGHT = 190;
  private static final int HEIGHT = 420;
  private static final double HEADROOM = 1.25;
  private static final double STEP = 0.06;

  private final Sweep a;
  private final Sweep b;

  private ComparisonPictures(Sweep a, Sweep b) {
    this.a = a;
    this.b = b;
  }

  static List<Picture> of(Sweep a, Sweep b, List<Comparison.Pair> pairs) {
    Style.prepare();
    ComparisonPictures pictures = new ComparisonPictures(a, b);
    List<Picture> drawn = new ArrayList<>();
    for (Sweep.Load load : Sweep.Load.values()) {
      for (Sweep.Operation operation : Sweep.Operation.values()) {
        List<Comparison.Pair> shown =
            pairs.stream()
                .filter(pair -> pair.a().load() == load && pair.a().operation() == operation)
                .filter(pair -> pair.a().delay() == Sweep.Delay.INJECTED)
                .filter(pair -> pair.a().latency() != null && pair.b().latency() != null)
                .toList();
        if (!shown.isEmpty()) {
          drawn.add(pictures.latency(shown));
          drawn.add(pictures.spectrum(shown));
          drawn.add(pictures.throughput(shown));
        }
      }
    }
    return drawn;
  }

  private Picture latency(List<Comparison.Pair> pairs) {
    CombinedDomainXYPlot panels =
        new CombinedDomainXYPlot(QuorumPictures.quorumAxis(before(pairs)));
    panels.setGap(12);
    List<Curve> all = new ArrayList<>();
    for (Statistic statistic : Statistic.PREDICTED) {
      List<Curve> curves =
          curves(
              QuorumPictures.dots(before(pairs), statistic, -STEP),
              QuorumPictures.dots(after(pairs), statistic, STEP));
      NumberAxis scale = QuorumPictures.scale("latency (ms)", 0, HEADROOM * Curve.highest(curves));
      panels.add(CurvePanel.of(curves, null, scale, statistic.label()));
      all.addAll(curves);
    }
    return picture(
        pairs,
        "latency",
        "latency against write quorum: A and B",
        caption("Mean and percentiles of both sweeps, each panel with a scale of its own.", all),
        panels,
        all.subList(0, 2),
        FRAME_HEIGHT + PANEL_HEIGHT * Statistic.PREDICTED.size());
  }

  private Picture throughput(List<Comparison.Pair> pairs) {
    List<Curve> curves = curves(rates(before(pairs), -STEP), rates(after(pairs), STEP));
    return picture(
        pairs,
        "throughput",
        "throughput against write quorum: A and B",
        caption(
            "Successful requests per second. Hollow: the target rate was not reached."
                + (Curve.anySpread(curves, Curve.Spread.Kind.CONFIDENCE)
                    ? " Bars: 95 % confidence intervals."
                    : ""),
            List.of()),
        QuorumPictures.panel(
            curves, QuorumPictures.quorumAxis(before(pairs)), "requests per second (1/s)", null),
        curves,
        HEIGHT);
  }

  private Picture spectrum(List<Comparison.Pair> pairs) {
    CombinedDomainXYPlot panels = new CombinedDomainXYPlot(DistributionPictures.ninesAxis());
    panels.setGap(12);
    for (Comparison.Pair pair : pairs) {
      List<Curve> curves = new ArrayList<>();
      curves.addAll(DistributionPictures.spectrum(pair.a(), "A", 0));
      curves.addAll(DistributionPictures.spectrum(pair.b(), "B", 1));
      NumberAxis scale = QuorumPictures.scale("latency (ms)", 0, HEADROOM * Curve.highest(curves));
      panels.add(CurvePanel.of(curves, null, scale, "w = " + pair.a().quorum()));
    }
    List<Curve> legend = curves(List.of(), List.of());
    return picture(
        pairs,
        "spectrum",
        "latency by percentile: A and B",
        caption(
            "Latency that a share of the requests did not exceed, one panel a quorum. Dotted and "
                + "hollow: fewer than 10 samples beyond, unreliable.",
            List.of()),
        panels,
        legend,
        FRAME_HEIGHT + PANEL_HEIGHT * pairs.size());
  }

  private static Picture picture(
      List<Comparison.Pair> pairs,
      String name,
      String title,
      List<String> caption,
      Plot plot,
      List<Curve> legend,
      int height) {
    Sweep.Result before = pairs.get(0).a();
    Sweep.Result after = pairs.get(0).b();
    String operation = EnumNames.of(before.operation());
    String loads =
        Caption.load(before).equals(Caption.load(after))
            ? Caption.load(before)
            : "A: " + Caption.load(before) + "; B: " + Caption.load(after);
    return new Picture(
        "compare-"
            + name
            + "-"
            + EnumNames.of(before.load())
            + (operation.equals("write") ? "" : "-read"),
        Caption.capitalize(operation) + " " + title,
        loads,
        caption,
        plot,
        CurvePanel.legend(legend),
        height);
  }

  /** A comparison has no report, so its charts list the settings of both runs. */
  private List<String> caption(String description, List<Curve> curves) {
    List<String> lines = new ArrayList<>(List.of(Caption.withMarks(description, curves)));
    describe(a).forEach(line -> lines.add("A: " + line));
    describe(b).forEach(line -> lines.add("B: " + line));
    return lines;
  }

  private static List<String> describe(Sweep sweep) {
    List<String> lines = new ArrayList<>(List.of(Caption.settings(sweep), Caption.machine(sweep)));
    lines.addAll(Caption.warnings(sweep));
    return lines;
  }

  private List<Curve> curves(List<Curve.Dot> before, List<Curve.Dot> after) {
    return List.of(
        new Curve(label("A", a), Style.color(0), Style.Line.SOLID, Style.mark(0), before),
        new Curve(label("B", b), Style.color(1), Style.Line.DASHED, Style.mark(1), after));
  }

  private String label(String letter, Sweep sweep) {
    return a.audit() == null && b.audit() == null ? letter : letter + ": " + sweep.storeName();
  }

  private static List<Curve.Dot> rates(List<Sweep.Result> results, double shift) {
    return results.stream().map(result -> ThroughputPictures.dot(result, shift)).toList();
  }

  private static List<Sweep.Result> before(List<Comparison.Pair> pairs) {
    return pairs.stream().map(Comparison.Pair::a).toList();
  }

  private static List<Sweep.Result> after(List<Comparison.Pair> pairs) {
    return pairs.stream().map(Comparison.Pair::b).toList();
  }
}
