package io.quorate.bench.rows;

import io.quorate.bench.peers.FailoverClients;
import io.quorate.bench.peers.Fault;
import io.quorate.bench.peers.KillableCluster;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import java.time.Duration;
import java.util.List;

/** Repeats a fault on one cluster, which has clients only during a trial. */
final class FailoverTrials {

  private static final Duration MIN_LOAD = Duration.ofSeconds(1);

  /**
   * A restarted node does not vote for 2.1 s, since its earlier process may have given a read
   * lease. Counted from the recovery, so that the time a JVM takes to start does not shorten the
   * wait.
   */
  private static final Duration MIN_UPTIME = Duration.ofMillis(2_500);

  /** Time for the work after a start, which all servers do on the same cores. */
  private static final Duration NEW_CLUSTER_IDLE = Duration.ofSeconds(4);

  /** Multiples of the golden ratio spread evenly over a second and over any heartbeat interval. */
  private static final double PHASE_STEP = (Math.sqrt(5) - 1) / 2;

  private final Bench bench;
  private final KillableCluster servers;
  private final Fault fault;
  private final Series seconds = new Series();

  /** When all servers were first seen running after the latest start or restart. */
  private long recoveredNanos;

  /** Waits until the cluster is ready for the first trial. */
  FailoverTrials(Bench bench, KillableCluster servers, Fault fault) throws CommandException {
    this.bench = bench;
    this.servers = servers;
    this.fault = fault;
    awaitRecovery();
    recoveredNanos = System.nanoTime();
  }

  /** The time from each fault to the next confirmed write. */
  Series seconds() {
    return seconds;
  }

  /** Injects the fault under load, restarts its victims, and waits for the cluster to recover. */
  void run(int round) throws CommandException {
    for (int victim : injectFault(round)) {
      servers.restart(victim);
    }
    awaitRecovery();
    recoveredNanos = System.nanoTime();
  }

  /**
   * Measures the first failover of a new cluster, in seconds. Then kills all servers, because a
   * graceful stop would wait for a transfer of the leadership.
   */
  static double first(Bench bench, KillableCluster servers, Fault fault, int round)
      throws CommandException {
    FailoverTrials trial = new FailoverTrials(bench, servers, fault);
    bench.pause(NEW_CLUSTER_IDLE);
    trial.injectFault(round);
    for (int server = 0; server < servers.urls().size(); server++) {
      servers.kill(server);
    }
    return trial.seconds.samples().median();
  }

  /** Records the downtime, and returns the victims. */
  private List<Integer> injectFault(int round) throws CommandException {
    try (FailoverClients clients = FailoverClients.start(bench, servers)) {
      clients.confirmedAfter(System.nanoTime());
      bench.pause(loadBeforeFault(round, Duration.ofNanos(System.nanoTime() - recoveredNanos)));
      List<Integer> victims = fault.victims(awaitRecovery(), servers.urls().size(), round);
      seconds.add(secondsWithoutWrites(clients, victims));
      return victims;
    }
  }

  /** How long the clients write before the fault, if the cluster recovered {@code uptime} ago. */
  static Duration loadBeforeFault(int round, Duration uptime) {
    long nanos = Math.max(MIN_LOAD.toNanos(), MIN_UPTIME.minus(uptime).toNanos());
    return Duration.ofNanos(nanos + Math.round(((round * PHASE_STEP) % 1) * 1e9));
  }

  /** The victims have exited afterwards, even after a failure: a frozen process ignores SIGTERM. */
  private double secondsWithoutWrites(FailoverClients clients, List<Integer> victims)
      throws CommandException {
    List<ProcessHandle> processes =
        victims.stream().flatMap(victim -> servers.processes(victim).stream()).toList();
    try {
      long faultNanos = System.nanoTime();
      fault.inject(bench, processes);
      long signalledNanos = System.nanoTime(); // until then, the leader may still confirm a write
      return (clients.confirmedAfter(signalledNanos) - faultNanos) / 1e9;
    } finally {
      for (int victim : victims) {
        servers.kill(victim);
      }
    }
  }

  /** Waits until all servers have caught up, and returns the leader. */
  private int awaitRecovery() throws CommandException {
    return servers.urls().indexOf(servers.awaitLeader(bench));
  }
}
