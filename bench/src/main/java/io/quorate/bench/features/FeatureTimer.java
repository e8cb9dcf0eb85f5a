package io.quorate.bench.features;

import io.quorate.bench.comparison.ComparedRow;
import io.quorate.bench.comparison.Readings;
import io.quorate.bench.comparison.Subject;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Samples;
import io.quorate.command.CommandException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Times features on one cluster. */
record FeatureTimer(Bench bench, Fixture fixture, Variant variant, Map<Interface, Driver> drivers) {

  /** A short run is repeated for this long, including its preparation and its check. */
  private static final Duration TURN = Duration.ofMillis(150);

  /**
   * Returns a row for each interface that has the feature, unless that row is settled. The large
   * size goes first, so that the small one is not slowed by cold code. All interfaces run one size
   * before the next, so that they can share its keys.
   */
  List<ComparedRow> turn(Feature feature, Set<Subject> settled) throws CommandException {
    Map<Interface, Readings> large = new EnumMap<>(Interface.class);
    for (Map.Entry<Interface, Driver> driver : drivers.entrySet()) {
      Interface via = driver.getKey();
      if (driver.getValue().features().contains(feature)
          && !settled.contains(subject(feature, via))) {
        large.put(via, time(via, feature, feature.scale.large));
      }
    }
    List<ComparedRow> rows = new ArrayList<>();
    for (Map.Entry<Interface, Readings> timed : large.entrySet()) {
      Interface via = timed.getKey();
      Readings small =
          timed.getValue().failed() ? Readings.NONE : time(via, feature, feature.scale.small);
      rows.add(new ComparedRow(subject(feature, via), new GrowthJudge(), timed.getValue(), small));
    }
    return rows;
  }

  private Subject subject(Feature feature, Interface via) {
    return Subject.of("variant", Selection.id(variant))
        .and("feature", Selection.id(feature))
        .and("sizes", feature.scale.title)
        .and("interface", Selection.id(via));
  }

  /**
   * Returns the median, because the fastest of many short runs would avoid noise that no long run
   * can avoid.
   *
   * @throws CommandException only if the user has requested a stop
   */
  private Readings time(Interface via, Feature feature, Size size) throws CommandException {
    bench.failIfStopped();
    Driver driver = Objects.requireNonNull(drivers.get(via));
    long endNanos = System.nanoTime() + TURN.toNanos();
    List<Double> runMillis = new ArrayList<>();
    try {
      do {
        runMillis.add(fixture.time(driver, feature, size));
      } while (System.nanoTime() < endNanos);
      return Readings.of(new Samples(runMillis).median());
    } catch (CommandException failed) {
      bench.failIfStopped();
      return Readings.failure(String.valueOf(failed.getMessage()));
    }
  }
}
