package io.quorate.bench.rows;

import io.quorate.bench.peers.ReplicatedStore;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.ImageNode;
import io.quorate.bench.tools.WarmUp;
import io.quorate.command.CommandException;
import io.quorate.loadgen.client.CommandContext;
import io.quorate.loadgen.cluster.LocalCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * PUT to clusters that have just become ready, compared with one that is warm, in alternating
 * turns. The client is warm, too.
 */
public final class FreshRows implements Experiment {
  private static final Duration FIRST = Duration.ofSeconds(5);
  private static final int QUORUM = 1;
  private static final int BYTES = 64;

  private final Path train;

  /**
   * @param train the script that writes the cache of the image
   */
  public FreshRows(Path train) {
    this.train = train;
  }

  @Override
  public Set<Row> rows() {
    return Set.of(Row.PUT_FRESH, Row.PUT_FRESH_IMAGE);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    if (wanted.contains(Row.PUT_FRESH)) {
      results.add(measure(Row.PUT_FRESH, bench, bench.context()));
    }
    if (wanted.contains(Row.PUT_FRESH_IMAGE)) {
      Path home =
          ImageNode.home(
              Path.of(System.getProperty("java.home")), System.getenv(ImageNode.HOME_VARIABLE));
      results.add(
          home == null
              ? Result.skipped(
                  Row.PUT_FRESH_IMAGE,
                  "needs Java 25 or newer: set its directory in " + ImageNode.HOME_VARIABLE)
              : measure(Row.PUT_FRESH_IMAGE, bench, ImageNode.context(bench, home, train)));
    }
  }

  private static Result measure(Row row, Bench bench, CommandContext context)
      throws CommandException {
    Series first = new Series();
    Series steady = new Series();
    try (LocalCluster warm = bench.cluster(Bench.FOLLOWERS, Map.of(), context)) {
      bench.printProgress("PUT to fresh nodes, warm-up of others");
      WarmUp.run(length -> perSecond(bench, warm, length));
      for (int round = 1; round <= bench.plan().rounds(); round++) {
        bench.printRound("PUT to fresh nodes", round);
        try (LocalCluster fresh = bench.cluster(Bench.FOLLOWERS, Map.of(), context)) {
          first.add(perSecond(bench, fresh, FIRST));
        }
        steady.add(perSecond(bench, warm, bench.plan().turn()));
      }
    }
    return Result.ratio(row, first, steady, "writes/s");
  }

  private static double perSecond(Bench bench, LocalCluster cluster, Duration length)
      throws CommandException {
    return ReplicatedStore.of(cluster).puts(bench, QUORUM, BYTES, length).perSecond();
  }
}
