package io.quorate.bench.rows;

import io.quorate.bench.peers.EtcdCluster;
import io.quorate.bench.peers.EtcdCluster.Api;
import io.quorate.bench.peers.RealDisk;
import io.quorate.bench.peers.ReplicatedStore;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Scratch;
import io.quorate.bench.tools.WarmUp;
import io.quorate.command.CommandException;
import io.quorate.loadgen.cluster.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;

/**
 * PUT to a leader of five followers compared with etcd, in alternating turns: both in memory, and
 * both with an fsync for every write. A majority of five members is three, the leader among them;
 * {@code w=3} is one more.
 */
public final class EtcdRows implements Experiment {
  private static final int MEMBERS = 5;
  private static final int QUORUM = 3;
  private static final int BYTES = 64;

  /** A file system in memory, where an fsync costs nothing: etcd cannot do without files. */
  private static final Path MEMORY = Path.of("/dev/shm");

  @Override
  public Set<Row> rows() {
    return Set.of(Row.PUT_ETCD, Row.PUT_ETCD_FSYNC);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    if (wanted.contains(Row.PUT_ETCD)) {
      results.add(
          Files.isWritable(MEMORY)
              ? inMemory(bench)
              : Result.skipped(Row.PUT_ETCD, "no " + MEMORY + " to keep etcd's files in memory"));
    }
    if (wanted.contains(Row.PUT_ETCD_FSYNC)) {
      String unsuitable = RealDisk.unsuitableReason(bench.disk());
      results.add(
          unsuitable == null ? onDisk(bench) : Result.skipped(Row.PUT_ETCD_FSYNC, unsuitable));
    }
  }

  private static Result inMemory(Bench bench) throws CommandException {
    try (Scratch files = Scratch.below(MEMORY);
        LocalCluster ours = bench.cluster(Bench.FOLLOWERS)) {
      return compare(Row.PUT_ETCD, bench, ours, files.directory(), "both in memory");
    }
  }

  private static Result onDisk(Bench bench) throws CommandException {
    try (Scratch files = Scratch.below(bench.disk());
        LocalCluster ours =
            bench.clusterOnDisk(Bench.FOLLOWERS, files.directory().resolve("ours"), "always")) {
      String storage = "both fsynced on " + RealDisk.kind(bench.disk());
      return compare(Row.PUT_ETCD_FSYNC, bench, ours, files.directory(), storage);
    }
  }

  private static Result compare(
      Row row, Bench bench, LocalCluster cluster, Path files, String storage)
      throws CommandException {
    Series puts = new Series();
    Series grpc = new Series();
    Series gateway = new Series();
    ReplicatedStore ours = ReplicatedStore.of(cluster);
    try (EtcdCluster members = EtcdCluster.start(bench, MEMBERS, files)) {
      bench.printProgress("PUT beside etcd, " + storage + ", warm-up");
      int member = members.fastest(bench);
      WarmUp.run(length -> ours.puts(bench, QUORUM, BYTES, length).perSecond());
      Duration turn = bench.plan().turn();
      for (int round = 1; round <= bench.plan().rounds(); round++) {
        bench.printRound("PUT beside etcd", round);
        puts.add(ours.puts(bench, QUORUM, BYTES, turn).perSecond());
        grpc.add(EtcdCluster.puts(bench, member, Api.GRPC, turn));
        gateway.add(EtcdCluster.puts(bench, member, Api.GATEWAY, turn));
      }
    }
    String measured =
        String.format(
            Locale.ROOT,
            "%s, %s; etcd by gRPC, and %,.0f through its HTTP gateway",
            puts.formatMedianRound(grpc, "writes/s"),
            storage,
            gateway.samples().median());
    return Result.measured(row, puts.dividedBy(grpc), measured);
  }
}
