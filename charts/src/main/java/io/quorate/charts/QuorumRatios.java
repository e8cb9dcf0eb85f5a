package io.quorate.charts;

import io.quorate.charts.json.Expect;
import org.jspecify.annotations.Nullable;

/**
 * How the writes of two quorums compare under one load, with injected delay. Each interval is that
 * of a figure at {@code to}, divided by the figure at {@code from}. It comes from the blocks that
 * ran in the same cycle, so a drift of the machine's speed does not widen it.
 *
 * @param perSecond null in an open loop
 * @param simultaneousP50 required by the format, but no longer measured or used
 */
public record QuorumRatios(
    Sweep.Load load,
    int from,
    int to,
    Interval mean,
    Interval p50,
    Interval p95,
    Interval p99,
    @Nullable Interval perSecond,
    @Nullable Interval simultaneousP50) {

  /** Refuses quorums in the wrong order. */
  public QuorumRatios {
    Expect.that(from < to, "/to", "a quorum above " + from);
  }

  /** Null for a figure that is not compared. */
  public @Nullable Interval of(Statistic statistic) {
    return switch (statistic) {
      case MEAN -> mean;
      case P50 -> p50;
      case P95 -> p95;
      case P99 -> p99;
      case P90, P999, MAX -> null;
    };
  }
}
