package io.quorate.charts.plot;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Sweep;
import io.quorate.charts.draw.Curve;
import io.quorate.charts.draw.CurvePanel;
import io.quorate.charts.draw.Picture;
import io.quorate.charts.draw.Style;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The charts of throughput at each quorum. */
public final class ThroughputPictures {
  private static final int HEIGHT = 420;

  /** Distance of writes and reads from their quorum, so that their marks are side by side. */
  private static final double APART = 0.035;

  private ThroughputPictures() {}

  /**
   * Requests per second of one load against the quorum; for an open loop, also the requested rate.
   */
  static Picture throughput(Sweep sweep, Sweep.Result first) {
    List<Curve> curves = new ArrayList<>();
    boolean open = first.load() == Sweep.Load.OPEN;
    List<Sweep.Result> writes = sweep.of(first.load(), first.delay(), Sweep.Operation.WRITE);
    List<Sweep.Result> reads = sweep.of(first.load(), first.delay(), Sweep.Operation.READ);
    List<Sweep.Result> all = new ArrayList<>(writes);
    all.addAll(reads);
    double apart = writes.isEmpty() || reads.isEmpty() ? 0 : APART;
    if (apart > 0) {
      curves.add(total(all));
    }
    if (!writes.isEmpty()) {
      curves.add(curve("successful writes", writes, 0, -apart));
    }
    if (!reads.isEmpty()) {
      curves.add(curve("successful reads", reads, 1, apart));
    }
    if (open) {
      curves.add(targetRate(sweep, first.delay()));
    }
    String description =
        open
            ? "Successful requests per second, against the target rate. Hollow: the "
                + "schedule was not kept, so the target rate was not reached."
            : "Successful requests per second, with each connection sending its next request after"
                + " the previous response.";
    return new Picture(
        "throughput-" + EnumNames.of(first.load()),
        "Throughput against write quorum",
        Caption.subtitle(sweep, first),
        Caption.of(description, open ? List.of() : curves, sweep),
        QuorumPictures.panel(
            curves, QuorumPictures.quorumAxis(all), "requests per second (1/s)", null),
        CurvePanel.legend(curves),
        HEIGHT);
  }

  private static Curve targetRate(Sweep sweep, Sweep.Delay delay) {
    Map<Integer, Double> rates = new LinkedHashMap<>();
    for (Sweep.Operation operation : Sweep.Operation.values()) {
      for (Sweep.Result result : sweep.of(Sweep.Load.OPEN, delay, operation)) {
        Double rate = result.targetRate();
        rates.putIfAbsent(result.quorum(), rate == null ? Double.NaN : rate);
      }
    }
    List<Curve.Dot> dots = new ArrayList<>();
    rates.forEach((quorum, rate) -> dots.add(Curve.Dot.of(quorum, rate)));
    return new Curve("target rate", Style.INK, Style.Line.DASHED, null, dots);
  }

  private static Curve total(List<Sweep.Result> results) {
    Map<Integer, Curve.Dot> totals = new LinkedHashMap<>();
    for (Sweep.Result result : results) {
      totals.merge(
          result.quorum(),
          dot(result, 0),
          (one, other) ->
              new Curve.Dot(one.x(), one.y() + other.y(), null, one.few() || other.few()));
    }
    return Curve.solid("all successful", 2, List.copyOf(totals.values()));
  }

  private static Curve curve(String label, List<Sweep.Result> results, int index, double shift) {
    return Curve.solid(label, index, results.stream().map(result -> dot(result, shift)).toList());
  }

  public static Curve.Dot dot(Sweep.Result result, double shift) {
    boolean missed = Boolean.FALSE.equals(result.rateReached());
    return new Curve.Dot(
        result.quorum() + shift,
        result.perSecond(),
        Curve.Spread.of(result.perSecondInterval()),
        missed);
  }
}
