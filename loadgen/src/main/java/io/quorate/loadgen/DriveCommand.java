package io.quorate.loadgen;

import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.json.Json;
import io.quorate.client.Quorum;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.ClusterOptions;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.command.ExitStatus;
import io.quorate.command.JsonOption;
import io.quorate.command.ProgressLine;
import io.quorate.command.QuorumOption;
import io.quorate.command.Terminal;
import io.quorate.command.TimeoutOption;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.LeaderChangeDetector;
import io.quorate.loadgen.engine.client.LeaderSearch;
import io.quorate.loadgen.engine.client.LoweredMinimum;
import io.quorate.loadgen.engine.flags.Flags;
import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.load.Traffic;
import io.quorate.loadgen.engine.monitor.RunMonitor;
import io.quorate.loadgen.engine.sweep.progress.RunLine;
import io.quorate.loadgen.engine.sweep.statistics.Figures;
import io.quorate.loadgen.engine.workload.FreeKeys;
import io.quorate.loadgen.engine.workload.KeyChooser;
import io.quorate.loadgen.engine.workload.Mix;
import io.quorate.loadgen.engine.workload.Workload;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Drives one operation against one node in a closed loop, for comparison with other load
 * generators.
 */
@Command(
    description = {
      "Reads or writes keys at the leader as fast as it responds: a closed loop, for capacity. Prints"
          + " requests per second and latency; does not check the data.",
      "Exit status: 0 if every request got the expected response, 1 if not, 2 for bad input.",
      ""
    })
final class DriveCommand extends LoadCommand {
  private static final int MAX_CONNECTIONS = 1_000;
  private static final int MAX_KEYS = 100_000;
  private static final int MAX_VALUE_BYTES = 1 << 20;
  private static final int MAX_FOLLOWERS = 1_000;
  private static final Duration MAX_DURATION = Duration.ofHours(24);
  private static final Duration MIN_STALL_TIMEOUT = Duration.ofSeconds(10);
  private static final long SEED = 1;

  /** The output of {@code --json}. */
  record Result(
      String leader,
      boolean forwarded,
      String operation,
      double requestsPerSecond,
      double p50Us,
      double p99Us,
      double maxUs,
      long requests,
      long failed) {}

  @Option(names = "--put", description = "write; without it: write each key once, then read")
  private boolean put;

  @Option(names = "--quorum", paramLabel = "W", description = "the same as --w")
  private @Nullable String quorum;

