package io.quorate.bench.rows;

import io.quorate.bench.peers.RealDisk;
import io.quorate.bench.peers.ReplicatedStore;
import io.quorate.bench.peers.ValkeyReplicas;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.time.Duration;
import java.util.Set;

/**
 * The first writes of six nodes with disks, and then of six servers of Valkey. Each round has new
 * servers, which get no warm-up.
 */
public final class ColdWritesRow implements Experiment {
  /** The same in every plan, because the rate rises while the nodes compile their code. */
  private static final Duration LENGTH = Duration.ofSeconds(20);

  /** The default of six nodes. */
  private static final int QUORUM = 3;

  @Override
  public Set<Row> rows() {
    return Set.of(Row.COLD_WRITES);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    if (RealDisk.skipIfUnsuitable(bench.disk(), wanted, results)) {
      return;
    }
    Series ours = new Series();
    Series other = new Series();
    for (int round = 1; round <= bench.plan().rounds(); round++) {
      bench.printRound("writes of new nodes", round);
      try (ScratchDirectory data = bench.dataDirectory();
          LocalCluster cluster = bench.clusterOnDisk(Bench.FOLLOWERS, data.path(), "always")) {
        ours.add(ReplicatedStore.of(cluster).puts(bench, QUORUM).perSecond(LENGTH));
      }
      try (ScratchDirectory data = bench.dataDirectory();
          ValkeyReplicas valkey = ValkeyReplicas.start(bench, Bench.FOLLOWERS, data.path())) {
        other.add(valkey.store().puts(bench, QUORUM).perSecond(LENGTH));
      }
    }
    results.add(Result.ratio(Row.COLD_WRITES, ours, other, "writes/s"));
  }
}
