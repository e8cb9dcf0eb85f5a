package io.quorate.bench.rows;

import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Wrk;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.cluster.DelayRange;
import io.quorate.loadgen.cluster.LocalCluster;
import java.time.Duration;
import java.util.Set;

/** PUT w=3 with injected delay and without, in alternating turns on one cluster. */
public final class DelayedPutRow implements Experiment {
  private static final int CONNECTIONS = 256;
  private static final int QUORUM = 3;

  @Override
  public Set<Row> rows() {
    return Set.of(Row.PUT_LAG);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    Series with = new Series();
    Series without = new Series();
    try (LocalCluster cluster = bench.cluster(Bench.FOLLOWERS)) {
      NodeUrl leader = cluster.leader();
      puts(bench, leader, Bench.NO_DELAY, bench.plan().warmup());
      puts(bench, leader, Bench.DELAY, bench.plan().turn());
      for (int round = 1; round <= bench.plan().rounds(); round++) {
        bench.printRound("PUT with delay and without", round);
        without.add(puts(bench, leader, Bench.NO_DELAY, bench.plan().turn()));
        with.add(puts(bench, leader, Bench.DELAY, bench.plan().turn()));
      }
    }
    results.add(Result.ratio(Row.PUT_LAG, with, without, "writes/s"));
  }

  private static double puts(Bench bench, NodeUrl leader, DelayRange delay, Duration length)
      throws CommandException {
    bench.setDelay(leader, delay);
    return new Wrk(bench).run(leader, CONNECTIONS, length, Wrk.Script.PUT, QUORUM).perSecond();
  }
}
