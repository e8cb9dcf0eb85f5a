package io.quorate.bench.rows;

import io.quorate.bench.peers.KeyLoader;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Samples;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.command.LoopbackPort;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * How long a leader without followers takes to restart after it was killed: first with all entries
 * in its log, then with all in a snapshot.
 */
public final class RestartRows implements Experiment {
  private static final double MILLION = 1e6;

  private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration SNAPSHOT_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration OLD_LOG_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration POLL = Duration.ofMillis(50);

  /** Small, because the space that a node reserves for later writes depends on the segment size. */
  private static final String SEGMENT_BYTES = "4194304";

  /** Takes no snapshot: more bytes than this experiment writes. */
  private static final String NO_SNAPSHOT = "1099511627776";

  private static final String SNAPSHOT = "4096";

  /** The node's entries and restart times at one stage. */
  private record Measurement(long keys, long versions, Samples restartSeconds) {}

  @Override
  public Set<Row> rows() {
    return Set.of(Row.RESTART_LOG, Row.RESTART_SNAPSHOT);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    NodeUrl url = new NodeUrl(LoopbackPort.HOST, LoopbackPort.next());
    try (ScratchDirectory data = bench.dataDirectory();
        NodeProcess leader =
            bench.loneLeader(
                "lasting-leader", url.port(), variables(data.path().resolve("leader")))) {
      bench.awaitReady(leader, url, System.nanoTime(), READY_TIMEOUT);
      Measurement empty = measureRestarts(bench, leader, url);
      bench.printProgress("filling a leader's log with " + bench.plan().keys() + " keys");
      KeyLoader.fill(bench, url, 0, bench.plan().keys());
      Measurement log = measureRestarts(bench, leader, url);
      report(Row.RESTART_LOG, log, log.versions(), empty, wanted, results);
      if (wanted.contains(Row.RESTART_SNAPSHOT)) {
        awaitSnapshot(bench, leader, url);
        Measurement snapshot = measureRestarts(bench, leader, url);
        report(Row.RESTART_SNAPSHOT, snapshot, snapshot.keys(), empty, wanted, results);
      }
    }
  }

  /** The leader never fsyncs: a killed process loses nothing that it has written. */
  private static Map<String, String> variables(Path data) {
    Map<String, String> variables = new HashMap<>();
    variables.put("DATA_DIR", data.toString());
    variables.put("FSYNC", "never");
    variables.put("SEGMENT_BYTES", SEGMENT_BYTES);
    variables.put("SNAPSHOT_BYTES", NO_SNAPSHOT);
    return variables;
  }

  /** Kills the leader as the OOM killer would, and returns the seconds from its start to ready. */
  private static double restart(Bench bench, NodeProcess leader, NodeUrl url, String snapshotBytes)
      throws CommandException {
    leader.kill();
    Map<String, String> variables = leader.variables();
    variables.put("SNAPSHOT_BYTES", snapshotBytes);
    long startNanos = System.nanoTime();
    leader.restart(bench.context().nodeCommand(), variables);
    return bench.awaitReady(leader, url, startNanos, READY_TIMEOUT);
  }

  /** Kills and restarts the leader once per round, and leaves it running. */
  private static Measurement measureRestarts(Bench bench, NodeProcess leader, NodeUrl url)
      throws CommandException {
    long keys = bench.keys(url);
    Series seconds = new Series();
    for (int round = 1; round <= bench.plan().rounds(); round++) {
      bench.printRound("restart with " + keys + " keys", round);
      seconds.add(restart(bench, leader, url, NO_SNAPSHOT));
      requireKeys(bench.keys(url), keys);
    }
    return new Measurement(keys, bench.statusNumber(url, "last_version"), seconds.samples());
  }

  /** Fails if a restart lost keys. */
  public static void requireKeys(long now, long before) throws CommandException {
    if (now != before) {
      throw CommandException.failed("of " + before + " keys " + now + " were recovered");
    }
  }

  /** Makes the leader snapshot all its data and delete the obsolete log. */
  private static void awaitSnapshot(Bench bench, NodeProcess leader, NodeUrl url)
      throws CommandException {
    restart(bench, leader, url, SNAPSHOT);
    long logBytes = bench.statusNumber(url, "log_bytes");
    bench.await(
        () -> bench.statusNumber(url, "snapshot_version") != 0,
        SNAPSHOT_TIMEOUT,
        POLL,
        "no snapshot after " + SNAPSHOT_TIMEOUT.toSeconds() + " s");
    long startNanos = System.nanoTime();
    while (bench.statusNumber(url, "log_bytes") >= logBytes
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
