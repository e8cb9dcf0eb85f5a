package io.quorate.bench.rows;

import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.ProcFile;
import io.quorate.bench.tools.Samples;
import io.quorate.command.CommandException;
import io.quorate.loadgen.cluster.LocalCluster;
import io.quorate.loadgen.cluster.NodeProcess;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** What a leader and five followers cost without any requests. */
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
      bench.printProgress("an idle cluster, for " + bench.plan().idle().toSeconds() + " s");
      bench.pause(SETTLE);
      double before = cpuSeconds(nodes);
      long startNanos = System.nanoTime();
      bench.pause(bench.plan().idle());
      double seconds = (System.nanoTime() - startNanos) / 1e9;
      double share = PERCENT * (cpuSeconds(nodes) - before) / seconds;
      if (wanted.contains(Row.IDLE_PROCESSOR)) {
        String measured =
            String.format(
                Locale.ROOT, "one window of %.0f s, user and system time of six nodes", seconds);
        results.add(Result.measured(Row.IDLE_PROCESSOR, Samples.of(share), measured));
      }
      if (wanted.contains(Row.IDLE_MEMORY)) {
        results.add(memory(nodes));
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

  /** The figure is the maximum over all nodes: the target holds for each of them. */
  private static Result memory(List<NodeProcess> nodes) throws CommandException {
    Series megabytes = new Series();
    for (NodeProcess node : nodes) {
      megabytes.add(ProcFile.residentMegabytes(node.pid()));
    }
    Samples all = megabytes.samples();
    String measured =
        String.format(
            Locale.ROOT,
            "one sample, VmRSS, the maximum of six; the minimum is %.0f MB",
            all.min());
    return Result.measured(Row.IDLE_MEMORY, Samples.of(all.max()), measured);
  }
}
