package io.quorate.bench.rows;

import io.quorate.bench.peers.DelayRelay;
import io.quorate.bench.peers.EtcdCluster;
import io.quorate.bench.peers.KillableCluster;
import io.quorate.bench.peers.KillableNodes;
import io.quorate.bench.peers.RealDisk;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Tool;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Write latency of three nodes with disks that a {@link DelayRelay} separates. They take turns with
 * etcd behind the same relay.
 */
public final class RoundTripRows implements Experiment {
  private static final String EXPERIMENT = "distant followers";
  private static final int FOLLOWERS = 2;
  private static final List<Integer> CLIENTS = List.of(1, 4, 64);

  /** Few clients make small batches, so the code that runs once per batch is compiled sooner. */
  private static final int WARM_UP_CLIENTS = 4;

  private static final List<Distance> DISTANCES =
      List.of(
          new Distance(20, Row.RTT_PUT_20, Row.RTT_ETCD_20),
          new Distance(200, Row.RTT_PUT_200, Row.RTT_ETCD_200));

  /** A round trip, and the rows that are measured at it. */
  private record Distance(int millis, Row put, Row etcd) {
    Duration roundTrip() {
      return Duration.ofMillis(millis);
    }

    Stream<Row> rows() {
      return Stream.of(put, etcd);
    }
  }

  @Override
  public Set<Row> rows() {
    return DISTANCES.stream().flatMap(Distance::rows).collect(Collectors.toSet());
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    if (RealDisk.skipIfUnsuitable(bench.disk(), wanted, results)) {
      return;
    }
    try (ScratchDirectory data = bench.dataDirectory();
        DelayRelay relay = new DelayRelay();
        KillableNodes ours = KillableNodes.start(bench, FOLLOWERS, data.path(), relay);
        EtcdCluster etcd =
            Peer.start(
                Tool.ETCD,
                wanted,
                bench,
                results,
                () -> EtcdCluster.start(bench, FOLLOWERS + 1, data.path(), relay))) {
      bench.printProgress("real delays, warm-up");
      Duration warmUp = bench.plan().warmup();
      ours.timePuts(WARM_UP_CLIENTS, Duration.ZERO, warmUp.multipliedBy(2));
      results.addWarmUp(EXPERIMENT, "Quorate", warmUp.multipliedBy(2));
      if (etcd != null) {
        etcd.timePuts(WARM_UP_CLIENTS, Duration.ZERO, warmUp);
        results.addWarmUp(EXPERIMENT, "etcd", warmUp);
      }
      for (Distance distance : DISTANCES) {
        if (distance.rows().noneMatch(wanted::contains)) {
          continue;
        }
        relay.setRoundTrip(distance.roundTrip());
        EtcdCluster other = wanted.contains(distance.etcd()) ? etcd : null;
        adapt(bench, distance, "Quorate", ours, results);
        if (other != null) {
          adapt(bench, distance, "etcd", other, results);
        }
        puts(bench, distance, ours, other).stream()
            .filter(result -> wanted.contains(result.row()))
            .forEach(results::add);
      }
    }
  }

  /** Lets the links of a cluster adapt to a new round trip. */
  private static void adapt(
      Bench bench, Distance distance, String system, KillableCluster cluster, Results results)
      throws CommandException {
    Duration length = bench.plan().warmup().dividedBy(2);
    cluster.timePuts(Collections.max(CLIENTS), distance.roundTrip(), length);
    results.addWarmUp(EXPERIMENT, system + " at " + distance.millis() + " ms", length);
  }

  private static List<Result> puts(
      Bench bench, Distance distance, KillableNodes ours, @Nullable EtcdCluster etcd)
      throws CommandException {
    LatencyRatios toRoundTrip = new LatencyRatios();
    LatencyRatios toEtcd = new LatencyRatios();
    for (int round = 1; round <= bench.plan().rounds(); round++) {
      bench.printRound("writes at " + distance.millis() + " ms", round);
      for (int clients : CLIENTS) {
        double millis = putMillis(bench, distance, ours, clients);
        toRoundTrip.add(label(clients), millis, distance.millis());
        if (etcd != null) {
          toEtcd.add(label(clients), millis, putMillis(bench, distance, etcd, clients));
        }
      }
    }
    Result put = toRoundTrip.highest(distance.put());
    return etcd == null ? List.of(put) : List.of(put, toEtcd.highest(distance.etcd()));
  }

  /** Without pauses, clients would fall into step and share one batch for each round trip. */
  private static double putMillis(
      Bench bench, Distance distance, KillableCluster cluster, int clients)
      throws CommandException {
    return cluster
            .timePuts(clients, distance.roundTrip(), bench.plan().turn())
            .getValueAtPercentile(50)
        / 1e6;
  }

  private static String label(int clients) {
    return clients == 1 ? "1 client" : clients + " clients";
  }
}
