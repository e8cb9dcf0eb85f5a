package io.quorate.bench.rows;

import io.quorate.bench.peers.RealDisk;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Scratch;
import io.quorate.bench.tools.Wrk;
import io.quorate.bench.tools.WrkReport;
import io.quorate.command.CommandException;
import io.quorate.loadgen.cluster.LocalCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** PUT to clusters with different {@code FSYNC} settings, in alternating turns. */
public final class FsyncRows implements Experiment {
  private static final int CONNECTIONS = 256;
  private static final int QUORUM = 3;

  /** A cluster, and what it reached in each round. */
  private record Contender(String fsync, LocalCluster cluster, Series rates, Series p99Millis)
      implements AutoCloseable {

    static Contender start(Bench bench, Path directory, String fsync) throws CommandException {
      Path data = directory.resolve(fsync.replaceAll("\\W", "-"));
      LocalCluster cluster = bench.clusterOnDisk(Bench.FOLLOWERS, data, fsync);
      return new Contender(fsync, cluster, new Series(), new Series());
    }

    WrkReport puts(Bench bench, Duration length) throws CommandException {
      return new Wrk(bench).run(cluster.leader(), CONNECTIONS, length, Wrk.Script.PUT, QUORUM);
    }

    void turn(Bench bench) throws CommandException {
      WrkReport report = puts(bench, bench.plan().turn());
      rates.add(report.perSecond());
      p99Millis.add(report.p99Millis());
    }

    @Override
    public void close() {
      cluster.close();
    }
  }

  @Override
  public Set<Row> rows() {
    return Set.of(Row.PUT_FSYNC, Row.PUT_INTERVAL);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    if (RealDisk.skipIfUnsuitable(bench.disk(), wanted, results)) {
      return;
    }
    try (Scratch directory = Scratch.below(bench.disk())) {
      String disk = describeDisk(directory.directory());
      List<Contender> contenders = new ArrayList<>();
      try {
        for (String fsync : fsyncs(wanted)) {
          contenders.add(Contender.start(bench, directory.directory(), fsync));
        }
        rounds(bench, contenders);
      } finally {
        contenders.forEach(Contender::close);
      }
      report(contenders, results, disk);
    }
  }

  private static List<String> fsyncs(Set<Row> wanted) {
    List<String> fsyncs = new ArrayList<>(List.of("always"));
    if (wanted.contains(Row.PUT_FSYNC)) {
      fsyncs.add("never");
    }
    if (wanted.contains(Row.PUT_INTERVAL)) {
      fsyncs.add("interval:50ms");
    }
    return fsyncs;
  }

  private static String describeDisk(Path directory) throws CommandException {
    return String.format(
        Locale.ROOT,
        "on %s, where a single fsync takes %.2f ms",
        RealDisk.kind(directory),
        RealDisk.fsyncMillis(directory));
  }

  /** Each round starts with another cluster, so that the after-effects of a turn favour none. */
  private static void rounds(Bench bench, List<Contender> contenders) throws CommandException {
    for (Contender contender : contenders) {
      bench.printProgress("PUT with FSYNC=" + contender.fsync() + ", warm-up");
      contender.puts(bench, bench.plan().warmup().dividedBy(2));
    }
    List<Contender> order = new ArrayList<>(contenders);
    for (int round = 1; round <= bench.plan().rounds(); round++) {
      bench.printRound("PUT on disk", round);
      for (Contender contender : order) {
        contender.turn(bench);
      }
      Collections.rotate(order, 1);
    }
  }

  private static void report(List<Contender> contenders, Results results, String disk) {
    Contender always = contenders.get(0);
    for (Contender other : contenders.subList(1, contenders.size())) {
      Row row = other.fsync().equals("never") ? Row.PUT_FSYNC : Row.PUT_INTERVAL;
      String measured =
          String.format(
              Locale.ROOT,
              "%s, p99 %s, %s",
              always.rates().formatMedianRound(other.rates(), "writes/s"),
              millisBeside(always.p99Millis(), other.p99Millis()),
              disk);
      results.add(Result.measured(row, always.rates().dividedBy(other.rates()), measured));
    }
  }

  private static String millisBeside(Series ours, Series others) {
    return String.format(
        Locale.ROOT, "%.1f / %.1f ms", ours.samples().median(), others.samples().median());
  }
}
