package io.quorate.bench.rows;

import io.quorate.bench.peers.EtcdCluster;
import io.quorate.bench.peers.Fault;
import io.quorate.bench.peers.KillableCluster;
import io.quorate.bench.peers.KillableNodes;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Samples;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.util.Locale;
import java.util.Set;

/** Write downtime after the leader is killed, with automatic failover only. */
public final class FailoverRows implements Experiment {
  private static final int ETCD_MEMBERS = 5;

  private static final int KILLS = 9;

  @Override
  public Set<Row> rows() {
    return Set.of(Row.FAILOVER, Row.FAILOVER_ETCD);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    if (wanted.contains(Row.FAILOVER)) {
      try (ScratchDirectory files = bench.dataDirectory();
          KillableNodes nodes = KillableNodes.start(bench, Bench.FOLLOWERS, files.path())) {
        results.add(measureKills(Row.FAILOVER, bench, nodes));
      }
    }

    if (wanted.contains(Row.FAILOVER_ETCD)) {
      try (ScratchDirectory files = bench.dataDirectory();
          EtcdCluster members = EtcdCluster.start(bench, ETCD_MEMBERS, files.path())) {
        results.add(measureKills(Row.FAILOVER_ETCD, bench, members));
      }
    }
  }

  private static Result measureKills(Row row, Bench bench, KillableCluster servers)
      throws CommandException {
    FailoverTrials trials = new FailoverTrials(bench, servers, Fault.KILL_LEADER);
    for (int kill = 1; kill <= KILLS; kill++) {
      bench.printProgress(row.id() + ", kill " + kill + " of " + KILLS);
      trials.run(kill);
    }
    Samples samples = trials.seconds().samples();
    String measured =
        String.format(
            Locale.ROOT,
            "median of %d kills under load, the longest %.1f times as long; FSYNC=always",
            KILLS,
            samples.max() / samples.median());
    return Result.measured(row, samples, measured);
  }
}
