package io.quorate.loadgen.sweep;

import io.quorate.charts.Sweep;
import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.cluster.DelayRange;
import io.quorate.loadgen.load.Flags;
import io.quorate.loadgen.load.Mix;
import io.quorate.loadgen.load.Quota;
import io.quorate.loadgen.load.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings that the user chose for a sweep.
 *
 * @param nodes nodes of the running cluster to load, or null for our own cluster
 * @param followers how many followers our own cluster has
 * @param quorums the write quorums as the user typed them, checked only against the followers of
 *     our own cluster; or null for all quorums
 * @param rate requests per second of an open loop; null exactly when the loop is closed
 * @param arrivals null exactly when the loop is closed
 * @param quota of the measured part of each pass
 * @param warmupLimit the longest that a warm-up takes
 * @param connections of the loaded passes, or of the open ones
 * @param baseline whether there are passes without injected delay; null: only on our own cluster
 * @param staleness whether to measure how stale followers are
 * @param delays delays of our own cluster
 * @param timeout how long the leader may take to confirm a write
 */
public record SweepSettings(
    @Nullable List<NodeUrl> nodes,
    int followers,
    @Nullable String quorums,
    @Nullable Double rate,
    Sweep.@Nullable Arrivals arrivals,
    Quota quota,
    Duration warmupLimit,
    int connections,
    Mix mix,
    Workload workload,
    int rounds,
    @Nullable Boolean baseline,
    boolean staleness,
    DelayRange delays,
    Path out,
    Duration timeout) {

  /** Connections of the first warm-up, if it runs at full speed. */
  static final int OPENING_WORKERS = 20;

  /** Whether the first warm-up may load the cluster with more than the sweep itself does. */
  boolean opensAtFullSpeed() {
    return nodes == null || rate == null;
  }

  Sweep.Mode mode() {
    return rate == null ? Sweep.Mode.CLOSED : Sweep.Mode.OPEN;
  }

  /** With a rate only the open loop, without one both closed loops. */
  public List<Sweep.Load> loads() {
    return rate == null ? List.of(Sweep.Load.LIGHT, Sweep.Load.LOADED) : List.of(Sweep.Load.OPEN);
  }

  /**
   * Whether the sweep is repeated without injected delay, to compare with.
   *
   * @param injectsDelay whether the leader injects any delay that a baseline can leave out
   */
  public boolean hasBaseline(boolean injectsDelay) {
    boolean wanted = baseline == null ? nodes == null : baseline;
    return wanted && injectsDelay;
  }

  /**
   * How long all nodes are warmed up before the first pass, steady or not: while they compile hot
   * code, throughput can be steady for a while and then rise again.
   */
  Duration openingWarmup() {
    return warmupLimit.multipliedBy(2);
  }

  /** How the nodes are warmed up, as text. */
  String warmup() {
    return warmupLimit.isZero()
        ? "none"
        : "first "
            + (opensAtFullSpeed()
                ? "a closed loop of " + OPENING_WORKERS + " connections"
                : "the load of the first pass")
            + " for "
            + Flags.format(openingWarmup())
            + ", then before each pass its own load until three windows of 0.5 s in a row are"
            + (arrivals == Sweep.Arrivals.POISSON
                ? " as even as random arrivals allow"
                : " less than 5 % apart")
            + ", at most "
            + Flags.format(warmupLimit);
  }
}
