package io.quorate.bench.rows;

import io.quorate.bench.peers.HttpWrites;
import io.quorate.bench.peers.KeyLoader;
import io.quorate.bench.peers.LargeLoad;
import io.quorate.bench.peers.RealDisk;
import io.quorate.bench.peers.RedisReplicas;
import io.quorate.bench.peers.RedisSets;
import io.quorate.bench.peers.ReplicatedStore;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.ProcFile;
import io.quorate.bench.tools.Samples;
import io.quorate.bench.tools.Scratch;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.cluster.LocalCluster;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Three nodes with disks under a {@link LargeLoad}, and then three servers of Valkey. An election
 * or a failed request fails the rows.
 */
public final class LargeStoreRows implements Experiment {
  private static final int FOLLOWERS = 2;
  private static final List<String> HEAP = List.of("-Xmx2g");

  /** The number of keys, as a multiple of the plan's. */
  private static final int SCALE = 3;

  private record Measured(LargeLoad.Outcome load, double residentMegabytes) {}

  @Override
  public Set<Row> rows() {
    return Set.of(Row.LARGE_WAIT, Row.LARGE_MEMORY);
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
    long keys = SCALE * bench.plan().keys();
    bench.printProgress("writing " + keys + " keys " + LargeLoad.PASSES + " times");
    Measured ours = quorate(bench, keys);
    if (wanted.contains(Row.LARGE_WAIT)) {
      String measured =
          String.format(
              Locale.ROOT,
              "one sample; %,d keys at %,.0f a second, no election, and none of %,d reads failed",
              keys,
              ours.load().keysPerSecond(),
              ours.load().reads());
      results.add(
          Result.measured(Row.LARGE_WAIT, Samples.of(ours.load().longestWriteSeconds()), measured));
    }
    if (wanted.contains(Row.LARGE_MEMORY)) {
      bench.printProgress("the same with Valkey");
      Measured other = valkey(bench, keys);
      String measured =
          String.format(
              Locale.ROOT,
              "one sample; %,.0f / %,.0f MB. Valkey took %,.0f keys a second, and its longest wait was %.3f s",
              ours.residentMegabytes(),
              other.residentMegabytes(),
              other.load().keysPerSecond(),
              other.load().longestWriteSeconds());
      results.add(
          Result.measured(
              Row.LARGE_MEMORY,
              Samples.of(ours.residentMegabytes() / other.residentMegabytes()),
              measured));
    }
  }

  private static Measured quorate(Bench bench, long keys) throws CommandException {
    try (Scratch data = Scratch.below(bench.disk());
        LocalCluster cluster =
            bench.withHeap(HEAP).clusterOnDisk(FOLLOWERS, data.directory(), "always")) {
      long epoch = bench.statusNumber(cluster.leader(), "epoch");
      ReplicatedStore store = ReplicatedStore.of(cluster);
      Measured measured = load(bench, store, HttpWrites.dialect(store.port()), keys);
      long version = bench.statusNumber(cluster.leader(), "last_version");
      for (NodeUrl follower : cluster.followers()) {
        KeyLoader.awaitStatus(bench, follower, "applied_version", version);
        if (bench.statusNumber(follower, "epoch") != epoch) {
          throw CommandException.failed("the load caused an election");
        }
      }
      return measured;
    }
  }

  private static Measured valkey(Bench bench, long keys) throws CommandException {
    try (Scratch data = Scratch.below(bench.disk());
        RedisReplicas valkey = RedisReplicas.startValkey(bench, FOLLOWERS, data.directory())) {
      return load(bench, valkey.store(), RedisSets.DIALECT, keys);
    }
  }

  private static Measured load(
      Bench bench, ReplicatedStore store, LargeLoad.Dialect dialect, long keys)
      throws CommandException {
    LargeLoad.Outcome outcome = LargeLoad.run(bench, store, dialect, keys);
    long leader = store.processes().get(store.processes().size() - 1).pid();
    return new Measured(outcome, ProcFile.residentMegabytesOfLargest(leader));
  }
}
