package io.quorate.charts.model;

import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A result with its residuals.
 *
 * @param all one for each of {@link Statistic#PREDICTED}, or none without a prediction
 */
public record Residuals(Sweep.Result result, List<Residual> all) {

  public static Residuals of(Sweep sweep, Sweep.Result result) {
    return new Residuals(result, Residual.of(sweep, result));
  }

  /** Of every result that has residuals, in the order of load and quorum. */
  public static List<Residuals> of(Sweep sweep) {
    return Stream.of(Sweep.Load.LIGHT, Sweep.Load.OPEN)
        .flatMap(load -> sweep.of(load, Sweep.Delay.INJECTED, Sweep.Operation.WRITE).stream())
        .map(result -> of(sweep, result))
        .filter(residuals -> !residuals.all().isEmpty())
        .toList();
  }

  public Optional<Residual> at(Statistic statistic) {
    return all.stream().filter(residual -> residual.statistic() == statistic).findFirst();
  }
}
