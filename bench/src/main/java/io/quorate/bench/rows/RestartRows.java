package io.quorate.bench.rows;

import io.quorate.loadgen.cluster.ScratchDirectory;
import io.quorate.command.LoopbackPort;
import io.quorate.bench.peers.KeyLoader;
import io.quorate.bench.peers.RestartableNode;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Samples;
import io.quorate.command.CommandException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * How long a leader without followers takes to restart after it was killed: first with all entries
 * in its log, then with all in a snapshot.
 */
public final class RestartRows implements Experiment {
  private static final double MILLION = 1e6;

  private static final Duration SNAPSHOT_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration OLD_LOG_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration POLL = Duration.ofMillis(50);

  /** Small, because the space that a node reserves for later writes depends on the segment size. */
  private static final String SEGMENT_BYTES = "4194304";

  /** Takes no snapshot: more bytes than this experiment writes. */
  private static final Map<String, String> NO_SNAPSHOT = Map.of("SNAPSHOT_BYTES", "1099511627776");

  private static final Map<String, String> SNAPSHOT = Map.of("SNAPSHOT_BYTES", "4096");

  /** The node's entries and restart times at one stage. */
  private record Measurement(long keys, long versions, Samples restartSeconds) {}

  @Override
  public Set<Row> rows() {
    return Set.of(Row.RESTART_LOG, Row.RESTART_SNAPSHOT);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    try (ScratchDirectory data = bench.dataDirectory();
        RestartableNode leader = leader(bench, data.path().resolve("leader"))) {
      leader.startReady(NO_SNAPSHOT);
      Measurement empty = measureRestarts(bench, leader);
      bench.printProgress("filling a leader's log with " + bench.plan().keys() + " keys");
      KeyLoader.fill(bench, leader.url(), 0, bench.plan().keys());
      Measurement log = measureRestarts(bench, leader);
      report(Row.RESTART_LOG, log, log.versions(), empty, wanted, results);
      if (wanted.contains(Row.RESTART_SNAPSHOT)) {
        awaitSnapshot(bench, leader);
        Measurement snapshot = measureRestarts(bench, leader);
        report(Row.RESTART_SNAPSHOT, snapshot, snapshot.keys(), empty, wanted, results);
      }
    }
  }

  /** The leader never fsyncs: a killed process loses nothing that it has written. */
  private static RestartableNode leader(Bench bench, Path data) throws CommandException {
    return new RestartableNode(
        bench,
        "lasting-leader",
        LoopbackPort.next(),
        data,
        Map.of("ROLE", "leader", "FSYNC", "never", "SEGMENT_BYTES", SEGMENT_BYTES));
  }

  /** Kills and restarts the leader once per round, and leaves it running. */
  private static Measurement measureRestarts(Bench bench, RestartableNode leader)
      throws CommandException {
    long keys = bench.keys(leader.url());
    Series seconds = new Series();
    for (int round = 1; round <= bench.plan().rounds(); round++) {
      bench.printRound("restart with " + keys + " keys", round);
      leader.kill();
      seconds.add(leader.startReady(NO_SNAPSHOT));
      requireKeys(bench.keys(leader.url()), keys);
    }
    return new Measurement(
        keys, bench.statusNumber(leader.url(), "last_version"), seconds.samples());
  }

  /** Fails if a restart lost keys. */
  public static void requireKeys(long now, long before) throws CommandException {
    if (now != before) {
      throw CommandException.failed("of " + before + " keys " + now + " were recovered");
    }
  }

  /** Makes the leader snapshot all its data and delete the obsolete log. */
  private static void awaitSnapshot(Bench bench, RestartableNode leader) throws CommandException {
    leader.kill();
    leader.startReady(SNAPSHOT);
    long logBytes = bench.statusNumber(leader.url(), "log_bytes");
    bench.await(
        () -> bench.statusNumber(leader.url(), "snapshot_version") != 0,
        SNAPSHOT_TIMEOUT,
        POLL,
        "no snapshot after " + SNAPSHOT_TIMEOUT.toSeconds() + " s");
    long startNanos = System.nanoTime();
    while (bench.statusNumber(leader.url(), "log_bytes") >= logBytes
        && System.nanoTime() - startNanos < OLD_LOG_TIMEOUT.toNanos()) {
      bench.pause(POLL);
    }
  }

  /**
   * Adds the result: what a node with entries needs beyond one without any.
   *
   * @param entries how many entries the node reads when it starts: from a log all that were
   *     written, from a snapshot one for each key
   */
  private static void report(
      Row restart,
      Measurement full,
      long entries,
      Measurement empty,
      Set<Row> wanted,
      Results results) {
    if (wanted.contains(restart)) {
      double emptySeconds = empty.restartSeconds().median();
      Samples perMillion =
          new Samples(
              full.restartSeconds().values().stream()
                  .map(seconds -> (seconds - emptySeconds) / entries * MILLION)
                  .toList());
      String measured =
          String.format(
              Locale.ROOT,
              "%.2f s from starting the process to 200 of /readyz with %,d entries, less %.2f s with"
                  + " none",
              full.restartSeconds().median(),
              entries,
              emptySeconds);
      results.add(Result.measured(restart, perMillion, measured));
    }
  }
}
