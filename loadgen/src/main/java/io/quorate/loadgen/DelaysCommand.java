package io.quorate.loadgen;

import io.quorate.charts.Numbers;
import io.quorate.charts.json.Json;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.JsonOption;
import io.quorate.command.ProgressLine;
import io.quorate.command.Terminal;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.NodeStatus;
import io.quorate.loadgen.engine.client.StatusReader;
import io.quorate.loadgen.engine.cluster.DelayRange;
import io.quorate.loadgen.engine.cluster.LinkDelays;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import io.quorate.loadgen.engine.flags.Flags;
import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.load.Traffic;
import io.quorate.loadgen.engine.monitor.RunMonitor;
import io.quorate.loadgen.engine.workload.Mix;
import io.quorate.loadgen.engine.workload.Workload;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the accuracy of the leader's injected delay. */
@Command(
    description = {
      "Measures how exact the injected delay is. Reports how long after their delay writes are sent, with delays of"
          + " 0.1, 0.3 and 1 ms, idle (one connection) and loaded (20 connections), on a cluster of"
          + " its own.",
      ""
    })
final class DelaysCommand extends LoadCommand {
  private static final List<Double> DELAYS_MS = List.of(0.1, 0.3, 1.0);
  private static final int WARMUP_SHARE = 4;

  /** The first warm-up has this many times the writes of a measurement, for JIT compilation. */
  private static final int OPENING_WARMUP_TIMES = 4;

  private static final int LOADED_CONNECTIONS = 20;
  private static final int KEYS = 100;
  private static final int VALUE_BYTES = 64;
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration MAX_STALL = Duration.ofMinutes(1);

  private static final String ROW = "%9s  %-6s  %9s  %7s  %10s  %10s  %10s%n";

  record Row(
      double delayMs,
      String load,
      long sent,
      int links,
      double p50Us,
      double p99Us,
      double maxUs) {}

  private record Load(String name, int connections) {}

  @Option(
      names = "--followers",
      paramLabel = "N",
      description = "how many followers (default ${DEFAULT-VALUE})")
  private String followers = "5";

  @Option(
      names = "--writes",
      paramLabel = "N",
      description = "writes of each measurement (default ${DEFAULT-VALUE})")
  private String writes = "10000";

  @Mixin private final JsonOption json = new JsonOption();

  @Override
  protected int call(Terminal terminal) throws CommandException {
    int count = Flags.integer("--followers", followers, 1, TopologyFlags.MAX_FOLLOWERS);
    int writesEach = Flags.integer("--writes", writes, 1, 1_000_000);
    DelayRange first = new DelayRange(DELAYS_MS.get(0), DELAYS_MS.get(0));
    Path logs = ScratchDirectory.temporary("quorate-delays-", "output");
    LocalCluster.Config config =
        new LocalCluster.Config(
            count, "all", first, LocalCluster.ANY_PORT, logs, Map.of(), null, List.of());
    WriteLog log =
        new WriteLog(Workload.uniform(ThreadLocalRandom.current().nextLong(), KEYS, VALUE_BYTES));
    try (HttpClient client = new HttpClient();
        LocalCluster cluster = LocalCluster.start(config, client, context())) {
      context().out().println("microseconds from (version assigned + delay drawn) to the socket;");
      context().out().println("p50: median of the followers, p99 and max: worst of them");
      context()
          .out()
          .printf(
              Locale.ROOT, ROW, "delay ms", "load", "sent", "links", "p50 us", "p99 us", "max us");
      measureAll(client, cluster, log, writesEach, terminal);
      return log.unconfirmedWrites() == 0 ? 0 : ExitStatus.FAILED;
    }
  }

  private void measureAll(
      HttpClient client, LocalCluster cluster, WriteLog log, int writesEach, Terminal terminal)
      throws CommandException {
    List<Load> loads = List.of(new Load("idle", 1), new Load("loaded", LOADED_CONNECTIONS));
    try (Traffic traffic = traffic(client, cluster, LOADED_CONNECTIONS, log)) {
      await(traffic, OPENING_WARMUP_TIMES * writesEach, cluster);
    }
    for (double delayMs : DELAYS_MS) {
      for (Load load : loads) {
        try (Traffic traffic = traffic(client, cluster, load.connections(), log)) {
          setDelay(client, cluster.leader(), delayMs);
          await(traffic, writesEach / WARMUP_SHARE, cluster);
          setDelay(client, cluster.leader(), delayMs);
          await(traffic, writesEach, cluster);
        }
        printRow(delayMs, load, new StatusReader(client).leaderStatus(cluster.leader()), terminal);
      }
    }
  }

  private static Traffic traffic(
      HttpClient client, LocalCluster cluster, int connections, WriteLog log) {
    List<NodeUrl> followers = cluster.followers();
    return new Traffic(
        client,
        new Traffic.Config(
            cluster.leader(), followers, connections, Mix.WRITES, followers.size(), WRITE_TIMEOUT),
        log);
  }

  /** Sets the delay. The leader then discards what it has measured. */
  private static void setDelay(HttpClient client, NodeUrl leader, double delayMs)
      throws CommandException {
    new LinkDelays(new DelayRange(delayMs, delayMs), Map.of()).applyOrFail(client, leader);
  }

  private void await(Traffic traffic, int writesEach, LocalCluster cluster)
      throws CommandException {
    PassRecording recording = new PassRecording();
    var run = traffic.closedLoop(Quota.ofWrites(writesEach), recording);
    var monitor =
        new RunMonitor(
            context().stop(), ProgressLine.silent(), cluster::exitMessage, () -> null, MAX_STALL);
    String cutShort = monitor.await(run, recording, "writes", seconds -> "");
    if (cutShort != null) {
      throw CommandException.failed(cutShort);
    }
  }

  private void printRow(double delayMs, Load load, NodeStatus status, Terminal terminal)
      throws CommandException {
    List<NodeStatus.DelayError> errors = new ArrayList<>();
    for (NodeStatus.Follower follower : status.followers()) {
      if (follower.delayError() == null) {
        throw CommandException.failed("the leader reports no delay error for " + follower.id());
      }
      errors.add(follower.delayError());
    }
    double[] medians = errors.stream().mapToDouble(NodeStatus.DelayError::p50).sorted().toArray();
    Row row =
        new Row(
            delayMs,
            load.name(),
            errors.stream().mapToLong(NodeStatus.DelayError::count).sum(),
            errors.size(),
            medians[medians.length / 2],
            errors.stream().mapToDouble(NodeStatus.DelayError::p99).max().orElseThrow(),
            errors.stream().mapToDouble(NodeStatus.DelayError::max).max().orElseThrow());
    context()
        .out()
        .printf(
            Locale.ROOT,
            ROW,
            delayMs,
            row.load(),
            row.sent(),
            row.links(),
            Numbers.fixed(row.p50Us(), 1),
            Numbers.fixed(row.p99Us(), 1),
            Numbers.fixed(row.maxUs(), 1));
    if (json.isSet()) {
      terminal.printer().println(Json.compact(row));
    }
  }
}
