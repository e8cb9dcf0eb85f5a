package io.quorate.bench.rows;

import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Samples;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.command.LoopbackPort;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** The time from starting a leader without followers to its first 200 of {@code /readyz}. */
public final class ColdStartRow implements Experiment {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  @Override
  public Set<Row> rows() {
    return Set.of(Row.COLD_START);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    String measured =
        "median of "
            + bench.plan().rounds()
            + " starts, from starting the process to 200 of /readyz";
    results.add(Result.measured(Row.COLD_START, seconds(bench), measured));
  }

  /** Times one start per round. */
  private static Samples seconds(Bench bench) throws CommandException {
    Series seconds = new Series();
    for (int round = 1; round <= bench.plan().rounds(); round++) {
      bench.printRound("cold start", round);
      int port = LoopbackPort.next();
      NodeUrl url = new NodeUrl(LocalCluster.HOST, port);
      long startNanos = System.nanoTime();
      try (NodeProcess leader = bench.loneLeader("leader", port, Map.of())) {
        seconds.add(bench.awaitReady(leader, url, startNanos, LIMIT));
      }
    }
    return seconds.samples();
  }
}
