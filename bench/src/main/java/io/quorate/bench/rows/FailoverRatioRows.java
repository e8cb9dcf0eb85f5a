package io.quorate.bench.rows;

import io.quorate.bench.peers.EtcdCluster;
import io.quorate.bench.peers.Fault;
import io.quorate.bench.peers.KillableNodes;
import io.quorate.bench.results.Operands;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Plan;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.util.Set;

/**
 * Write downtime after the first fault of a new cluster, compared with etcd, in alternating turns.
 * Both systems have disks and their default settings.
 */
public final class FailoverRatioRows implements Experiment {
  @Override
  public Set<Row> rows() {
    return Set.of(Row.FAILOVER_THREE, Row.FAILOVER_FIVE, Row.FAILOVER_FROZEN);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    if (wanted.contains(Row.FAILOVER_THREE)) {
      results.add(compare(Row.FAILOVER_THREE, bench, 3, Fault.KILL_LEADER));
    }
    if (wanted.contains(Row.FAILOVER_FIVE)) {
      results.add(compare(Row.FAILOVER_FIVE, bench, 5, Fault.KILL_LEADER_AND_FOLLOWER));
    }
    if (wanted.contains(Row.FAILOVER_FROZEN)) {
      results.add(compare(Row.FAILOVER_FROZEN, bench, 3, Fault.FREEZE_LEADER));
    }
  }

  private static Result compare(Row row, Bench bench, int size, Fault fault)
      throws CommandException {
    Series ours = new Series();
    Series etcd = new Series();
    int rounds = rounds(bench.plan());
    for (int round = 1; round <= rounds; round++) {
      bench.printProgress(row.id() + ", round " + round + " of " + rounds);
      try (ScratchDirectory files = bench.dataDirectory()) {
        try (KillableNodes nodes = KillableNodes.start(bench, size - 1, files.path())) {
          ours.add(FailoverTrials.first(bench, nodes, fault, round));
        }
        try (EtcdCluster members = EtcdCluster.start(bench, size, files.path())) {
          etcd.add(FailoverTrials.first(bench, members, fault, round));
        }
      }
    }
    return result(row, ours, etcd);
  }

  /** Election timeouts are random, so each round beyond those of a quick run is doubled. */
  static int rounds(Plan plan) {
    return plan.rounds() + Math.max(0, plan.rounds() - Plan.QUICK_ROUNDS);
  }

  static Result result(Row row, Series ours, Series etcd) {
    Operands operands = Operands.costs(row.divisor(), "s", ours, etcd);
    return Result.compared(
        row,
        operands,
        operands.describe()
            + " until the next confirmed write, in the median of "
            + operands.quorate().size()
            + " rounds; new clusters, disks, default settings");
  }
}
