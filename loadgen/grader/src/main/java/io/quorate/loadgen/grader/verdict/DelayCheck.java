package io.quorate.loadgen.grader.verdict;

import io.quorate.charts.Numbers;
import io.quorate.charts.Topology;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Looks for signs that the store injects other delays than its target file says. */
final class DelayCheck {
  /** Ranges that differ by less than this factor are not told apart. */
  private static final double FACTOR = 1.75;

  /** The median distance from the median is normally two thirds of the standard deviation. */
  private static final double MIN_SPREAD = 0.15;

  /** As {@link #MIN_SPREAD}, but for each quorum. A busy machine spreads constant delays too. */
  private static final double CONSTANT_SPREAD = 0.3;

  /** Constant latencies stay this close to their median, as a share of it. */
  private static final double MAX_JITTER = 0.05;

  private DelayCheck() {}

  /** Whether the latencies are too uniform for the random delays that the model assumes. */
  static boolean variesTooLittle(WaitModel model, List<Probe> probes) {
    return spreadMs(probes)
        < MIN_SPREAD * Probe.median(probes, probe -> model.at(probe.quorum()).deviationMs());
  }

  /**
   * Whether each quorum has one latency, although the model expects a range. Each follower may have
   * a constant delay of its own.
   */
  static boolean isConstant(WaitModel model, List<Probe> probes) {
    return Probe.byQuorum(probes).entrySet().stream()
        .allMatch(
            same ->
                spreadMs(same.getValue())
                    < Math.min(
                        CONSTANT_SPREAD * model.at(same.getKey()).deviationMs(),
                        MAX_JITTER * Probe.median(same.getValue(), Probe::latencyMs)));
  }

  /** The median distance of the latencies from their median. */
  private static double spreadMs(List<Probe> probes) {
    double medianMs = Probe.median(probes, Probe::latencyMs);
    return Probe.median(probes, probe -> Math.abs(probe.latencyMs() - medianMs));
  }

  /** The observation that points to another range, as the first half of a sentence. */
  static Optional<String> otherRange(Topology declared, List<Probe> probes) {
    int all = declared.followers();
    double deliveredMs =
        Probe.median(
            probes,
            probe -> probe.having() == all ? probe.latencyMs() + probe.readMs() : Double.MAX_VALUE);
    if (deliveredMs < WaitModel.correct(declared).at(all).meanMs() / 4) {
      return Optional.of(
          "Most writes are on all followers within " + Numbers.brief(deliveredMs) + " ms");
    }
    // Only followers that take turns at being late show that the rise comes from random delays.
    TreeMap<Integer, List<Probe>> byQuorum = new TreeMap<>(Probe.byQuorum(probes));
    if (byQuorum.size() < 2
        || probes.stream().anyMatch(probe -> probe.isShort(all))
        || new WaitModel(WaitModel.Kind.FIXED_ORDER, declared, 0).agreesWithReads(probes)) {
      return Optional.empty();
    }
    Map.Entry<Integer, List<Probe>> low = byQuorum.firstEntry();
    Map.Entry<Integer, List<Probe>> high = byQuorum.lastEntry();
    double stepMs =
        (Probe.meanMs(high.getValue()) - Probe.meanMs(low.getValue()))
            / (high.getKey() - low.getKey());
    double rangeMs = stepMs * (all + 1);
    double minMs = Math.max(0, Probe.meanMs(low.getValue()) - low.getKey() * stepMs);
    double declaredMs = declared.maxMs() - declared.minMs();
    if (Probe.median(probes, Probe::readMs) >= LatencyCheck.SMALL_OVERHEAD * rangeMs
        || (rangeMs < FACTOR * declaredMs && declaredMs < FACTOR * rangeMs)) {
      return Optional.empty();
    }
    return Optional.of(
        "The latencies rise as with delays of about "
            + Numbers.grouped(minMs)
            + " to "
            + Numbers.grouped(minMs + rangeMs)
            + " ms");
  }
}
