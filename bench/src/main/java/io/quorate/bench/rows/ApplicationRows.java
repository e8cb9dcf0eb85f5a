package io.quorate.bench.rows;

import io.quorate.bench.app.Application.Load;
import io.quorate.bench.app.Application.Store;
import io.quorate.bench.app.ApplicationProcess;
import io.quorate.bench.peers.EtcdCluster;
import io.quorate.bench.peers.KillableNodes;
import io.quorate.bench.peers.RealDisk;
import io.quorate.bench.peers.ValkeyReplicas;
import io.quorate.bench.peers.ZooKeeperEnsemble;
import io.quorate.bench.results.Operands;
import io.quorate.bench.results.OperationCost;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.rows.CostMeter.Subject;
import io.quorate.bench.rows.Workload.Comparison;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Plan;
import io.quorate.bench.tools.Tool;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Throughput through each system's own Java client, in alternating turns: three servers with fsync
 * and otherwise default settings. A system with several contenders counts with its fastest.
 */
public final class ApplicationRows implements Experiment {
  private static final int FOLLOWERS = 2;

  private static final List<Store> VALKEY = List.of(Store.JEDIS, Store.LETTUCE);

  /** The load of each workload, by the row that names it. */
  public static Map<Row, Load> loads() {
    return new EnumMap<>(
        Workload.ALL.stream().collect(Collectors.toMap(Workload::row, Workload::load)));
  }

  @Override
  public Set<Row> rows() {
    return comparisons().map(Comparison::row).collect(Collectors.toSet());
  }

  private static Stream<Comparison> comparisons() {
    return Workload.ALL.stream().flatMap(workload -> workload.comparisons().stream());
  }

  private static List<Row> rowsOf(Store store, Set<Row> wanted) {
    return comparisons()
        .filter(each -> each.others().stream().anyMatch(other -> other.store() == store))
        .map(Comparison::row)
        .filter(wanted::contains)
        .toList();
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    if (RealDisk.skipIfUnsuitable(bench.disk(), wanted, results)) {
      return;
    }
    Map<Store, ApplicationProcess> clients = new EnumMap<>(Store.class);
    try (ScratchDirectory data = bench.dataDirectory();
        KillableNodes nodes = KillableNodes.start(bench, FOLLOWERS, data.path());
        ValkeyReplicas valkey =
            Peer.start(
                Tool.VALKEY,
                wanted,
                bench,
                results,
                () -> ValkeyReplicas.start(bench, FOLLOWERS, data.path()));
        EtcdCluster etcd =
            Peer.start(
                Tool.ETCD,
                wanted,
                bench,
                results,
                () -> EtcdCluster.start(bench, FOLLOWERS + 1, data.path()));
        ZooKeeperEnsemble zooKeeper =
            Peer.start(
                rowsOf(Store.ZOOKEEPER, wanted),
                bench,
                results,
                () -> ZooKeeperEnsemble.start(bench, FOLLOWERS + 1, data.path()))) {
      clients.put(
          Store.QUORATE,
          new ApplicationProcess(bench, Store.QUORATE, nodes.awaitLeader(bench).port()));
      if (valkey != null) {
        for (Store store : VALKEY) {
          clients.put(store, new ApplicationProcess(bench, store, valkey.store().port()));
        }
      }
      if (etcd != null) {
        clients.put(
            Store.JETCD,
            new ApplicationProcess(bench, Store.JETCD, etcd.awaitLeader(bench).port()));
      }
      if (zooKeeper != null) {
        clients.put(
            Store.ZOOKEEPER,
            new ApplicationProcess(bench, Store.ZOOKEEPER, zooKeeper.awaitLeaderPort(bench)));
      }
      List<Workload> workloads = Workload.forRows(results.remaining(wanted));
      for (var client : clients.entrySet()) {
        results.addWarmUp(
            "Java applications",
            client.getKey().label(),
            warmUp(bench, client.getKey(), client.getValue(), workloads));
      }
      for (Workload workload : workloads) {
        bench.printProgress(workload.row().id() + ", discarded round");
        for (Contender contender : workload.contenders()) {
          ApplicationProcess client = Objects.requireNonNull(clients.get(contender.store()));
          // The JVMs may recompile code after a change of the load, and counting slows them down.
          if (valkey != null && isCounted(workload, contender)) {
            List<Subject> servers =
                contender.store() == Store.QUORATE ? subjects(bench, nodes) : subjects(valkey);
            countedTurn(bench, workload.row(), contender, client, servers)
                .forEach(results::addCost);
          } else {
            client.perSecond(contender.load(), bench.plan().forApplications().turn());
          }
        }
        againstFastest(workload, turns(bench, clients, workload)).forEach(results::add);
      }
    } finally {
      clients.values().forEach(ApplicationProcess::close);
    }
  }

