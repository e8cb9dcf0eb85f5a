package io.quorate.bench.builds;

import io.quorate.bench.comparison.ComparedRow;
import io.quorate.bench.comparison.Readings;
import io.quorate.bench.comparison.Subject;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * What one cluster did during one period of load. CPU times are for each operation, user and
 * system.
 *
 * @param perSecond operations per second
 * @param leaderMicros the leader's CPU time without its JIT compilers, whose bursts would hide a
 *     small difference
 * @param clusterMicros the same for all nodes together
 * @param compilerMicros the CPU time of all nodes' JIT compilers
 */
record Turn(double perSecond, double leaderMicros, double clusterMicros, double compilerMicros) {

  /** Idle compilers count as this much, because zero has no ratio. */
  private static final double MIN_COMPILER_MICROS = 0.01;

  /** The turns that both builds took at the same time. */
  record Pair(Turn own, Turn other) {

    /**
     * A row for each figure.
     *
     * @param nodes whether they were cold or warm
     */
    List<ComparedRow> rows(String nodes) {
      return List.of(
          row(nodes, "operations/s", Turn::perSecond),
          row(nodes, "leader's CPU, µs per operation", Turn::leaderMicros),
          row(nodes, "all nodes' CPU, µs per operation", Turn::clusterMicros),
          row(
              nodes,
              "all compilers' CPU, µs per operation",
              turn -> Math.max(turn.compilerMicros(), MIN_COMPILER_MICROS)));
    }

    private ComparedRow row(String nodes, String figure, ToDoubleFunction<Turn> value) {
      return new ComparedRow(
          Subject.of("nodes", nodes).and("figure", figure),
          new PairedJudge(),
          Readings.of(value.applyAsDouble(own)),
          Readings.of(value.applyAsDouble(other)));
    }
  }
}
