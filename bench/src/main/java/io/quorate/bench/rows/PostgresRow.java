package io.quorate.bench.rows;

import io.quorate.bench.peers.PostgresAccount;
import io.quorate.bench.peers.PostgresServers;
import io.quorate.bench.peers.RealDisk;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Scratch;
import io.quorate.bench.tools.Tool;
import io.quorate.bench.tools.Wrk;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.cluster.LocalCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;

/**
 * PUT with an fsync for every write, compared with an upsert in PostgreSQL that waits for the disks
 * of the primary and one of two standbys, in alternating turns. Quorate waits for the leader and
 * three of five followers.
 */
public final class PostgresRow implements Experiment {
  private static final int STANDBYS = 2;
  private static final int QUORUM = 3;
  private static final int VALUE_BYTES = 64;

  private static final String SCRIPT =
      """
      \\set key random(0, :keys - 1)
      INSERT INTO kv VALUES ('key-' || to_char(:key::int, 'FM0000'), repeat('x', 64))
        ON CONFLICT (key) DO UPDATE SET value = EXCLUDED.value;
      """;

  @Override
  public Set<Row> rows() {
    return Set.of(Row.PUT_POSTGRES);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    PostgresAccount account = PostgresAccount.here(Objects.requireNonNull(Tool.POSTGRES.find()));
    try (Scratch theirs = Scratch.below(bench.disk());
        Scratch ours = Scratch.below(bench.disk())) {
      String skipReason = RealDisk.unsuitableReason(bench.disk());
      if (skipReason == null) {
        skipReason = account.prepareDirectory(theirs.directory(), bench);
      }
      if (skipReason != null) {
        results.add(Result.skipped(Row.PUT_POSTGRES, skipReason));
        return;
      }
      try (LocalCluster cluster = bench.clusterOnDisk(Bench.FOLLOWERS, ours.directory(), "always");
          PostgresServers servers =
              PostgresServers.start(bench, account, theirs.directory(), STANDBYS)) {
        results.add(compare(bench, cluster.leader(), servers));
      }
    }
  }

  private static Result compare(Bench bench, NodeUrl leader, PostgresServers servers)
      throws CommandException {
    Series ours = new Series();
    Series theirs = new Series();
    Path script = bench.scratch().resolve("put.pgbench");
    try {
      Files.writeString(script, SCRIPT, StandardCharsets.US_ASCII);
    } catch (IOException failed) {
      throw CommandException.failed("cannot write " + script + ": " + failed);
    }
    puts(bench, leader, bench.plan().warmup());
    servers.perSecond(script, Wrk.CONNECTIONS, bench.plan().turn());
    for (int round = 1; round <= bench.plan().rounds(); round++) {
      bench.printRound("PUT beside PostgreSQL", round);
      ours.add(puts(bench, leader, bench.plan().turn()));
      theirs.add(servers.perSecond(script, Wrk.CONNECTIONS, bench.plan().turn()));
    }
    String measured =
        ours.formatMedianRound(theirs, "writes/s")
            + "; 10,000 keys each; PostgreSQL by pgbench, an upsert a transaction, its log fsynced on "
            + RealDisk.kind(bench.disk());
    return Result.measured(Row.PUT_POSTGRES, ours.dividedBy(theirs), measured);
  }

  private static double puts(Bench bench, NodeUrl leader, Duration length) throws CommandException {
    return new Wrk(bench)
        .run(
            leader,
            Wrk.CONNECTIONS,
            length,
            Wrk.Script.PUT,
            QUORUM,
            VALUE_BYTES,
            PostgresServers.KEYS)
        .perSecond();
  }
}
