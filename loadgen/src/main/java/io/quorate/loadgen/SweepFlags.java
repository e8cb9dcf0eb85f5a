package io.quorate.loadgen;

import io.quorate.charts.Topology;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.ClusterOptions;
import io.quorate.command.CommandException;
import io.quorate.command.Terminal;
import io.quorate.command.credentials.CommandCredentials;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.flags.Flags;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.sweep.plan.SweepPlan;
import io.quorate.loadgen.engine.sweep.plan.SweepSettings;
import io.quorate.loadgen.engine.sweep.plan.WarmUpPlan;
import io.quorate.loadgen.engine.sweep.progress.SweepOutput;
import io.quorate.loadgen.grader.external.TargetFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags of a sweep. */
final class SweepFlags {

  /** Names a running cluster. */
  private static final String LEADER = "--leader";

  private static final String EXPERIMENT = "--lab-experiment";

  private static final int MAX_ROUNDS = 100;
  static final String DATA_DIR = "--data-dir";

  private static final Duration WARMUP = Duration.ofSeconds(5);
  private static final Duration QUICK_WARMUP = Duration.ofMillis(500);

  /** A cluster may be warm already, or new and slowed by its compilers and disks. */
  private static final WarmUpPlan EXPERIMENT_WARMUP =
      new WarmUpPlan(Duration.ofSeconds(24), true, QUICK_WARMUP);

  /** With --topology, the default number of writes is what fits into this time, in steps of 100. */
  private static final double TOPOLOGY_SECONDS = 70;

  private static final double QUICK_TOPOLOGY_SECONDS = 15;
  private static final long WRITES_STEP = 100;
  private static final long MIN_TOPOLOGY_WRITES = 400;

  /** A store with one thread makes each write wait for those of all other connections. */
  private static final Duration TARGET_TIMEOUT = Duration.ofMinutes(1);

  @Option(
      names = "--target",
      paramLabel = "FILE",
      description =
          "measure and check another store that speaks HTTP, which this file describes (see docs/learn/target.md); by default with fewer writes, and a timeout of 1m")
  private @Nullable Path target;

  @Option(
      names = "--verdicts-only",
      description = "with --target: check the store, but measure no load and draw no charts")
  private boolean verdictsOnly;

  @Option(names = LEADER, paramLabel = "URL", description = "the same as --url")
  private @Nullable String leader;

  @Option(
      names = EXPERIMENT,
      description =
          "the lab's experiment: 10,000 writes at each quorum, from 20 connections, to 100 keys, with delays of 0.1 to 1 ms, unless other flags say otherwise; prints only a summary, unless --verbose is given")
  private boolean experiment;

  @Option(
      names = "--quick",
      description = "measure only the loaded pass, without a baseline and with a short warm-up")
  private boolean quick;

  @Option(
      names = "--lab",
      description =
          "the lab's variant with long delays: like --quick, with 100 writes, 10 at a time, 10 keys and delays of 0 to 1000 ms, unless other flags say otherwise")
  private boolean lab;

  @Option(
      names = "--verbose",
      description = "print every pass and all tables (default if output goes to a file or pipe)")
  private boolean verbose;

  @Mixin private final TopologyFlags links = new TopologyFlags();

  @Option(
      names = DATA_DIR,
      paramLabel = "DIR",
      description =
          "measure with fsync: the sweep's own cluster keeps its data in a new directory in DIR, which is deleted at the end (default in memory)")
  private @Nullable String dataDir;

  @Option(
      names = {"-w", "--w", "--quorums"},
      paramLabel = "LIST",
      description =
          "write quorums, such as 1-5 or 1,majority,all (default: all that the cluster accepts and can reach)")
  private @Nullable String quorums;

  @Option(
      names = "--rounds",
      paramLabel = "K",
      description =
          "how often to go through all quorums; with more than one, the results show the lowest and"
              + " highest round (default ${DEFAULT-VALUE})")
  private String rounds = "1";

