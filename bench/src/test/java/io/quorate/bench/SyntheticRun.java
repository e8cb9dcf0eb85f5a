package io.quorate.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.bench.results.Machine;
import io.quorate.bench.results.Operands;
import io.quorate.bench.results.OperationCost;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Target;
import io.quorate.bench.results.WarmUpTime;
import io.quorate.bench.tools.Samples;
import io.quorate.charts.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** A {@code bench.json} with made-up figures, for tests of what reads it. */
public final class SyntheticRun {
  private SyntheticRun() {}

  /**
   * In each comparison, Quorate measured 100, 400 and 600, and the other system 100, 200 and 150.
   */
  public static ObjectNode json() {
    Run run =
        of(
            List.of(new WarmUpTime("PUT", "Quorate", 44), new WarmUpTime("PUT", "bare Netty", 12)),
            Arrays.stream(Row.values()).map(SyntheticRun::result).toList());
    return (ObjectNode) Json.parse(JsonReport.of(run).getBytes(StandardCharsets.UTF_8));
  }

  static Run of(List<WarmUpTime> warmUps, List<Result> results) {
    return new Run(
        "./quorate bench --rounds 3",
        "2026-11-22T20:00:00Z",
        "0123456789ab",
        3,
        5,
        3_000_000,
        0.2,
        new Machine(2, "Linux 6.1", "a processor", "a virtual machine 17"),
        Map.of("wrk", "4.1.0"),
        warmUps,
        List.of(
            new OperationCost("alone", "Quorate", "leader", 12.0, 3.5, 2_000.0, ""),
            new OperationCost("alone", "Quorate", "client", null, null, 900.0, "no perf")),
        results);
  }

  private static Result result(Row row) {
    boolean cost = row == Row.LARGE_WAIT || row == Row.LARGE_MEMORY;
    if (row.divisor().isEmpty() && !cost) {
      return Result.measured(row, Samples.of(3, 1, 2), "");
    }
    Operands operands =
        new Operands(
            cost ? "Valkey" : row.divisor(),
            cost ? row.unit() : "operations/s",
            cost ? Target.Better.LOWER : Target.Better.HIGHER,
            List.of(100.0, 400.0, 600.0),
            List.of(100.0, 200.0, 150.0));
    return Result.compared(row, operands, "");
  }
}
