package io.quorate.bench.builds;

import io.quorate.bench.app.Application;
import io.quorate.bench.peers.KillableNodes;
import io.quorate.bench.tools.Bench;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import site.ycsb.WorkloadException;

/**
 * Three nodes of one build, and the application that loads them. The applications of both builds
 * run in this JVM, so they share their compiled code and the collector's pauses.
 */
final class LoadedCluster implements AutoCloseable {
  private static final double MICROS_PER_SECOND = 1e6;

  private final Bench bench;
  private final KillableNodes nodes;
  private final int leader;
  private final NodeUrl leaderUrl;
  private final long epoch;
  private final Application application;

  /** Waits until the nodes have a leader. The caller remains responsible for stopping them. */
  LoadedCluster(Bench bench, KillableNodes nodes) throws CommandException {
    this.bench = bench;
    this.nodes = nodes;
    leaderUrl = nodes.awaitLeader(bench);
    leader = nodes.urls().indexOf(leaderUrl);
    epoch = bench.statusNumber(leaderUrl, "epoch");
    try {
      application = Application.ofQuorate(leaderUrl.port());
    } catch (WorkloadException failed) {
      throw CommandException.failed("cannot set up YCSB: " + failed.getMessage());
    }
  }

  void insertRecords() throws ExecutionException, InterruptedException {
    application.insertRecords();
  }

  Turn run(Application.Load load, Duration length)
      throws CommandException, ExecutionException, InterruptedException {
    List<CpuTime> before = cpuTimes();
    long startNanos = System.nanoTime();
    double perSecond = application.run(load, length);
    double operations = perSecond * (System.nanoTime() - startNanos) / 1e9;
    List<CpuTime> after = cpuTimes();
    if (bench.statusNumber(leaderUrl, "epoch") != epoch) {
      throw CommandException.failed("a cluster held an election: measure on an idle machine");
    }
    double clusterSeconds = 0;
    double compilerSeconds = 0;
    for (int node = 0; node < after.size(); node++) {
      clusterSeconds += after.get(node).otherSecondsSince(before.get(node));
      compilerSeconds += after.get(node).compilerSecondsSince(before.get(node));
    }
    double leaderSeconds = after.get(leader).otherSecondsSince(before.get(leader));
    double scale = MICROS_PER_SECOND / operations;
    return new Turn(
        perSecond, leaderSeconds * scale, clusterSeconds * scale, compilerSeconds * scale);
  }

  private List<CpuTime> cpuTimes() throws CommandException {
    List<CpuTime> times = new ArrayList<>();
    for (int node = 0; node < nodes.urls().size(); node++) {
      times.add(CpuTime.of(nodes.processes(node).get(0).pid()));
    }
    return times;
  }

  @Override
  public void close() {
    application.close();
  }
}