  @Option(
      names = "--baseline",
      description =
          "also measure the light or open loads without injected delay, in the same rounds; the"
              + " default without --url. With --url, the sweep changes the leader's"
              + " configuration and then restores it; if the sweep is killed (kill -9) during a"
              + " baseline, the cluster stays without delay")
  private boolean baseline;

  @Option(names = "--no-baseline", description = "measure no baseline")
  private boolean noBaseline;

  @Option(
      names = "--staleness",
      description =
          "also measure how long a confirmed write is missing on a random follower, compared with"
              + " what the links' delays predict")
  private boolean staleness;

  @Option(
      names = "--no-zones",
      description = "do not repeat each quorum with zones=2 on a cluster that has zones")
  private boolean noZones;

  @Mixin private final LoadFlags load = new LoadFlags();

  @Mixin private final ClusterOptions cluster = new ClusterOptions();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "where the results go (default out/sweep-<timestamp>)")
  private @Nullable String out;

  /** Builds the settings from the flags, checking the range of each. */
  SweepSettings settings(Terminal terminal) throws CommandException {
    List<NodeUrl> nodes = nodes(terminal);
    SweepSettings settings = settings(nodes, load.quota(preset()));
    if (!links.hasLinks() || load.hasLength()) {
      return settings;
    }
    long writes = settings.quota().writes();
    double fitting =
        writes
            * (quick || experiment ? QUICK_TOPOLOGY_SECONDS : TOPOLOGY_SECONDS)
            / ownPlan(settings).measuredSeconds();
    // With zones, each quorum has twice as many passes.
    long fewest = MIN_TOPOLOGY_WRITES / (ownPlan(settings).crossesZones() ? 2 : 1);
    long rounded = Math.max(fewest, WRITES_STEP * Math.round(fitting / WRITES_STEP));
    return settings(nodes, Quota.ofWrites(Math.min(writes, rounded)));
  }

  /** The settings for another store. */
  SweepSettings settings(TargetFile file) throws CommandException {
    SweepPreset preset = lab || experiment ? preset() : SweepPreset.forOtherStore(file.topology());
    return new SweepSettings(
        null,
        file.topology(),
        null,
        quorums,
        load.rate(),
        load.arrivals(),
        load.quota(preset),
        preset.blocks(),
        WarmUpPlan.NONE,
        load.connections(preset),
        load.mix(),
        load.workload(preset),
        Flags.integer("--rounds", rounds, 1, MAX_ROUNDS),
        /* baseline= */ false,
        isQuick(),
        verdictsOnly,
        /* extendsLoaded= */ false,
        /* staleness= */ false,
        /* zones= */ false,
        outDirectory(),
        load.hasTimeout() ? load.timeout() : TARGET_TIMEOUT);
  }

  private SweepSettings settings(@Nullable List<NodeUrl> nodes, Quota quota)
      throws CommandException {
    if (nodes != null) {
      String ownClusterOnly = urlFlag() + ": it configures the sweep's own cluster";
      links.rejectAll(ownClusterOnly);
      TopologyFlags.reject(DATA_DIR, dataDir, ownClusterOnly);
    }
    if (baseline && (noBaseline || isQuick())) {
      throw CommandException.badUsage(
          "--baseline: got it together with " + flagWithoutBaseline() + ", takes one of the two");
    }
    Topology topology = links.read(preset().delay());
    if (quorums != null && nodes == null) {
      Flags.quorums("--quorums", quorums, topology.followers());
    }
    return new SweepSettings(
        nodes,
        topology,
        dataDir == null ? null : Path.of(dataDir),
        quorums,
        load.rate(),
        load.arrivals(),
        quota,
        preset().blocks(),
        warmUp(),
        load.connections(preset()),
        load.mix(),
        load.workload(preset()),
        Flags.integer("--rounds", rounds, 1, MAX_ROUNDS),
        (baseline || noBaseline) ? (Boolean) baseline : null,
        isQuick(),
        /* verdictsOnly= */ false,
        !isQuick() && !load.hasLength(),
        staleness,
        !noZones,
        outDirectory(),
        load.timeout());
  }

  private String flagWithoutBaseline() {
    if (experiment) {
      return EXPERIMENT;
    }
    return quick ? "--quick" : lab ? "--lab" : "--no-baseline";
  }

  private WarmUpPlan warmUp() throws CommandException {
    Duration limit = load.warmupLimit();
    if (limit != null) {
      WarmUpPlan limited = WarmUpPlan.of(Collections.min(List.of(WARMUP, limit)));
      return experiment ? limited.untilSteady() : limited;
    }
    if (experiment) {
      return EXPERIMENT_WARMUP;
    }
    return WarmUpPlan.of(isQuick() ? QUICK_WARMUP : WARMUP);
  }

  /** Null without --target. */
  @Nullable TargetFile targetFile() throws CommandException {
    if (target == null) {
      if (verdictsOnly) {
        throw CommandException.badUsage(
            "--verdicts-only: checks another store; add --target FILE, or leave it out");
      }
      return null;
    }
    links.rejectAll("--target, whose file has the followers and their delay");
    rejectWithTarget(urlFlag(), cluster.hasUrlFlag() || leader != null);
    rejectWithTarget(DATA_DIR, dataDir != null);
    rejectWithTarget("--baseline", baseline);
    rejectWithTarget("--staleness", staleness);
    rejectWithTarget("--reads", load.mix().hasReads());
    return new TargetFile(target);
  }

  private static void rejectWithTarget(String flag, boolean given) throws CommandException {
    if (given) {
      throw CommandException.badUsage(
          flag + ": works only with Quorate; leave it out, or --target");
    }
  }

  private SweepPreset preset() throws CommandException {
    if (experiment && lab) {
      throw CommandException.badUsage(
          EXPERIMENT + ": got it together with --lab, takes one of the two");
    }
    if (experiment) {
      return SweepPreset.EXPERIMENT;
    }
    return lab ? SweepPreset.LAB : SweepPreset.DEFAULT;
  }

  private boolean isQuick() {
    return quick || lab || experiment;
  }

  /** The plan for the sweep's own cluster. */
  static SweepPlan ownPlan(SweepSettings settings) throws CommandException {
    Topology topology = settings.topology();
    return new SweepPlan(
        settings,
        topology,
        quorums(settings, "1-" + topology.followers(), topology.followers()),
        settings.dataDirectory() != null);
  }

  /** The quorums that the user chose, or else the preset ones. */
  static Set<Integer> quorums(SweepSettings settings, String preset, int followers)
      throws CommandException {
    return Flags.quorums(
        "--quorums", Objects.requireNonNullElse(settings.quorums(), preset), followers);
  }

  /**
   * The nodes of a running cluster, or null. Ignores QUORATE_URL, which may name a production
   * cluster in every shell.
   */
  private @Nullable List<NodeUrl> nodes(Terminal terminal) throws CommandException {
    if (cluster.hasUrlFlag()) {
      TopologyFlags.reject(LEADER, leader, "--url");
      return cluster.urls(terminal);
    }
    String urls = leader != null ? leader : terminal.variables().get("LEADER_URL");
    return urls == null ? null : ClusterOptions.parseUrls(LEADER, urls);
  }

  SweepOutput output(CommandContext context) {
    return experiment && !verbose ? SweepOutput.brief(context) : SweepOutput.of(context, verbose);
  }

  String urlFlag() {
    return cluster.hasUrlFlag() ? "--url" : LEADER;
  }

  CommandCredentials credentials(Terminal terminal) throws CommandException {
    return cluster.credentials(terminal);
  }

  private Path outDirectory() {
    return out == null ? Flags.defaultOut("sweep") : Path.of(out);
  }
}
