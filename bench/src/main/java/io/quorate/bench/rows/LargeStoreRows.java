package io.quorate.bench.rows;

import io.quorate.bench.peers.HttpWrites;
import io.quorate.bench.peers.KeyLoader;
import io.quorate.bench.peers.LargeLoad;
import io.quorate.bench.peers.RealDisk;
import io.quorate.bench.peers.ReplicatedStore;
import io.quorate.bench.peers.ValkeyReplicas;
import io.quorate.bench.peers.ValkeySets;
import io.quorate.bench.results.Operands;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.ProcFile;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.cluster.LocalCluster;
import io.quorate.loadgen.cluster.ScratchDirectory;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Three nodes with disks under a {@link LargeLoad}, and then three servers of Valkey. Each round
 * has new servers. An election or a failed request fails the rows.
 */
public final class LargeStoreRows implements Experiment {
  private static final int FOLLOWERS = 2;
  private static final List<String> HEAP = List.of("-Xmx2g");

  private static final String PEER = "Valkey";

  /** The rounds of one system. */
  private record Rounds(Series waitSeconds, Series megabytes, Series keysPerSecond) {
    Rounds() {
      this(new Series(), new Series(), new Series());
    }
  }

  @Override
  public Set<Row> rows() {
    return Set.of(Row.LARGE_WAIT, Row.LARGE_MEMORY, Row.LARGE_RATE);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    if (!ProcFile.isAvailable()) {
      wanted.forEach(
          row -> results.add(Result.skipped(row, "resident memory is available only on Linux")));
      return;
    }
    if (RealDisk.skipIfUnsuitable(bench.disk(), wanted, results)) {
      return;
    }
    Rounds ours = new Rounds();
    Rounds other = new Rounds();
    for (int round = 1; round <= bench.plan().rounds(); round++) {
      bench.printRound("a large store", round);
      quorate(bench, ours);
      valkey(bench, other);
    }
    Map<Row, Operands> compared =
        Map.of(
            Row.LARGE_WAIT, Operands.costs(PEER, "s", ours.waitSeconds(), other.waitSeconds()),
            Row.LARGE_MEMORY, Operands.costs(PEER, "MB", ours.megabytes(), other.megabytes()),
            Row.LARGE_RATE,
                Operands.rates(PEER, "keys/s", ours.keysPerSecond(), other.keysPerSecond()));
    for (Row row : wanted) {
      Operands operands = Objects.requireNonNull(compared.get(row));
      String measured =
          String.format(
              Locale.ROOT,
              "Quorate / Valkey: %s, with %,d keys",
              operands.describe(),
              bench.plan().largeStoreKeys());
      results.add(Result.compared(row, operands, measured));
    }
  }

  private static void quorate(Bench bench, Rounds rounds) throws CommandException {
    try (ScratchDirectory data = bench.dataDirectory();
        LocalCluster cluster =
            bench.withHeap(HEAP).clusterOnDisk(FOLLOWERS, data.path(), "always")) {
      long epoch = bench.statusNumber(cluster.leader(), "epoch");
      ReplicatedStore store = ReplicatedStore.of(cluster);
      load(bench, store, HttpWrites.dialect(store.port()), rounds);
      long version = bench.statusNumber(cluster.leader(), "last_version");
      for (NodeUrl follower : cluster.followers()) {
        KeyLoader.awaitStatus(bench, follower, "applied_version", version);
        if (bench.statusNumber(follower, "epoch") != epoch) {
          throw CommandException.failed("the load caused an election");
        }
      }
    }
  }

  private static void valkey(Bench bench, Rounds rounds) throws CommandException {
    try (ScratchDirectory data = bench.dataDirectory();
        ValkeyReplicas valkey = ValkeyReplicas.start(bench, FOLLOWERS, data.path())) {
      load(bench, valkey.store(), ValkeySets.DIALECT, rounds);
    }
  }

  private static void load(
      Bench bench, ReplicatedStore store, LargeLoad.Dialect dialect, Rounds rounds)
      throws CommandException {
    LargeLoad.Outcome outcome = LargeLoad.run(bench, store, dialect, bench.plan().largeStoreKeys());
    long leader = store.processes().get(store.processes().size() - 1).pid();
    rounds.megabytes().add(ProcFile.residentMegabytesOfLargest(leader));
    rounds.waitSeconds().add(outcome.longestWriteSeconds());
    rounds.keysPerSecond().add(outcome.keysPerSecond());
  }
}
