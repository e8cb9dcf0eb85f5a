package io.quorate.charts.plot;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Interval;
import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.draw.Curve;
import io.quorate.charts.draw.CurvePanel;
import io.quorate.charts.draw.Picture;
import io.quorate.charts.draw.Style;
import io.quorate.charts.model.Prediction;
import io.quorate.charts.model.Residual;
import java.util.ArrayList;
import java.util.List;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.plot.CombinedDomainXYPlot;
import org.jfree.chart.plot.Plot;
import org.jfree.chart.plot.XYPlot;
import org.jspecify.annotations.Nullable;

/** The charts that have the write quorum on their lower axis. */
public final class QuorumPictures {
  static final String QUORUM_AXIS = "write quorum w (follower acknowledgements)";

  private static final int HEIGHT = 460;
  private static final int TWO_PANELS_HEIGHT = 640;
  private static final double HEADROOM = 1.08;
  private static final double FOOTROOM = 0.06;

  /** Distance between curves at one quorum, so that their marks and bars are side by side. */
  private static final double STEP = 0.07;

  private QuorumPictures() {}

  /** Latency of one load and operation; with its prediction if it can have one. */
  static Picture latency(Sweep sweep, List<Sweep.Result> results) {
    Sweep.Result first = results.get(0);
    List<Curve> curves = new ArrayList<>();
    boolean predicted = results.stream().anyMatch(one -> Residual.prediction(sweep, one) != null);
    for (Statistic statistic : Statistic.PREDICTED) {
      curves.add(measured(results, statistic));
      if (predicted) {
        int at = Statistic.PREDICTED.indexOf(statistic);
        List<Curve.Dot> dots = predicted(sweep, results, statistic, shift(at));
        curves.add(Curve.dashed(statistic.label() + " predicted", at, dots));
      }
    }
    String operation = EnumNames.of(first.operation());
    String description =
        predicted
            ? "Dashed: predicted from " + sweep.settings().topology().predictionBasis() + " alone."
            : "Measured " + operation + " latency, from the client's view.";
    String leftOut = Caption.leftOut(results);
    return new Picture(
        "latency-" + EnumNames.of(first.load()) + (operation.equals("write") ? "" : "-read"),
        Caption.capitalize(operation)
            + " latency against write quorum"
            + (predicted ? ": measured and predicted" : ""),
        Caption.subtitle(sweep, first),
        Caption.of(description + leftOut, curves, sweep),
        panel(curves, quorumAxis(results), operation + " latency (ms)", null),
        CurvePanel.legend(curves),
        predicted ? HEIGHT + 60 : HEIGHT);
  }

  static Curve measured(List<Sweep.Result> results, Statistic statistic) {
    int at = Statistic.PREDICTED.indexOf(statistic);
    return Curve.solid(
        statistic.label() + (results.get(0).load() == Sweep.Load.LOADED ? "" : " measured"),
        at,
        dots(results, statistic, shift(at)));
  }

  /** The measured figures, this far to the right of their quorums. */
  public static List<Curve.Dot> dots(
      List<Sweep.Result> results, Statistic statistic, double shift) {
    return results.stream().map(result -> dot(result, statistic, result.quorum() + shift)).toList();
  }

  private static Curve.Dot dot(Sweep.Result result, Statistic statistic, double x) {
    Sweep.Latency latency = result.latency();
    if (latency == null) {
      return Curve.Dot.of(x, Double.NaN);
    }
    Sweep.Figure figure = latency.of(statistic);
    return new Curve.Dot(
        x,
        Numbers.toMs(figure.us()),
        spread(figure, 0, result.isSpreadUnreliable(statistic)),
        latency.isUnreliable(statistic));
  }

  /** As {@link #dots}, for the figures that have a prediction. */
  static List<Curve.Dot> predicted(
      Sweep sweep, List<Sweep.Result> results, Statistic statistic, double shift) {
    List<Curve.Dot> dots = new ArrayList<>();
    for (Sweep.Result result : results) {
      Prediction prediction = Residual.lowerBound(sweep, result);
      if (prediction != null) {
        dots.add(Curve.Dot.of(result.quorum() + shift, Numbers.toMs(prediction.at(statistic))));
      }
    }
    return dots;
  }

