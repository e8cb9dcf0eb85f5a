package io.quorate.bench.rows;

import io.quorate.bench.peers.Follower;
import io.quorate.bench.peers.FollowerRecovery;
import io.quorate.bench.peers.KeyLoader;
import io.quorate.bench.peers.LargeLoad;
import io.quorate.bench.peers.QuorateFollower;
import io.quorate.bench.peers.RealDisk;
import io.quorate.bench.peers.ReplicatedStore;
import io.quorate.bench.peers.ValkeyReplicas;
import io.quorate.bench.results.Operands;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.BackgroundWork;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.ProcFile;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Three nodes with disks under a {@link LargeLoad}, and then three servers of Valkey. Each round
 * has new servers. After the load, one follower is refilled and the other is restarted, if those
 * rows are wanted. An election or a failed request fails the rows.
 */
public final class LargeStoreRows implements Experiment {
  private static final int FOLLOWERS = 2;
  private static final List<String> HEAP = List.of("-Xmx2g");

  private static final String PEER = "Valkey";

  /** The rounds of one system. */
  private static final class Rounds {
    private final Map<Row, Series> byRow = new EnumMap<>(Row.class);

    Series of(Row row) {
      return byRow.computeIfAbsent(row, unused -> new Series());
    }
  }

  @Override
  public Set<Row> rows() {
    return Set.of(
        Row.LARGE_WAIT,
        Row.LARGE_MEMORY,
        Row.LARGE_RATE,
        Row.LARGE_FILL,
        Row.LARGE_RESTART,
        Row.LARGE_REFILL);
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
      quorate(bench, wanted, ours);
      valkey(bench, wanted, other);
    }
    for (Row row : wanted) {
      Operands operands = operands(row, ours.of(row), other.of(row));
      String measured =
          String.format(
              Locale.ROOT,
              "Quorate / Valkey: %s, with %,d keys",
              operands.describe(),
              bench.plan().largeStoreKeys());
      results.add(Result.compared(row, operands, measured));
    }
  }

  private static Operands operands(Row row, Series ours, Series other) {
    return switch (row) {
      case LARGE_RATE -> Operands.rates(PEER, "keys/s", ours, other);
      case LARGE_MEMORY -> Operands.costs(PEER, "MB", ours, other);
      default -> Operands.costs(PEER, "s", ours, other);
    };
  }

  private static void quorate(Bench bench, Set<Row> wanted, Rounds rounds) throws CommandException {
    try (ScratchDirectory data = bench.dataDirectory();
        LocalCluster cluster =
            bench.withHeap(HEAP).clusterOnDisk(FOLLOWERS, data.path(), "always")) {
      long epoch = bench.statusNumber(cluster.leader(), "epoch");
      ReplicatedStore store = ReplicatedStore.of(cluster);
      load(bench, store, LargeLoad.Reads.CHECKED, rounds);
      long version = bench.statusNumber(cluster.leader(), "last_version");
      for (NodeUrl follower : cluster.followers()) {
        KeyLoader.awaitStatus(bench, follower, "applied_version", version);
        if (bench.statusNumber(follower, "epoch") != epoch) {
          throw CommandException.failed("the load caused an election");
        }
      }
      recover(bench, store, QuorateFollower.allOf(cluster, bench.client()), wanted, rounds);
      if (bench.statusNumber(cluster.leader(), "epoch") != epoch) {
        throw CommandException.failed("the recovery of a follower caused an election");
      }
    }
  }

  private static void valkey(Bench bench, Set<Row> wanted, Rounds rounds) throws CommandException {
    try (ScratchDirectory data = bench.dataDirectory();
        ValkeyReplicas valkey = ValkeyReplicas.start(bench, FOLLOWERS, data.path())) {
      load(bench, valkey.store(), LargeLoad.Reads.NONE, rounds);
      recover(bench, valkey.store(), valkey.followers(), wanted, rounds);
    }
  }

  private static void load(Bench bench, ReplicatedStore store, LargeLoad.Reads reads, Rounds rounds)
      throws CommandException {
    LargeLoad.Outcome outcome = LargeLoad.run(bench, store, reads, bench.plan().largeStoreKeys());
    long leader = store.processes().get(store.processes().size() - 1).pid();
    rounds.of(Row.LARGE_MEMORY).add(ProcFile.residentMegabytesOfLargest(leader));
    rounds.of(Row.LARGE_WAIT).add(outcome.longestWriteSeconds());
    rounds.of(Row.LARGE_RATE).add(outcome.keysPerSecond());
    rounds.of(Row.LARGE_FILL).add(outcome.fillSeconds());
  }

  /**
   * The restart comes last. A restarted replica of Valkey serves its own data first, and then
   * copies the whole store again. A refill after the restart would have to wait for that copy.
   */
  private static void recover(
      Bench bench, ReplicatedStore store, List<Follower> followers, Set<Row> wanted, Rounds rounds)
      throws CommandException {
    FollowerRecovery recovery =
        new FollowerRecovery(bench, LargeLoad.expectedContents(bench.plan().largeStoreKeys()));
    for (Follower follower : followers) {
      recovery.awaitLastWrite(follower);
    }
    if (wanted.contains(Row.LARGE_REFILL)) {
      BackgroundWork.awaitEnd(bench, store.processes());
      rounds.of(Row.LARGE_REFILL).add(recovery.refill(followers.get(0)));
    }
    if (wanted.contains(Row.LARGE_RESTART)) {
      BackgroundWork.awaitEnd(bench, store.processes());
      rounds.of(Row.LARGE_RESTART).add(recovery.restart(followers.get(1)));
    }
  }
}
