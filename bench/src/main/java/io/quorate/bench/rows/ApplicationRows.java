package io.quorate.bench.rows;

import io.quorate.bench.app.Application.Load;
import io.quorate.bench.app.Application.Store;
import io.quorate.bench.app.ApplicationProcess;
import io.quorate.bench.peers.EtcdCluster;
import io.quorate.bench.peers.KillableNodes;
import io.quorate.bench.peers.RealDisk;
import io.quorate.bench.peers.RedisReplicas;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Scratch;
import io.quorate.bench.tools.Tool;
import io.quorate.charts.EnumNames;
import io.quorate.command.CommandException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Throughput through each system's own Java client, in alternating turns: three servers with fsync
 * and otherwise default settings.
 */
public final class ApplicationRows implements Experiment {
  private static final int FOLLOWERS = 2;

  /** Quorate has four JVMs that compile their code, and the other systems have one. */
  private static final int OWN_WARM_UPS = 3;

  private static final List<Compared> COMPARED =
      List.of(
          new Compared(Row.YCSB_A, Load.YCSB_A, Store.VALKEY),
          new Compared(Row.YCSB_B, Load.YCSB_B, Store.VALKEY),
          new Compared(Row.ASYNC, Load.ASYNC_PUTS, Store.VALKEY),
          new Compared(Row.YCSB_A_ETCD, Load.YCSB_A, Store.ETCD),
          new Compared(Row.YCSB_B_ETCD, Load.YCSB_B, Store.ETCD),
          new Compared(Row.ASYNC_ETCD, Load.ASYNC_PUTS, Store.ETCD));

  private record Compared(Row row, Load load, Store other) {}

  @Override
  public Set<Row> rows() {
    return COMPARED.stream().map(Compared::row).collect(Collectors.toSet());
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    if (RealDisk.skipIfUnsuitable(bench.disk(), wanted, results)) {
      return;
    }
    Map<Store, ApplicationProcess> clients = new EnumMap<>(Store.class);
    try (Scratch data = Scratch.below(bench.disk());
        KillableNodes nodes = KillableNodes.start(bench, FOLLOWERS, data.directory(), Map.of());
        RedisReplicas valkey =
            Peer.start(
                Tool.VALKEY,
                wanted,
                bench,
                results,
                () -> RedisReplicas.startValkey(bench, FOLLOWERS, data.directory()));
        EtcdCluster etcd =
            Peer.start(
                Tool.ETCD,
                wanted,
                bench,
                results,
                () -> EtcdCluster.start(bench, FOLLOWERS + 1, data.directory()))) {
      clients.put(
          Store.QUORATE,
          new ApplicationProcess(bench, Store.QUORATE, nodes.awaitLeader(bench).port()));
      if (valkey != null) {
        clients.put(
            Store.VALKEY, new ApplicationProcess(bench, Store.VALKEY, valkey.store().port()));
      }
      if (etcd != null) {
        clients.put(
            Store.ETCD, new ApplicationProcess(bench, Store.ETCD, etcd.awaitLeader(bench).port()));
      }
      Set<Row> remaining = results.remaining(wanted);
      compare(
          bench,
          clients,
          COMPARED.stream().filter(each -> remaining.contains(each.row())).toList(),
          results);
    } finally {
      clients.values().forEach(ApplicationProcess::close);
    }
  }

  private static void compare(
      Bench bench, Map<Store, ApplicationProcess> clients, List<Compared> rows, Results results)
      throws CommandException {
    List<Load> loads = rows.stream().map(Compared::load).distinct().toList();
    for (var client : clients.entrySet()) {
      bench.printProgress("warming up " + EnumNames.of(client.getKey()) + " and its Java client");
      for (int pass = 0; pass < (client.getKey() == Store.QUORATE ? OWN_WARM_UPS : 1); pass++) {
        for (Load load : loads) {
          client
              .getValue()
              .perSecond(load, bench.plan().warmup().multipliedBy(2).dividedBy(loads.size()));
        }
      }
    }
    for (Load load : loads) {
      Map<Store, Series> rates = turns(bench, clients, load);
      Series ours = Objects.requireNonNull(rates.get(Store.QUORATE));
      for (Compared compared : rows) {
        if (compared.load() == load) {
          results.add(
              Result.ratio(
                  compared.row(),
                  ours,
                  Objects.requireNonNull(rates.get(compared.other())),
                  "operations/s"));
        }
      }
    }
  }

  /** Round 0 is discarded: the JVMs may recompile code after a change of the load. */
  private static Map<Store, Series> turns(
      Bench bench, Map<Store, ApplicationProcess> clients, Load load) throws CommandException {
    Map<Store, Series> rates = new EnumMap<>(Store.class);
    for (int round = 0; round <= bench.plan().rounds(); round++) {
      bench.printRound(EnumNames.of(load), round);
      for (var client : clients.entrySet()) {
        double rate = client.getValue().perSecond(load, bench.plan().turn());
        if (round > 0) {
          rates.computeIfAbsent(client.getKey(), first -> new Series()).add(rate);
        }
      }
    }
    return rates;
  }
}
