package io.quorate.charts.model;

import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Measured minus predicted at one figure of one result: what the software, the machine and the
 * queueing cost. Microseconds; negative if the measured figure is lower.
 *
 * @param figure what was measured
 * @param unreliable whether the measured figure has too few samples beyond it to be reliable
 * @param spreadUnreliable whether the rounds' own figures have too few, see {@code
 *     Sweep.Result#isSpreadUnreliable}
 * @param baseline the same figure of the same load without injected delay, less the network's
 *     share, which is part of the prediction; null if that was not measured, was cut short or
 *     missed its rate
 */
public record Residual(
    Sweep.Load load,
    int quorum,
    Statistic statistic,
    double predicted,
    Sweep.Figure figure,
    boolean unreliable,
    boolean spreadUnreliable,
    @Nullable Double baseline) {

  public double measured() {
    return figure.us();
  }

  /** What the links' delays do not explain. */
  public double raw() {
    return measured() - predicted;
  }

  /** What neither those delays nor the baseline explains; null without a baseline. */
  public @Nullable Double beyondBaseline() {
    return baseline == null ? null : raw() - baseline;
  }

  /**
   * The residuals of every result that has a prediction, in the order of load, quorum and figure.
   * There is none for a loaded pass, a read, a pass without delay, a quorum of 0, a pass that was
   * cut short, or an open loop that missed its rate.
   */
  public static List<Residual> of(Sweep sweep) {
    return Residuals.of(sweep).stream().flatMap(residuals -> residuals.all().stream()).toList();
  }

  static List<Residual> of(Sweep sweep, Sweep.Result result) {
    Prediction prediction = prediction(sweep, result);
    Sweep.Latency latency = result.latency();
    if (prediction == null || latency == null) {
      return List.of();
    }
    Sweep.Latency baseline = baseline(sweep, result);
    Prediction network = predict(result, sweep.settings().topology().withoutInjectedDelay());
    List<Residual> residuals = new ArrayList<>();
    for (Statistic statistic : Statistic.PREDICTED) {
      residuals.add(
          new Residual(
              result.load(),
              result.quorum(),
              statistic,
              prediction.at(statistic),
              latency.of(statistic),
              latency.isUnreliable(statistic),
              result.isSpreadUnreliable(statistic),
              baseline == null ? null : baseline.of(statistic).us() - network.at(statistic)));
    }
    return residuals;
  }

  private static Sweep.@Nullable Latency baseline(Sweep sweep, Sweep.Result result) {
    for (Sweep.Result other : sweep.of(result.load(), Sweep.Delay.NONE, Sweep.Operation.WRITE)) {
      if (other.quorum() == result.quorum() && sustainedLoad(other)) {
        return other.latency();
      }
    }
    return null;
  }

  /** The prediction to compare the result with, or null if there is none. */
  public static @Nullable Prediction prediction(Sweep sweep, Sweep.Result result) {
    return isOfPredictedKind(result) && sustainedLoad(result)
        ? predict(result, sweep.settings().topology())
        : null;
  }

  /** As {@link #prediction}, but also for a loaded pass, whose writes wait at least that long. */
  public static @Nullable Prediction lowerBound(Sweep sweep, Sweep.Result result) {
    return result.load() == Sweep.Load.LOADED
            && result.delay() == Sweep.Delay.INJECTED
            && result.quorum() > 0
            && result.complete()
        ? predict(result, sweep.settings().topology())
        : prediction(sweep, result);
  }

  private static Prediction predict(Sweep.Result result, Topology topology) {
    return new Prediction(result.quorum(), Objects.requireNonNullElse(result.zones(), 1), topology);
  }

  /** Whether the result lacks a prediction only because it was cut short or missed its rate. */
  public static boolean isLeftOut(Sweep.Result result) {
    return isOfPredictedKind(result) && !sustainedLoad(result);
  }

  private static boolean isOfPredictedKind(Sweep.Result result) {
    return result.load() != Sweep.Load.LOADED
        && result.delay() == Sweep.Delay.INJECTED
        && result.operation() == Sweep.Operation.WRITE
        && result.quorum() > 0;
  }

  private static boolean sustainedLoad(Sweep.Result result) {
    return result.complete() && !Boolean.FALSE.equals(result.rateReached());
  }
}
