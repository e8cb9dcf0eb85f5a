package io.quorate.bench.rows;

import io.quorate.bench.results.Result;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Samples;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;

/**
 * Pairs of latencies under several loads. A row is judged by its worst load, and lists them all.
 */
final class LatencyRatios {
  private record Load(String name, Series ours, Series other) {
    Samples figures(DoubleUnaryOperator ofRatio) {
      return new Samples(
          ours.dividedBy(other).values().stream().map(ofRatio::applyAsDouble).toList());
    }

    String describe() {
      int round = ours.medianRound(other);
      return String.format(
          Locale.ROOT, "%s: %.1f / %.1f ms", name, ours.get(round), other.get(round));
    }
  }

  private final Map<String, Load> loads = new LinkedHashMap<>();

  /** Adds a round of the named load. */
  void add(String name, double oursMillis, double otherMillis) {
    Load load = loads.computeIfAbsent(name, first -> new Load(name, new Series(), new Series()));
    load.ours().add(oursMillis);
    load.other().add(otherMillis);
  }

  Result highest(Row row) {
    return worst(row, ratio -> ratio);
  }

  /** In percent, in either direction. */
  Result largestDifference(Row row) {
    return worst(row, ratio -> 100 * Math.abs(ratio - 1));
  }

  private Result worst(Row row, DoubleUnaryOperator ofRatio) {
    Samples worst =
        loads.values().stream()
            .map(load -> load.figures(ofRatio))
            .max(Comparator.comparingDouble(Samples::median))
            .orElseThrow();
    return Result.measured(
        row, worst, loads.values().stream().map(Load::describe).collect(Collectors.joining("; ")));
  }
}
