package io.quorate.loadgen.engine.sweep.plan;

import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.Durations;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.workload.Mix;
import io.quorate.loadgen.engine.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings that the user chose for a sweep.
 *
 * @param nodes nodes of the running cluster to load, or null for our own cluster
 * @param topology the links of our own cluster
 * @param dataDirectory where our own cluster keeps its data; null for memory
 * @param quorums the write quorums as the user typed them, checked only against the followers of
 *     our own cluster; or null for all quorums
 * @param rate requests per second of an open loop; null exactly when the loop is closed
 * @param arrivals null exactly when the loop is closed
 * @param quota of the measured part of each pass
 * @param maxLoadedBlocks into how many blocks a loaded or open pass may be divided
 * @param connections of the loaded passes, or of the open ones
 * @param baseline whether there are passes without injected delay; null: only on our own cluster
 * @param quick whether to leave out the light passes
 * @param verdictsOnly whether to leave out all passes
 * @param extendsLoaded whether the loaded passes may exceed the quota; see {@link Extension}
 * @param staleness whether to measure how stale followers are
 * @param zones whether to measure the cost of a second zone, if there is one
 * @param timeout how long the leader may take to confirm a write
 */
public record SweepSettings(
    @Nullable List<NodeUrl> nodes,
    Topology topology,
    @Nullable Path dataDirectory,
    @Nullable String quorums,
    @Nullable Double rate,
    Sweep.@Nullable Arrivals arrivals,
    Quota quota,
    int maxLoadedBlocks,
    WarmUpPlan warmup,
    int connections,
    Mix mix,
    Workload workload,
    int rounds,
    @Nullable Boolean baseline,
    boolean quick,
    boolean verdictsOnly,
    boolean extendsLoaded,
    boolean staleness,
    boolean zones,
    Path out,
    Duration timeout) {

  /** Connections of the first warm-up, if it runs at full speed. */
  public static final int OPENING_WORKERS = 20;

  /** Whether the first warm-up may load the cluster with more than the sweep itself does. */
  public boolean opensAtFullSpeed() {
    return nodes == null || rate == null;
  }

  public Sweep.Mode mode() {
    return rate == null ? Sweep.Mode.CLOSED : Sweep.Mode.OPEN;
  }

  /** The loads in the order in which they are measured. */
  public List<Sweep.Load> loads() {
    if (verdictsOnly) {
      return List.of();
    }
    if (rate != null) {
      return List.of(Sweep.Load.OPEN);
    }
    return quick ? List.of(Sweep.Load.LOADED) : List.of(Sweep.Load.LIGHT, Sweep.Load.LOADED);
  }

  public int connections(Sweep.Load load) {
    return load == Sweep.Load.LIGHT ? 1 : connections;
  }

  /**
   * Whether the sweep is repeated without injected delay, to compare with.
   *
   * @param injectsDelay whether the leader injects any delay that a baseline can leave out
   */
  boolean hasBaseline(boolean injectsDelay) {
    boolean wanted = baseline == null ? nodes == null && !quick : baseline;
    return wanted && injectsDelay;
  }

  /** How the nodes are warmed up, as text. */
  public String describeWarmup() {
    return warmup.opening().isZero()
        ? "none"
        : "first "
            + (opensAtFullSpeed()
                ? "a closed loop of " + OPENING_WORKERS + " connections"
                : "the measured load")
            + (warmup.endsWhenSteady() ? " until its rate is steady, for at most " : " for ")
            + Durations.format(warmup.opening())
            + ", then each load for "
            + Durations.format(warmup.eachLoad())
            + " before it is measured, all quorums in turn";
  }
}
