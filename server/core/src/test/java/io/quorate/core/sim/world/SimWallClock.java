package io.quorate.core.sim.world;

import io.quorate.core.state.WallClock;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A node's wall clock, which runs at the right rate but has an offset that jumps, sometimes by
 * years. The machine keeps running while the process is down, so the age of the saved cluster time
 * is known.
 */
public final class SimWallClock implements WallClock {

  /** The saved cluster time, and when it was saved. */
  private record Saved(long clusterMillis, long atMillis) {}

  /** Long after 1970, so that nothing is near 0. */
  private static final long ZERO_MILLIS = 1_000_000_000_000L;

  private static final long MAX_OFFSET_MILLIS = 10 * Plan.YEAR_MILLIS;

  /** The error of a clock that is set correctly. */
  public static final long SMALL_OFFSET_MILLIS = 20;

  private final SimWorld world;
  private final SplittableRandom random;
  private long offsetMillis;
  private @Nullable Saved saved;

  SimWallClock(SimWorld world, SplittableRandom random) {
    this.world = world;
    this.random = random;
    set();
  }

  /** Draws a new offset, which is small about half the time. */
  public void set() {
    long max = random.nextBoolean() ? MAX_OFFSET_MILLIS : SMALL_OFFSET_MILLIS;
    offsetMillis = random.nextLong(-max, max);
  }

  /**
   * A suspension is measured in milliseconds. The margin of a real read lease covers that rounding,
   * but simulated read leases are too short.
   */
  void coverRounding() {
    offsetMillis += 2;
  }

  /** Discards the saved cluster time. */
  void forget() {
    saved = null;
  }

  private long timeMillis() {
    return ZERO_MILLIS + world.timeline.nowNanos() / Plan.MILLI;
  }

  @Override
  public long millis(long nowNanos) {
    return timeMillis() + offsetMillis;
  }

  @Override
  public Estimate estimate(long nowNanos) {
    Saved kept = saved;
    return kept == null
        ? new Estimate(0, false)
        : new Estimate(
            kept.clusterMillis() + timeMillis() - kept.atMillis() - millis(nowNanos), true);
  }

  @Override
  public void save(long clusterMillis, long aheadMillis, boolean hasExpiringValues) {
    if (world.plan.durable()) {
      saved = new Saved(clusterMillis, timeMillis());
    }
  }
}
