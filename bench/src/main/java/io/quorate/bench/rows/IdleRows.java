package io.quorate.bench.rows;

import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.ProcFile;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** What a leader and five followers cost without any requests, in one window per round. */
public final class IdleRows implements Experiment {
  /** Time for the work after a start: compiling, the first heartbeats. */
  private static final Duration SETTLE = Duration.ofSeconds(10);

  private static final double PERCENT = 100;

  @Override
  public Set<Row> rows() {
    return Set.of(Row.IDLE_PROCESSOR, Row.IDLE_MEMORY);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    try (LocalCluster cluster = bench.cluster(Bench.FOLLOWERS)) {
      List<NodeProcess> nodes = cluster.nodes();
      bench.pause(SETTLE);
      Series percent = new Series();
      Series megabytes = new Series();
      for (int round = 1; round <= bench.plan().rounds(); round++) {
        bench.printRound("an idle cluster", round);
        double before = cpuSeconds(nodes);
        long startNanos = System.nanoTime();
        bench.pause(bench.plan().idle());
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        percent.add(PERCENT * (cpuSeconds(nodes) - before) / seconds);
        megabytes.add(largestMegabytes(nodes));
      }
      String windows =
          bench.plan().rounds() + " windows of " + bench.plan().idle().toSeconds() + " s";
      if (wanted.contains(Row.IDLE_PROCESSOR)) {
        results.add(
            Result.measured(
                Row.IDLE_PROCESSOR,
                percent.samples(),
                "user and system time of six nodes in " + windows));
      }
      if (wanted.contains(Row.IDLE_MEMORY)) {
        results.add(
            Result.measured(
                Row.IDLE_MEMORY,
                megabytes.samples(),
                "the largest VmRSS of six nodes after each of " + windows));
      }
    }
  }

  private static double cpuSeconds(List<NodeProcess> nodes) throws CommandException {
    double sum = 0;
    for (NodeProcess node : nodes) {
      sum += ProcFile.cpuSeconds(node.pid());
    }
    return sum;
  }

  /** The target holds for each node, so the largest counts. */
  private static double largestMegabytes(List<NodeProcess> nodes) throws CommandException {
    double largest = 0;
    for (NodeProcess node : nodes) {
      largest = Math.max(largest, ProcFile.residentMegabytes(node.pid()));
    }
    return largest;
  }
}
