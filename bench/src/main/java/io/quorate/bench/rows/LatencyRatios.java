package io.quorate.bench.rows;

import io.quorate.bench.results.Operands;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Pairs of latencies under several loads. A row is judged by its worst load, and lists them all.
 */
final class LatencyRatios {
  private record Load(String name, Series ours, Series other) {
    Operands operands(Row row) {
      return Operands.costs(row.divisor(), "ms", ours, other);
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
    Operands worst =
        loads.values().stream()
            .map(load -> load.operands(row))
            .max(Comparator.comparingDouble(operands -> operands.ratios().median()))
            .orElseThrow();
    String all =
        loads.values().stream()
            .map(load -> load.name() + ": " + load.operands(row).describe())
            .collect(Collectors.joining("; "));
    return Result.compared(row, worst, all);
  }
}
