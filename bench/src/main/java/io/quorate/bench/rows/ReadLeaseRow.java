package io.quorate.bench.rows;

import io.quorate.bench.peers.KeyLoader;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Scratch;
import io.quorate.bench.tools.Wrk;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.cluster.LocalCluster;
import java.util.Set;

/**
 * GET of a leader with its data on disk, which serves reads only while its read lease lasts,
 * compared with one with its data in memory only and no read lease, in alternating turns.
 */
public final class ReadLeaseRow implements Experiment {
  @Override
  public Set<Row> rows() {
    return Set.of(Row.GET_LEASE);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    Series with = new Series();
    Series without = new Series();
    try (Scratch data = Scratch.below(bench.disk());
        LocalCluster onDisk = bench.clusterOnDisk(Bench.FOLLOWERS, data.directory(), "always");
        LocalCluster inMemory = bench.cluster(Bench.FOLLOWERS)) {
      Wrk wrk = new Wrk(bench);
      for (NodeUrl leader : new NodeUrl[] {onDisk.leader(), inMemory.leader()}) {
        KeyLoader.fill(bench, leader, 1, Wrk.KEYS);
        wrk.gets(leader, 1, bench.plan().warmup().dividedBy(2));
      }
      for (int round = 1; round <= bench.plan().rounds(); round++) {
        bench.printRound("GET with a lease", round);
        with.add(wrk.gets(onDisk.leader(), 1, bench.plan().turn()));
        without.add(wrk.gets(inMemory.leader(), 1, bench.plan().turn()));
      }
    }
    results.add(Result.ratio(Row.GET_LEASE, with, without, "requests/s"));
  }
}
