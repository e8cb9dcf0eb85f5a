package io.quorate.bench.rows;

import io.quorate.bench.peers.BareReplicas;
import io.quorate.bench.peers.ReplicatedStore;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.WarmUp;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.util.Set;

/**
 * PUT to a leader of five followers, compared with bare Netty that replicates, in alternating
 * turns. One client loads both.
 */
public final class BareWriteRow implements Experiment {
  private static final int QUORUM = 1;

  @Override
  public Set<Row> rows() {
    return Set.of(Row.PUT_BARE);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    try (BareReplicas replicas = BareReplicas.start(bench, Bench.FOLLOWERS);
        LocalCluster cluster = bench.cluster(Bench.FOLLOWERS)) {
      WarmUp.Load ours = ReplicatedStore.of(cluster).puts(bench, QUORUM)::perSecond;
      WarmUp.Load bare = replicas.store().puts(bench, QUORUM)::perSecond;
      bench.printProgress("PUT: warming up");
      results.addWarmUp("PUT", "Quorate", WarmUp.run(ours));
      results.addWarmUp("PUT", "bare Netty", WarmUp.run(bare));
      Series ourRates = new Series();
      Series bareRates = new Series();
      for (int round = 1; round <= bench.plan().rounds(); round++) {
        bench.printRound("PUT", round);
        ourRates.add(ours.perSecond(bench.plan().turn()));
        bareRates.add(bare.perSecond(bench.plan().turn()));
      }
      results.add(Result.ratio(Row.PUT_BARE, ourRates, bareRates, "writes/s"));
    }
  }
}
