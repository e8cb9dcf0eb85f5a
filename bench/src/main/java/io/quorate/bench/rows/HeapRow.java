package io.quorate.bench.rows;

import io.quorate.bench.peers.KeyLoader;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.ClassHistogram;
import io.quorate.bench.tools.Samples;
import io.quorate.bench.tools.Tool;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** How much heap entries of 64 bytes need on a follower, after a full collection. */
public final class HeapRow implements Experiment {
  private static final double MILLION = 1e6;
  private static final double BYTES_PER_MEGABYTE = 1e6;
  private static final Duration JCMD_TIMEOUT = Duration.ofSeconds(60);

  @Override
  public Set<Row> rows() {
    return Set.of(Row.FOLLOWER_HEAP);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    try (LocalCluster cluster = bench.cluster(1)) {
      long follower = cluster.nodes().get(0).pid();
      NodeUrl followerUrl = cluster.followers().get(0);
      bench.printProgress("filling a follower with " + bench.plan().keys() + " keys");
      long empty = liveBytes(bench, follower);
      KeyLoader.fill(bench, cluster.leader(), 1, bench.plan().keys());
      KeyLoader.awaitStatus(bench, followerUrl, "keys", bench.keys(cluster.leader()));
      double keys = bench.keys(followerUrl);
      double perMillion =
          (liveBytes(bench, follower) - empty) / keys * MILLION / BYTES_PER_MEGABYTE;
      String measured =
          String.format(
              Locale.ROOT,
              "one sample, jcmd GC.class_histogram, %,.0f keys of 8 to 10 bytes less the empty"
                  + " %.0f MB",
              keys,
              empty / BYTES_PER_MEGABYTE);
      results.add(Result.measured(Row.FOLLOWER_HEAP, Samples.of(perMillion), measured));
    }
  }

  private static long liveBytes(Bench bench, long pid) throws CommandException {
    List<String> command = List.of(Tool.JCMD.path(), Long.toString(pid), "GC.class_histogram");
    return ClassHistogram.liveBytes(bench.run("jcmd", command, JCMD_TIMEOUT));
  }
}
