package io.quorate.loadgen.engine.sweep.plan;

import io.quorate.charts.Interval;
import io.quorate.loadgen.engine.sweep.statistics.Block;
import io.quorate.loadgen.engine.sweep.statistics.Confidence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The further cycles of loaded passes that have used up their quota. The default quota lasts less
 * than a second, which is too short to tell the throughputs of two quorums apart.
 *
 * @param minSeconds before this, the intervals are ignored: stopping at the first narrow ones would
 *     favour those that are narrow by chance
 * @param maxSeconds after this, wide intervals are reported as they are
 */
public record Extension(double minSeconds, double maxSeconds) {
  static final Extension NONE = new Extension(0, 0);

  /** The aim for each confidence interval, as a share of its throughput. */
  private static final double MARGIN = 0.07;

  private static final double SWEEP_SECONDS = 125;
  private static final double MIN_SPARE_SECONDS = 20;
  private static final double MIN_SECONDS_PER_PASS = 4;

  /**
   * The extension of one round: its share of what the rest of the sweep leaves of two minutes.
   *
   * @param otherSeconds the expected duration of the sweep without any extension
   */
  static Extension of(double otherSeconds, int passes, int rounds) {
    double spare = Math.max(MIN_SPARE_SECONDS, SWEEP_SECONDS - otherSeconds);
    return new Extension(Math.min(spare, passes * MIN_SECONDS_PER_PASS) / rounds, spare / rounds);
  }

  /** Whether to run another cycle, this long after the quota was used up. */
  public boolean continues(double seconds, List<List<Block>> passes) {
    return seconds < minSeconds
        || (seconds < maxSeconds
            && !passes.stream().map(Confidence::ofThroughput).allMatch(Extension::isNarrow));
  }

  private static boolean isNarrow(@Nullable Interval interval) {
    return interval != null && interval.margin() <= MARGIN * interval.middle();
  }
}
