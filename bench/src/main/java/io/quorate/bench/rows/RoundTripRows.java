package io.quorate.bench.rows;

import io.quorate.bench.peers.DelayRelay;
import io.quorate.bench.peers.EtcdCluster;
import io.quorate.bench.peers.KillableCluster;
import io.quorate.bench.peers.KillableNodes;
import io.quorate.bench.peers.Network;
import io.quorate.bench.peers.RealDisk;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Scratch;
import io.quorate.bench.tools.Tool;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.WriteMeasurement;
import io.quorate.loadgen.cluster.DelayRange;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Write latency of three nodes with disks that a {@link DelayRelay} separates. They take turns with
 * etcd behind the same relay, and with nodes that inject the same delay. Those have a relay without
 * delay, so that the extra hops cost both the same.
 */
public final class RoundTripRows implements Experiment {
  private static final int FOLLOWERS = 2;
  private static final List<Integer> CLIENTS = List.of(1, 4, 64);

  /** The connections of a sweep's light and loaded passes. */
  private static final List<Integer> SWEEP_CONNECTIONS = List.of(1, 20);

  /** Few clients make small batches, so the code that runs once per batch is compiled sooner. */
  private static final int WARM_UP_CLIENTS = 4;

  private static final List<Distance> DISTANCES =
      List.of(
          new Distance(20, Row.RTT_PUT_20, Row.RTT_ETCD_20, Row.RTT_SWEEP_20),
          new Distance(200, Row.RTT_PUT_200, Row.RTT_ETCD_200, Row.RTT_SWEEP_200));

  /** A round trip, and the rows that are measured at it. */
  private record Distance(int millis, Row put, Row etcd, Row sweep) {
    Duration roundTrip() {
      return Duration.ofMillis(millis);
    }

    Stream<Row> rows() {
      return Stream.of(put, etcd, sweep);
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
    boolean sweeps = DISTANCES.stream().map(Distance::sweep).anyMatch(wanted::contains);
    try (Scratch data = Scratch.below(bench.disk());
        DelayRelay relay = new DelayRelay();
        DelayRelay undelayed = new DelayRelay();
        KillableNodes ours = start(bench, data, relay);
        KillableNodes injecting = sweeps ? start(bench, data, undelayed) : null;
        EtcdCluster etcd =
            Peer.start(
                Tool.ETCD,
                wanted,
                bench,
                results,
                () -> EtcdCluster.start(bench, FOLLOWERS + 1, data.directory(), relay))) {
      bench.printProgress("real delays, warm-up");
      Duration warmUp = bench.plan().warmup();
      ours.timePuts(WARM_UP_CLIENTS, Duration.ZERO, warmUp.multipliedBy(2));
      if (injecting != null) {
        bench.setDelay(injecting.awaitLeader(bench), Bench.DELAY);
        injecting.timePuts(WARM_UP_CLIENTS, Duration.ZERO, warmUp.multipliedBy(2));
      }
      if (etcd != null) {
        etcd.timePuts(WARM_UP_CLIENTS, Duration.ZERO, warmUp);
      }
      for (Distance distance : DISTANCES) {
        if (distance.rows().noneMatch(wanted::contains)) {
          continue;
        }
        relay.setRoundTrip(distance.roundTrip());
        // Lets the links adapt to the new round trip.
        ours.timePuts(Collections.max(CLIENTS), distance.roundTrip(), warmUp.dividedBy(2));
        if (wanted.contains(distance.put()) || wanted.contains(distance.etcd())) {
          puts(bench, distance, ours, wanted.contains(distance.etcd()) ? etcd : null).stream()
              .filter(result -> wanted.contains(result.row()))
              .forEach(results::add);
        }
        if (injecting != null && wanted.contains(distance.sweep())) {
          results.add(
              sweep(bench, distance, ours.awaitLeader(bench), injecting.awaitLeader(bench)));
        }
      }
    }
  }

  private static KillableNodes start(Bench bench, Scratch data, Network network)
      throws CommandException {
    return KillableNodes.start(
        bench, FOLLOWERS, Scratch.below(data.directory()).directory(), Map.of(), network);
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

  private static Result sweep(Bench bench, Distance distance, NodeUrl real, NodeUrl injecting)
      throws CommandException {
    bench.setDelay(injecting, new DelayRange(distance.millis(), distance.millis()));
    LatencyRatios ratios = new LatencyRatios();
    for (int round = 1; round <= bench.plan().rounds(); round++) {
      bench.printRound("real and injected " + distance.millis() + " ms", round);
      for (int connections : SWEEP_CONNECTIONS) {
        for (int quorum = 1; quorum <= FOLLOWERS; quorum++) {
          ratios.add(
              "w=" + quorum + ", " + label(connections),
              passMillis(bench, real, quorum, connections),
              passMillis(bench, injecting, quorum, connections));
        }
      }
    }
    return ratios.largestDifference(distance.sweep());
  }

  private static double passMillis(Bench bench, NodeUrl leader, int quorum, int connections)
      throws CommandException {
    WriteMeasurement pass = new WriteMeasurement(bench.client(), leader, quorum, bench.context());
    return pass.closedLoop(connections, bench.plan().turn().dividedBy(2)).p50Us() / 1e3;
  }

  private static String label(int clients) {
    return clients == 1 ? "1 client" : clients + " clients";
  }
}
