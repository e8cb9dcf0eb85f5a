package io.quorate.loadgen.engine.sweep.plan;

import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import io.quorate.charts.model.Prediction;
import io.quorate.charts.model.StalenessPrediction;
import io.quorate.loadgen.engine.load.Quota;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * What a sweep will measure on a cluster, in how many blocks, and how long that should take.
 *
 * @param durable whether the nodes write to disk
 * @param maxBlocks into how many blocks the store allows a pass to be divided
 * @param checkSeconds the expected duration of checks between the blocks
 */
public record SweepPlan(
    SweepSettings settings,
    Topology topology,
    Set<Integer> quorums,
    boolean durable,
    int maxBlocks,
    double checkSeconds) {

  /** Many short blocks spread a disturbance over all passes. */
  private static final int MAX_LIGHT_BLOCKS = 50;

  /** Fewer blocks would give uselessly wide confidence intervals. */
  private static final int MIN_BLOCKS = 4;

  /** In a shorter block, a closed loop would do little but start and stop. */
  private static final int MIN_WRITES_PER_CONNECTION = 5;

  /** In a shorter block, it could not be told whether an open loop reaches its rate. */
  private static final double MIN_OPEN_SECONDS = 0.5;

  /** Typical figures of six nodes on a small machine, for the estimates only. */
  private static final double OVERHEAD_SECONDS = 0.0003;

  private static final double FSYNC_SECONDS = 0.001;
  private static final double MAX_WRITES_PER_SECOND = 15_000;
  public static final double START_SECONDS = 4;
  public static final double REPORT_SECONDS = 4;

  /** A plan for a Quorate cluster. */
  public SweepPlan(
      SweepSettings settings, Topology topology, Set<Integer> quorums, boolean durable) {
    this(settings, topology, quorums, durable, Integer.MAX_VALUE, 0);
  }

  /** Whether there are passes without injected delay. */
  public boolean hasBaseline() {
    return settings.hasBaseline(topology.maxMs() > 0);
  }

  /** Whether there are passes with {@code zones=2}. */
  public boolean crossesZones() {
    return settings.zones() && topology.zoneCount() >= Sweep.ZONES;
  }

  public List<Pass> passes(Sweep.Load load, int round) {
    return Pass.of(load, quorums, round, hasBaseline(), crossesZones());
  }

  /**
   * Whether the followers are compared with the leader at the end of this pass: once for each
   * quorum.
   */
  public boolean countsMismatches(Pass pass) {
    return pass.load() != Sweep.Load.LIGHT
        && pass.delay() == Sweep.Delay.INJECTED
        && pass.zones() == 1
        && pass.round() == settings.rounds();
  }

  /** Into how many blocks each pass of this load is divided. */
  public int blocks(Sweep.Load load) {
    Quota quota = settings.quota();
    Pass slowest =
        new Pass(
            load,
            Sweep.Delay.INJECTED,
            Collections.max(quorums),
            crossesZones() ? Sweep.ZONES : 1,
            1);
    double possible;
    if (load == Sweep.Load.OPEN) {
      double gapSeconds = 1 / Objects.requireNonNull(settings.rate());
      double eachSeconds = Math.max(gapSeconds, latencySeconds(slowest));
      possible =
          seconds(slowest) / Math.max(MIN_OPEN_SECONDS, MIN_WRITES_PER_CONNECTION * eachSeconds);
    } else if (quota.isCounted()) {
      possible = (double) quota.writes() / (MIN_WRITES_PER_CONNECTION * settings.connections(load));
    } else {
      possible = seconds(slowest) / (MIN_WRITES_PER_CONNECTION * latencySeconds(slowest));
    }
    long max =
        Math.min(
            load == Sweep.Load.LIGHT ? MAX_LIGHT_BLOCKS : settings.maxLoadedBlocks(),
            quota.writes());
    return possible < MIN_BLOCKS ? 1 : (int) Math.min((double) Math.min(max, maxBlocks), possible);
  }

  /** The longest that the links' delays can hold up a write of this pass. */
  public Duration longestWait(Pass pass) {
    return Duration.ofNanos(Math.round(prediction(pass).maxUs() * 1e3));
  }

  private Prediction prediction(Pass pass) {
    return new Prediction(
        pass.quorum(),
        pass.zones(),
        pass.delay() == Sweep.Delay.NONE ? topology.withoutInjectedDelay() : topology);
  }

  /** For how much longer than their quota the passes of this load may run, in each round. */
  public Extension extension(Sweep.Load load) {
    return settings.extendsLoaded() && load == Sweep.Load.LOADED && blocks(load) > 1
        ? Extension.of(secondsWithinQuota(), passes(load, 1).size(), settings.rounds())
        : Extension.NONE;
  }

  /** The expected duration of the whole sweep. */
  public double expectedSeconds() {
    return secondsWithinQuota()
        + settings.rounds()
            * settings.loads().stream().mapToDouble(load -> extension(load).minSeconds()).sum();
  }

  /** The expected duration of one block, until the followers have caught up. */
  public double blockSeconds(Pass pass) {
    return seconds(pass) / blocks(pass.load())
        + (pass.delay() == Sweep.Delay.INJECTED && pass.zones() == 1
            ? catchUpSeconds(pass.quorum())
            : 0);
  }

  private double secondsWithinQuota() {
    double warmUps = settings.warmup().expectedOpeningSeconds();
    for (Sweep.Load load : settings.loads()) {
      warmUps += settings.rounds() * settings.warmup().eachLoad().toMillis() / 1e3;
      warmUps +=
          settings.rounds()
              * blocks(load)
              * quorums.stream().mapToDouble(this::catchUpSeconds).sum();
    }
    return START_SECONDS + REPORT_SECONDS + warmUps + checkSeconds + measuredSeconds();
  }

  /** The part of the expected duration that grows with the quota. */
  public double measuredSeconds() {
    double seconds = 0;
    for (Sweep.Load load : settings.loads()) {
      seconds += settings.rounds() * passes(load, 1).stream().mapToDouble(this::seconds).sum();
    }
    return seconds
        + (settings.staleness() ? quorums.stream().mapToDouble(this::stalenessSeconds).sum() : 0);
  }

  private double seconds(Pass pass) {
    Quota quota = settings.quota();
    Double rate = settings.rate();
    if (!quota.isCounted()) {
      return quota.nanos() / 1e9;
    }
    double requests = quota.writes() / (1 - settings.mix().reads());
    if (rate != null) {
      return requests / rate;
    }
    double busySeconds =
        quota.writes() * latencySeconds(pass) + (requests - quota.writes()) * OVERHEAD_SECONDS;
    return Math.max(
        busySeconds / Math.min(quota.writes(), settings.connections(pass.load())),
        requests / MAX_WRITES_PER_SECOND);
  }

  public double stalenessSeconds(int quorum) {
    Quota quota = settings.quota();
    double each =
        latencySeconds(new Pass(Sweep.Load.LIGHT, Sweep.Delay.INJECTED, quorum, 1, 1))
            + OVERHEAD_SECONDS
            + new StalenessPrediction(quorum, topology).mean() / 1e6;
    return quota.isCounted() ? quota.writes() * each : quota.nanos() / 1e9;
  }

  private double latencySeconds(Pass pass) {
    return prediction(pass).at(Statistic.MEAN) / 1e6
        + OVERHEAD_SECONDS
        + (durable ? FSYNC_SECONDS : 0);
  }

  /** From the end of a block until the slowest follower has its last write. */
  private double catchUpSeconds(int quorum) {
    return topology.untilAcknowledged().maxMs() / 1e3 - waitSeconds(quorum);
  }

  private double waitSeconds(int quorum) {
    return new Prediction(quorum, 1, topology).at(Statistic.MEAN) / 1e6;
  }

  /** Whether the sweep is long, and a flag would shorten it. */
  public boolean canHurry() {
    return expectedSeconds() > 300 && settings.loads().contains(Sweep.Load.LIGHT);
  }

  /** The line that tells the user how long to wait. */
  public String describeDuration() {
    double seconds = expectedSeconds();
    String time;
    if (seconds < 90) {
      time = 5 * Math.round(seconds / 5) + " seconds";
    } else if (seconds < 90 * 60) {
      time = Math.round(seconds / 60) + " minutes";
    } else {
      time = Math.round(seconds / 3600) + " hours";
    }

    return "this sweep should take about "
        + time
        + (canHurry() ? "; --quick or fewer --writes take less" : "");
  }
}