  /** Measured minus predicted of one load, raw and, if there is a baseline, beyond it. */
  static Picture residuals(Sweep sweep, Sweep.Result first, List<Residual> residuals) {
    List<Curve> raw = new ArrayList<>();
    List<Curve> beyond = new ArrayList<>();
    for (Statistic statistic : Statistic.PREDICTED) {
      raw.add(residual(residuals, statistic, false));
      beyond.add(residual(residuals, statistic, true));
    }
    boolean baseline = residuals.stream().anyMatch(one -> one.baseline() != null);
    double top = HEADROOM * Math.max(Curve.highest(raw), Curve.highest(beyond));
    double lowest = Math.min(Curve.lowest(raw), Curve.lowest(beyond));
    double bottom = lowest - (top - lowest) * FOOTROOM;
    List<Sweep.Result> results = sweep.of(first.load(), first.delay(), first.operation());
    NumberAxis quorums = quorumAxis(results);
    Plot plot;
    if (baseline) {
      CombinedDomainXYPlot both = new CombinedDomainXYPlot(quorums);
      both.setGap(16);
      both.add(CurvePanel.of(raw, null, scale("residual (ms)", bottom, top), "raw"));
      both.add(
          CurvePanel.of(
              beyond,
              null,
              scale("residual (ms)", bottom, top),
              "beyond the baseline without delay"));
      plot = both;
    } else {
      plot = CurvePanel.of(raw, quorums, scale("residual (ms)", bottom, top), "raw");
    }
    String description =
        "What the software, the machine and queueing cost."
            + (baseline ? " Below: also minus the same load without delay." : "");
    return new Picture(
        "residual-" + EnumNames.of(first.load()),
        "Residual against write quorum: measured minus predicted",
        Caption.subtitle(sweep, first),
        Caption.of(description + Caption.leftOut(results), raw, sweep),
        plot,
        CurvePanel.legend(raw),
        baseline ? TWO_PANELS_HEIGHT : HEIGHT);
  }

  private static Curve residual(
      List<Residual> residuals, Statistic statistic, boolean beyondBaseline) {
    int at = Statistic.PREDICTED.indexOf(statistic);
    List<Curve.Dot> dots = new ArrayList<>();
    for (Residual residual : residuals) {
      Double us = beyondBaseline ? residual.beyondBaseline() : Double.valueOf(residual.raw());
      if (residual.statistic() == statistic && us != null) {

        dots.add(
            new Curve.Dot(
                residual.quorum() + shift(at),
                Numbers.toMs(us),
                beyondBaseline
                    ? null
                    : spread(residual.figure(), residual.predicted(), residual.spreadUnreliable()),
                residual.unreliable()));
      }
    }
    return Curve.solid(statistic.label(), at, dots);
  }

  public static XYPlot panel(
      List<Curve> curves, @Nullable NumberAxis quorums, String unit, @Nullable String name) {
    return CurvePanel.of(curves, quorums, scale(unit, 0, HEADROOM * Curve.highest(curves)), name);
  }

  public static NumberAxis scale(String label, double bottom, double top) {
    NumberAxis axis = Style.axis(label);
    axis.setRange(bottom, top > bottom ? top : bottom + 1);
    return axis;
  }

  public static NumberAxis quorumAxis(List<Sweep.Result> results) {
    NumberAxis axis = Style.axis(QUORUM_AXIS);
    int min = results.stream().mapToInt(Sweep.Result::quorum).min().orElse(0);
    int max = results.stream().mapToInt(Sweep.Result::quorum).max().orElse(1);
    axis.setTickUnit(Style.ticks(Math.max(1, (max - min) / 20)));
    axis.setRange(min - 0.5, max + 0.5);
    return axis;
  }

  private static double shift(int at) {
    return (at - 1.5) * STEP;
  }

  /**
   * The figure's confidence interval or else the range of its rounds, less {@code offsetUs}, in
   * milliseconds.
   */
  private static Curve.@Nullable Spread spread(Sweep.Figure figure, double offsetUs, boolean few) {
    Interval interval = figure.interval();
    if (interval != null) {
      return new Curve.Spread(
          Numbers.toMs(interval.low() - offsetUs),
          Numbers.toMs(interval.high() - offsetUs),
          Curve.Spread.Kind.CONFIDENCE);
    }
    Double low = figure.low();
    Double high = figure.high();
    return low == null || high == null
        ? null
        : new Curve.Spread(
            Numbers.toMs(low - offsetUs),
            Numbers.toMs(high - offsetUs),
            few ? Curve.Spread.Kind.FEW_SAMPLES : Curve.Spread.Kind.ROUNDS);
  }
}