  /** Runs each load that the client will get, and returns the time of them all. */
  private static Duration warmUp(
      Bench bench, Store store, ApplicationProcess client, List<Workload> workloads)
      throws CommandException {
    bench.printProgress("warming up " + store.label());
    List<Load> loads =
        workloads.stream()
            .flatMap(workload -> workload.contenders().stream())
            .filter(contender -> contender.store() == store)
            .map(Contender::load)
            .toList();
    int passes = warmUpPasses(store);
    Duration passLength = bench.plan().warmup().multipliedBy(2);
    for (int pass = 0; pass < passes; pass++) {
      for (Load load : loads) {
        client.perSecond(load, passLength.dividedBy(loads.size()));
      }
    }
    return passLength.multipliedBy(passes);
  }

  /**
   * Quorate and ZooKeeper have four JVMs that compile their code, and the other systems have one.
   * That of jetcd makes the fewest calls per second, so its code takes longer to become hot.
   */
  private static int warmUpPasses(Store store) {
    return switch (store) {
      case QUORATE, ZOOKEEPER -> 3;
      case JETCD -> 2;
      case JEDIS, LETTUCE -> 1;
    };
  }

  /** Compares Quorate, in each row, with the contender against which its median ratio is lowest. */
  static List<Result> againstFastest(Workload workload, Map<Contender, Series> rates) {
    Series ours = Objects.requireNonNull(rates.get(workload.ours()));
    return workload.comparisons().stream()
        .map(comparison -> againstFastest(comparison, ours, rates))
        .toList();
  }

  /** The result describes all contenders of the row. */
  private static Result againstFastest(
      Comparison comparison, Series ours, Map<Contender, Series> rates) {
    List<Operands> fastestFirst =
        comparison.others().stream()
            .map(
                other ->
                    Operands.rates(
                        other.label(),
                        "operations/s",
                        ours,
                        Objects.requireNonNull(rates.get(other))))
            .sorted(Comparator.comparingDouble(operands -> operands.ratios().median()))
            .toList();
    String measured =
        fastestFirst.stream()
            .map(operands -> operands.peer() + ": " + operands.describe())
            .collect(Collectors.joining("; "));
    return Result.compared(
        comparison.row(),
        fastestFirst.get(0),
        measured + "; rounds: " + ours.samples().values().size());
  }

  /** Costs are counted for both sides of a comparison with Valkey. */
  private static boolean isCounted(Workload workload, Contender contender) {
    return workload.row().tools().contains(Tool.VALKEY) && contender.store() != Store.ZOOKEEPER;
  }

  private static List<Subject> subjects(Bench bench, KillableNodes nodes) throws CommandException {
    int leader = nodes.urls().indexOf(nodes.awaitLeader(bench));
    int follower = leader == 0 ? 1 : 0;
    return List.of(
        new Subject("leader", nodes.processes(leader).get(0).pid(), true),
        new Subject("follower", nodes.processes(follower).get(0).pid(), true));
  }

  private static List<Subject> subjects(ValkeyReplicas valkey) throws CommandException {
    return List.of(
        new Subject("leader", valkey.pid(0), false), new Subject("follower", valkey.pid(1), false));
  }

  /** Runs one turn, and returns what an operation cost the client and these servers. */
  private static List<OperationCost> countedTurn(
      Bench bench, Row row, Contender contender, ApplicationProcess client, List<Subject> servers)
      throws CommandException {
    List<CostMeter> meters =
        Stream.concat(Stream.of(new Subject("client", client.pid(), true)), servers.stream())
            .map(subject -> new CostMeter(subject, bench.scratch()))
            .toList();
    try {
      Duration turn = bench.plan().forApplications().turn();
      double operations = client.perSecond(contender.load(), turn) * turn.toMillis() / 1e3;
      return meters.stream().map(meter -> meter.stop(row, contender.label(), operations)).toList();
    } finally {
      meters.forEach(CostMeter::close);
    }
  }

  private static Map<Contender, Series> turns(
      Bench bench, Map<Store, ApplicationProcess> clients, Workload workload)
      throws CommandException {
    Map<Contender, Series> rates = new HashMap<>();
    Plan plan = bench.plan().forApplications();
    for (int round = 1; round <= plan.rounds(); round++) {
      bench.printProgress(workload.row().id() + ", round " + round + " of " + plan.rounds());
      for (Contender contender : workload.contenders()) {
        ApplicationProcess client = Objects.requireNonNull(clients.get(contender.store()));
        double rate = client.perSecond(contender.load(), plan.turn());
        rates.computeIfAbsent(contender, first -> new Series()).add(rate);
      }
    }
    return rates;
  }
}