  @Option(
      names = "--connections",
      paramLabel = "N",
      description = "how many connections (default ${DEFAULT-VALUE})")
  private String connections = "20";

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      description = "how long to measure (default ${DEFAULT-VALUE})")
  private String duration = "10s";

  @Option(
      names = "--warmup",
      paramLabel = "TIME",
      description = "how long to warm up before that (default ${DEFAULT-VALUE})")
  private String warmup = "5s";

  @Option(
      names = "--keys",
      paramLabel = "N",
      description = "how many keys (default ${DEFAULT-VALUE})")
  private String keys = "1";

  @Option(
      names = "--value-bytes",
      paramLabel = "N",
      description = "length of a value (default ${DEFAULT-VALUE})")
  private String valueBytes = "64";

  @Mixin private final ClusterOptions cluster = new ClusterOptions();
  @Mixin private final QuorumOption writeQuorum = new QuorumOption();
  @Mixin private final TimeoutOption timeout = new TimeoutOption("5s", Flags.MAX_TIMEOUT);
  @Mixin private final JsonOption json = new JsonOption();

  @Override
  public void configure(CommandLine line) {
    ClusterOptions.describeUrl(line, "any node, or several with commas (default: QUORATE_URL)");
  }

  @Override
  protected int call(Terminal terminal) throws CommandException {
    if (!cluster.hasUrl(terminal)) {
      throw CommandException.badUsage("name the cluster to put load on, with --url or QUORATE_URL");
    }
    List<NodeUrl> nodes = cluster.urls(terminal);
    int workers = Flags.integer("--connections", connections, 1, MAX_CONNECTIONS);
    Duration measured = Durations.parse("--duration", duration, MAX_DURATION);
    Duration warmupDuration = Flags.durationOrNone("--warmup", warmup);
    // Refuses invalid values before the first request.
    timeout.get();
    quorum(MAX_FOLLOWERS, 1);
    int keyCount = Flags.integer("--keys", keys, 1, MAX_KEYS);
    int length =
        Flags.integer("--value-bytes", valueBytes, Workload.MIN_VALUE_BYTES, MAX_VALUE_BYTES);
    Workload workload =
        new Workload(SEED, KeyChooser.uniform(keyCount), length, length, put ? 0 : keyCount);
    try (HttpClient client = new HttpClient(cluster.credentials(terminal))) {
      LeaderSearch.Found leader =
          new LeaderSearch(client, context().stop())
              .connect(cluster.urlSource(), nodes, context().out());
      Integer w = quorum(leader.status().followers().size(), leader.status().smallestQuorum());
      context().out().println("leader " + leader.url());
      WriteLog log = new WriteLog(FreeKeys.choose(workload, client, leader.url(), context()));
      try {
        PassRecording recording = drive(client, leader, workers, w, log, warmupDuration, measured);
        Histogram nanos = (put ? recording.writes() : recording.reads()).histogram();
        Result result =
            new Result(
                leader.url().toString(),
                client.isForwarding(),
                put ? "PUT" : "GET",
                recording.count() / (measured.toNanos() / 1e9),
                nanos.getValueAtPercentile(50) / 1e3,
                nanos.getValueAtPercentile(99) / 1e3,
                nanos.getMaxValue() / 1e3,
                recording.count(),
                recording.failed());
        if (json.isSet()) {
          terminal.printer().println(Json.compact(result));
        }
        return print(result, nanos, recording);
      } finally {
        LoweredMinimum.raise(client, leader, context());
        Optional.ofNullable(FreeKeys.remaining(log)).ifPresent(context().out()::println);
      }
    }
  }

  /** The number of followers that must confirm a write; null for the cluster's default. */
  private @Nullable Integer quorum(int followers, int smallestQuorum) throws CommandException {
    if (writeQuorum.get().equals(Quorum.DEFAULT)) {
      return quorum == null ? null : (Integer) Flags.quorum("--quorum", quorum, followers);
    }
    TopologyFlags.reject("--quorum", quorum, "--w");
    String w = writeQuorum.get().toString();
    return w.equals(Quorum.AUTO.toString())
        ? Math.min(followers, Math.max((followers + 1) / 2, smallestQuorum))
        : Flags.quorum("--w", w, followers);
  }

  private PassRecording drive(
      HttpClient client,
      LeaderSearch.Found leader,
      int workers,
      @Nullable Integer w,
      WriteLog log,
      Duration warmupDuration,
      Duration length)
      throws CommandException {
    NodeUrl node = leader.url();
    LeaderChangeDetector leaderWatch =
        new LeaderChangeDetector(new LeaderSearch(client, context().stop()), leader);
    if (!put) {
      Traffic.Config writing = new Traffic.Config(node, List.of(), 1, Mix.WRITES, w, timeout.get());
      try (Traffic traffic = new Traffic(client, writing, log)) {
        run(traffic, Quota.ofWrites(log.workload().first()), leaderWatch);
      }
    }
    Mix mix = put ? Mix.WRITES : new Mix(1, Sweep.ReadFrom.LEADER);
    Traffic.Config config = new Traffic.Config(node, List.of(), workers, mix, w, timeout.get());
    try (Traffic traffic = new Traffic(client, config, log)) {
      if (!warmupDuration.isZero()) {
        run(traffic, Quota.lasting(warmupDuration), leaderWatch);
      }
      return run(traffic, Quota.lasting(length), leaderWatch);
    }
  }

  private PassRecording run(Traffic traffic, Quota quota, LeaderChangeDetector leader)
      throws CommandException {
    PassRecording recording = new PassRecording();
    ProgressLine progress = new ProgressLine(context().out(), context().terminal());
    RunMonitor watch =
        new RunMonitor(
            context().stop(),
            progress,
            () -> null,
            leader::change,
            Collections.max(List.of(MIN_STALL_TIMEOUT, timeout.get().multipliedBy(2))));
    String label = put ? "PUT" : "GET";
    String cutShort =
        watch.await(
            traffic.closedLoop(quota, recording),
            recording,
            label,
            seconds -> RunLine.ofUnmeasured(label, recording, seconds));
    if (cutShort != null) {
      throw CommandException.failed(cutShort);
    }
    return recording;
  }

  private int print(Result result, Histogram nanos, PassRecording recording) {
    PrintStream out = context().out();
    boolean few = Figures.hasFewSamples(nanos, 50) || Figures.hasFewSamples(nanos, 99);
    out.printf(
        Locale.ROOT,
        "closed loop, %s: %.0f requests/s, p50 %s ms, p99 %s ms, max %.3f ms, %d failed%n",
        result.operation(),
        result.requestsPerSecond(),
        Figures.format(nanos, 50),
        Figures.format(nanos, 99),
        nanos.getMaxValue() / 1e6,
        recording.failed());
    if (few) {
      out.println(Statistic.FEW);
    }
    recording.failures().forEach(line -> out.println("failed: " + line));
    return recording.failed() == 0 ? 0 : ExitStatus.FAILED;
  }
}
