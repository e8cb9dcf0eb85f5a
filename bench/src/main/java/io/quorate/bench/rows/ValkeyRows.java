package io.quorate.bench.rows;

import io.quorate.bench.peers.RealDisk;
import io.quorate.bench.peers.RedisReplicas;
import io.quorate.bench.peers.ReplicatedStore;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Scratch;
import io.quorate.bench.tools.WarmUp;
import io.quorate.bench.tools.Wrk;
import io.quorate.command.CommandException;
import io.quorate.loadgen.cluster.LocalCluster;
import java.time.Duration;
import java.util.Set;

/** PUT to six nodes that fsync, compared with Valkey that does, in alternating turns. */
public final class ValkeyRows implements Experiment {
  private static final int QUORUM = 3;
  private static final int BYTES = 64;

  /** Most code runs only once for each fsync, so six JVMs compile it for about two minutes. */
  private static final int WARM_UPS = 5;

  @Override
  public Set<Row> rows() {
    return Set.of(Row.PUT_VALKEY, Row.PUT_VALKEY_ONE, Row.PUT_TAIL);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    if (RealDisk.skipIfUnsuitable(bench.disk(), wanted, results)) {
      return;
    }
    try (Scratch data = Scratch.below(bench.disk());
        RedisReplicas valkey = RedisReplicas.startValkey(bench, Bench.FOLLOWERS, data.directory());
        LocalCluster cluster =
            bench.clusterOnDisk(Bench.FOLLOWERS, data.directory().resolve("quorate"), "always")) {
      ReplicatedStore ours = ReplicatedStore.of(cluster);
      bench.printProgress("PUT with fsync, warm-up");
      turn(bench, ours, Wrk.CONNECTIONS, bench.plan().warmup().multipliedBy(WARM_UPS));
      WarmUp.run(length -> turn(bench, ours, Wrk.CONNECTIONS, length).perSecond());
      if (wanted.contains(Row.PUT_VALKEY) || wanted.contains(Row.PUT_TAIL)) {
        Compared many = compare(bench, ours, valkey.store(), Wrk.CONNECTIONS);
        if (wanted.contains(Row.PUT_VALKEY)) {
          results.add(many.throughput(Row.PUT_VALKEY));
        }
        if (wanted.contains(Row.PUT_TAIL)) {
          results.add(many.tail());
        }
      }
      if (wanted.contains(Row.PUT_VALKEY_ONE)) {
        results.add(compare(bench, ours, valkey.store(), 1).throughput(Row.PUT_VALKEY_ONE));
      }
    }
  }

  private static ReplicatedStore.Turn turn(
      Bench bench, ReplicatedStore store, int connections, Duration length)
      throws CommandException {
    return store.putsFromThreads(bench, QUORUM, BYTES, connections, length);
  }

  private static Compared compare(
      Bench bench, ReplicatedStore ours, ReplicatedStore other, int connections)
      throws CommandException {
    Compared compared = new Compared(new WriteTurns(), new WriteTurns());
    turn(bench, ours, connections, bench.plan().warmup());
    turn(bench, other, connections, bench.plan().turn());
    for (int round = 1; round <= bench.plan().rounds(); round++) {
      bench.printRound("PUT with fsync, " + connections + " at a time", round);
      compared.ours().add(turn(bench, ours, connections, bench.plan().turn()));
      compared.other().add(turn(bench, other, connections, bench.plan().turn()));
    }
    return compared;
  }

  private record Compared(WriteTurns ours, WriteTurns other) {
    Result throughput(Row row) {
      int round = ours.perSecond().medianRound(other.perSecond());
      String measured =
          ours.perSecond().formatMedianRound(other.perSecond(), "writes/s")
              + "; CPU time for each: "
              + ours.formatMicros(round)
              + " / "
              + other.formatMicros(round);
      return Result.measured(row, ours.perSecond().dividedBy(other.perSecond()), measured);
    }

    Result tail() {
      String measured =
          ours.p99Micros().formatMedianRound(ours.p50Micros(), "µs")
              + "; Valkey "
              + other.p99Micros().formatMedianRound(other.p50Micros(), "µs");
      return Result.measured(Row.PUT_TAIL, ours.p99Micros().dividedBy(ours.p50Micros()), measured);
    }
  }
}
