package io.quorate.bench.rows;

import io.quorate.bench.peers.EtcdMembers;
import io.quorate.bench.peers.Killable;
import io.quorate.bench.peers.KillableNodes;
import io.quorate.bench.peers.RestlessClients;
import io.quorate.bench.results.Rates;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Samples;
import io.quorate.bench.tools.Scratch;
import io.quorate.loadgen.client.Refusal;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Write downtime after the leader is killed, with automatic failover only. */
public final class FailoverRows implements Experiment {
  private static final int ETCD_MEMBERS = 5;

  private static final int KILLS = 30;

  private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofMillis(20);

  @Override
  public Set<Row> rows() {
    return Set.of(Row.FAILOVER, Row.FAILOVER_SHORT_LEASE, Row.FAILOVER_ETCD);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws Refusal {
    if (wanted.contains(Row.FAILOVER)) {
      results.add(ours(Row.FAILOVER, bench, Map.of()));
    }
    if (wanted.contains(Row.FAILOVER_SHORT_LEASE)) {
      results.add(ours(Row.FAILOVER_SHORT_LEASE, bench, Map.of("LEASE_MS", "400")));
    }
    if (wanted.contains(Row.FAILOVER_ETCD)) {
      try (Scratch files = Scratch.below(bench.disk());
          EtcdMembers members = EtcdMembers.start(bench, ETCD_MEMBERS, files.directory())) {
        results.add(measureKills(Row.FAILOVER_ETCD, bench, members));
      }
    }
  }

  private static Result ours(Row row, Bench bench, Map<String, String> variables) throws Refusal {
    try (Scratch files = Scratch.below(bench.disk());
        KillableNodes nodes =
            KillableNodes.start(bench, Bench.FOLLOWERS, files.directory(), variables)) {
      return measureKills(row, bench, nodes);
    }
  }

  private static Result measureKills(Row row, Bench bench, Killable servers) throws Refusal {
    Rates seconds = new Rates();
    awaitRecovery(bench, servers);
    try (RestlessClients clients = RestlessClients.start(bench, servers)) {
      clients.confirmedAfter(System.nanoTime());
      for (int kill = 1; kill <= KILLS; kill++) {
        bench.say(row.word() + ", kill " + kill + " of " + KILLS);
        int leader = servers.leader();
        long killedNanos = System.nanoTime();
        servers.kill(leader);
        long goneNanos = System.nanoTime(); // until then, the leader may still confirm a write
        seconds.add((clients.confirmedAfter(goneNanos) - killedNanos) / 1e9);
        servers.restart(leader);
        awaitRecovery(bench, servers);
      }
    }
    Samples samples = seconds.samples();
    String measured =
        String.format(
            Locale.ROOT,
            "median of %d kills under load, the longest %.1f times as long; FSYNC=always",
            KILLS,
            samples.most() / samples.median());
    return Result.measured(row, samples, measured);
  }

  private static void awaitRecovery(Bench bench, Killable servers) throws Refusal {
    long deadlineNanos = System.nanoTime() + RECOVERY_TIMEOUT.toNanos();
    while (servers.leader() < 0 || !servers.isWhole()) {
      if (System.nanoTime() > deadlineNanos) {
        throw Refusal.failed(
            "after " + RECOVERY_TIMEOUT.toSeconds() + " s, not all servers are back with a leader");
      }
      bench.pause(POLL);
    }
  }
}
