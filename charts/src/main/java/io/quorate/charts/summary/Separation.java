package io.quorate.charts.summary;

import io.quorate.charts.Interval;
import io.quorate.charts.QuorumRatios;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the writes of two quorums differ by more than noise. Quorums that took turns are
 * judged by their {@link QuorumRatios}, and others by the confidence interval of each.
 *
 * <p>The methods take two results of the same load, the one with the smaller quorum first.
 */
final class Separation {
  private final Sweep sweep;

  Separation(Sweep sweep) {
    this.sweep = sweep;
  }

  /** The interval of the second latency minus the first, in microseconds; empty if unknown. */
  Optional<Interval> latency(Sweep.Result from, Sweep.Result to, Statistic statistic) {
    Sweep.Figure before = figure(from, statistic);
    Sweep.Figure after = figure(to, statistic);
    if (before == null || after == null) {
      return Optional.empty();
    }
    Optional<Interval> ratio =
        ratios(from, to).flatMap(ratios -> Optional.ofNullable(ratios.of(statistic)));
    if (ratio.isPresent()) {
      return Optional.of(difference(before.us(), after.us(), ratio.get()));
    }
    Interval first = before.interval();
    Interval second = after.interval();
    return first == null || second == null
        ? Optional.empty()
        : Optional.of(new Interval(second.low() - first.high(), second.high() - first.low()));
  }

  /** The interval of the second throughput minus the first; empty if unknown. */
  Optional<Interval> throughput(Sweep.Result from, Sweep.Result to) {
    Optional<Interval> ratio =
        ratios(from, to).flatMap(ratios -> Optional.ofNullable(ratios.perSecond()));
    if (ratio.isPresent()) {
      return Optional.of(difference(from.perSecond(), to.perSecond(), ratio.get()));
    }
    Interval first = from.perSecondInterval();
    Interval second = to.perSecondInterval();
    if (first == null || second == null) {
      return Optional.empty();
    }
    // These intervals are symmetric, so the margin of a difference is less than the sum of the two.
    double margin = Math.hypot(first.margin(), second.margin());
    double difference = second.middle() - first.middle();
    return Optional.of(new Interval(difference - margin, difference + margin));
  }

  /**
   * A ratio describes the typical cycle, but reports show the figures of all writes, which a few
   * stalls can put in the opposite order. So the interval also covers the difference that is shown.
   */
  private static Interval difference(double before, double after, Interval ratio) {
    return new Interval(
        Math.min(after, before * ratio.low()) - before,
        Math.max(after, before * ratio.high()) - before);
  }

  private Optional<QuorumRatios> ratios(Sweep.Result from, Sweep.Result to) {
    return sweep.ratios().stream()
        .filter(each -> each.load() == from.load() && from.delay() == Sweep.Delay.INJECTED)
        .filter(each -> each.from() == from.quorum() && each.to() == to.quorum())
        .findFirst();
  }

  private static Sweep.@Nullable Figure figure(Sweep.Result result, Statistic statistic) {
    Sweep.Latency latency = result.latency();
    return latency == null || !latency.has(statistic) ? null : latency.of(statistic);
  }
}
