package io.quorate.bench.features;

import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Samples;
import io.quorate.command.CommandException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Repeats the runs of a feature on one cluster. */
record FeatureTimer(Bench bench, Fixture fixture, Variant variant, Map<Interface, Driver> drivers) {

  /** A short run is repeated for this long, including its preparation and its check. */
  private static final Duration TURN = Duration.ofMillis(150);

  /** A cold compiler or a busy machine must not pass for a cost that grows too fast. */
  private static final int CONFIRMING_ROUNDS = 3;

  /** Returns a row for each interface that has the feature. A stop leaves them incomplete. */
  List<FeatureRow> measure(Feature feature) {
    List<FeatureRow> rows =
        drivers.entrySet().stream()
            .filter(driver -> driver.getValue().features().contains(feature))
            .map(driver -> new FeatureRow(feature, driver.getKey(), variant))
            .toList();
    for (int round = 0; round < bench.plan().rounds(); round++) {
      runRound(feature, rows);
    }
    for (int round = 0; round < CONFIRMING_ROUNDS; round++) {
      runRound(feature, rows.stream().filter(FeatureRow::growsFasterThanInput).toList());
    }
    return rows;
  }

  /** The large size goes first, so that the small one is not slowed by cold code. */
  private void runRound(Feature feature, List<FeatureRow> rows) {
    for (Size size : List.of(feature.scale.large, feature.scale.small)) {
      for (FeatureRow row : rows) {
        if (row.failure() == null && !bench.context().stop().isRequested()) {
          runTurn(row, size);
        }
      }
    }
  }

  private void runTurn(FeatureRow row, Size size) {
    Driver driver = Objects.requireNonNull(drivers.get(row.via));
    long endNanos = System.nanoTime() + TURN.toNanos();
    List<Double> runMillis = new ArrayList<>();
    try {
      do {
        runMillis.add(fixture.time(driver, row.feature, size));
      } while (System.nanoTime() < endNanos);
      // The fastest of many short runs would avoid noise that no long run can avoid.
      row.add(size, new Samples(runMillis).median());
    } catch (CommandException failed) {
      row.fail(String.valueOf(failed.getMessage()));
    }
  }
}
