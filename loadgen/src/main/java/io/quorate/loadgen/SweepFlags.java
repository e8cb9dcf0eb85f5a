package io.quorate.loadgen;

import io.quorate.charts.Topology;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.client.ClientAccess;
import io.quorate.loadgen.cluster.DelayRange;
import io.quorate.loadgen.load.Flags;
import io.quorate.loadgen.load.Quota;
import io.quorate.loadgen.sweep.SweepPlan;
import io.quorate.loadgen.sweep.SweepSettings;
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
  static final String LEADER = "--leader";

  private static final int MAX_ROUNDS = 100;
  static final String DATA_DIR = "--data-dir";

  private static final String OWN_CLUSTER_ONLY = LEADER + ": it configures the sweep's own cluster";
  private static final Duration WARMUP = Duration.ofSeconds(5);
  private static final Duration QUICK_WARMUP = Duration.ofMillis(500);

  /** With --topology, the default number of writes is what fits into this time, in steps of 100. */
  private static final double TOPOLOGY_SECONDS = 90;

  private static final double QUICK_TOPOLOGY_SECONDS = 15;
  private static final long WRITES_STEP = 100;
  private static final long MIN_TOPOLOGY_WRITES = 400;

  @Option(
      names = LEADER,
      paramLabel = "URL",
      defaultValue = "${env:LEADER_URL}",
      description =
          "any node of a running cluster, or several, comma-separated, in case one is down; the"
              + " leader is measured (default: the environment variable LEADER_URL); without it"
              + " the sweep starts a cluster of its own")
  private @Nullable String leader;

  @Option(
      names = "--quick",
      description = "measure only the loaded pass, without a baseline and with a short warm-up")
  private boolean quick;

  @Mixin private final TopologyFlags links = new TopologyFlags();

  @Option(
      names = DATA_DIR,
      paramLabel = "DIR",
      description =
          "measure with fsync: the sweep's own cluster keeps its data in a new directory in DIR, which is deleted at the end (default in memory)")
  private @Nullable String dataDir;

  @Option(
      names = "--quorums",
      paramLabel = "LIST",
      description =
          "write quorums, such as 1-5 or 1,3,5 (default: all that the cluster accepts and can reach)")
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
              + " default without --leader. With --leader, the sweep changes the leader's"
              + " configuration and then restores it; if the sweep is killed (kill -9) during a"
              + " baseline, the cluster stays without delay")
  private boolean baseline;

  @Option(names = "--no-baseline", description = "measure no baseline")
  private boolean noBaseline;

  @Option(
      names = "--staleness",
      description =
          "also measure how long a confirmed write is missing on a random follower, compared with"
              + " what the injected delay predicts")
  private boolean staleness;

  @Mixin private final LoadFlags load = new LoadFlags();

  @Mixin private final AccessFlags access = new AccessFlags();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "where the results go (default out/sweep-<timestamp>)")
  private @Nullable String out;

  /** Builds the settings from the flags, checking the range of each. */
  SweepSettings settings() throws CommandException {
    SweepSettings settings = settings(load.quota());
    if (!links.hasLinks() || load.hasLength()) {
      return settings;
    }
    long writes = settings.quota().writes();
    double fitting =
        writes
            * (quick ? QUICK_TOPOLOGY_SECONDS : TOPOLOGY_SECONDS)
            / ownPlan(settings).measuredSeconds();
    long rounded = Math.max(MIN_TOPOLOGY_WRITES, WRITES_STEP * Math.round(fitting / WRITES_STEP));
    return settings(Quota.ofWrites(Math.min(writes, rounded)));
  }

  private SweepSettings settings(Quota quota) throws CommandException {
    List<NodeUrl> nodes = leader == null ? null : Flags.urls(LEADER, leader);
    if (nodes != null) {
      links.rejectAll(OWN_CLUSTER_ONLY);
      TopologyFlags.reject(DATA_DIR, dataDir, OWN_CLUSTER_ONLY);
    }
    if (baseline && (noBaseline || quick)) {
      throw CommandException.badUsage(
          "--baseline: got it together with "
              + (quick ? "--quick" : "--no-baseline")
              + ", takes one of the two");
    }
    Topology topology = links.read(DelayRange.DEFAULT);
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
        Collections.min(List.of(WARMUP, load.warmup(quick ? QUICK_WARMUP : WARMUP))),
        load.connections(),
        load.mix(),
        load.workload(),
        Flags.integer("--rounds", rounds, 1, MAX_ROUNDS),
        (baseline || noBaseline) ? (Boolean) baseline : null,
        quick,
        staleness,
        outDirectory(),
        load.timeout());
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

  /** The credentials for an external cluster; none for the sweep's own. */
  ClientAccess access() throws CommandException {
    return leader == null ? ClientAccess.NONE : access.read();
  }

  private Path outDirectory() {
    return out == null ? Flags.defaultOut("sweep") : Path.of(out);
  }
}
