package io.quorate.charts.summary;

import io.quorate.charts.Interval;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.model.Prediction;
import io.quorate.charts.model.Residual;
import io.quorate.charts.plot.Pictures;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One figure of the write latency under the lightest load, beside the part of it that the links'
 * delays cause. That part is computed from the delays alone, and never fitted to the latencies.
 *
 * @param quorums the quorums, rising
 * @param levels the figure at each quorum
 * @param steps its rise from each quorum to the next
 */
public record Cost(List<Integer> quorums, List<Amount> levels, List<Amount> steps) {

  /**
   * A latency, or a difference of two, in microseconds.
   *
   * @param interval of the measurement; null if none was estimated
   * @param theoryUs null if a pass was cut short or missed its rate
   */
  public record Amount(double measuredUs, @Nullable Interval interval, @Nullable Double theoryUs) {}

  public static Cost of(Sweep sweep, Statistic statistic) {
    List<Sweep.Result> writes = Pictures.lightestWrites(sweep);
    List<Amount> levels = new ArrayList<>();
    for (Sweep.Result result : writes) {
      Sweep.Figure figure = Objects.requireNonNull(result.latency()).of(statistic);
      levels.add(new Amount(figure.us(), figure.interval(), theoryUs(sweep, result, statistic)));
    }
    Separation separation = new Separation(sweep);
    List<Amount> steps = new ArrayList<>();
    for (int at = 1; at < writes.size(); at++) {
      Double before = levels.get(at - 1).theoryUs();
      Double after = levels.get(at).theoryUs();
      steps.add(
          new Amount(
              levels.get(at).measuredUs() - levels.get(at - 1).measuredUs(),
              separation.latency(writes.get(at - 1), writes.get(at), statistic).orElse(null),
              before == null || after == null ? null : (Double) (after - before)));
    }
    return new Cost(writes.stream().map(Sweep.Result::quorum).toList(), levels, steps);
  }

  private static @Nullable Double theoryUs(Sweep sweep, Sweep.Result result, Statistic statistic) {
    if (result.quorum() == 0) {
      return 0.0;
    }
    Prediction wait = Residual.lowerBound(sweep, result);
    return wait == null ? null : (Double) wait.at(statistic);
  }
}
