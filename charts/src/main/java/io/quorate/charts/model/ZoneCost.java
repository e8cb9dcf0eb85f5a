package io.quorate.charts.model;

import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The writes of one load and quorum, without and with {@code zones=2}. Both have a latency. */
public record ZoneCost(Sweep.Result plain, Sweep.Result zoned) {
  /** By load, then by quorum. */
  public static List<ZoneCost> of(Sweep sweep) {
    List<ZoneCost> costs = new ArrayList<>();
    for (Sweep.Load load : Sweep.Load.values()) {
      for (Sweep.Result plain : writes(sweep, load)) {
        writes(sweep.acrossZones(), load).stream()
            .filter(zoned -> zoned.quorum() == plain.quorum())
            .forEach(zoned -> costs.add(new ZoneCost(plain, zoned)));
      }
    }
    return costs;
  }

  public static List<ZoneCost> underLightestLoad(Sweep sweep) {
    List<ZoneCost> all = of(sweep);
    return all.stream().filter(cost -> cost.plain.load() == all.get(0).plain.load()).toList();
  }

  private static List<Sweep.Result> writes(Sweep sweep, Sweep.Load load) {
    return sweep.of(load, Sweep.Delay.INJECTED, Sweep.Operation.WRITE).stream()
        .filter(result -> result.latency() != null)
        .toList();
  }

  public Sweep.Latency plainLatency() {
    return Objects.requireNonNull(plain.latency());
  }

  public Sweep.Latency zonedLatency() {
    return Objects.requireNonNull(zoned.latency());
  }

  /** What the second zone added to the figure, microseconds. */
  public double measured(Statistic statistic) {
    return zonedLatency().of(statistic).us() - plainLatency().of(statistic).us();
  }

  /** What the links' delays alone would add; null if a pass was cut short or missed its rate. */
  public @Nullable Double predicted(Sweep sweep, Statistic statistic) {
    Prediction without = Residual.lowerBound(sweep, plain);
    Prediction with = Residual.lowerBound(sweep, zoned);
    return without == null || with == null
        ? null
        : Math.max(0, with.at(statistic) - without.at(statistic));
  }
}
