package io.quorate.bench.rows;

import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.WarmUp;
import io.quorate.bench.tools.Wrk;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.cluster.LocalCluster;
import io.quorate.loadgen.cluster.NodeProcess;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * GET of a node alone with two event loops, compared with one with a single loop, in alternating
 * turns.
 */
public final class LoopsRow implements Experiment {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

  @Override
  public Set<Row> rows() {
    return Set.of(Row.GET_LOOPS);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    Series two = new Series();
    Series one = new Series();
    Wrk wrk = new Wrk(bench);
    try (NodeProcess withTwo = start(bench, "2");
        NodeProcess withOne = start(bench, "1")) {
      NodeUrl twoUrl = withTwo.awaitListening(START_TIMEOUT, bench.context().stop());
      NodeUrl oneUrl = withOne.awaitListening(START_TIMEOUT, bench.context().stop());
      for (NodeUrl url : new NodeUrl[] {twoUrl, oneUrl}) {
        wrk.puts(url, 0, Duration.ofSeconds(1));
        WarmUp.run(length -> wrk.gets(url, 1, length));
      }
      for (int round = 1; round <= bench.plan().rounds(); round++) {
        bench.printRound("GET with two event loops", round);
        two.add(wrk.gets(twoUrl, 1, bench.plan().turn()));
        one.add(wrk.gets(oneUrl, 1, bench.plan().turn()));
      }
    }
    results.add(Result.ratio(Row.GET_LOOPS, two, one, "requests/s"));
  }

  private static NodeProcess start(Bench bench, String loops) throws CommandException {
    return bench.loneLeader("loops-" + loops, LocalCluster.ANY_PORT, Map.of("EVENT_LOOPS", loops));
  }
}
