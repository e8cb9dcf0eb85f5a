package io.quorate.loadgen.grader.verdict;

import io.quorate.charts.Audit;
import io.quorate.charts.Topology;
import java.util.List;
import java.util.Optional;

/**
 * Followers that serve no read while they delay a write, as a server with one thread does. No read
 * finds them behind, and only reads at the largest quorum show the store's overhead.
 */
record BlockedReads(double overheadMs) {
  private static final double MIN_SLOWDOWN = 3;

  static Optional<BlockedReads> in(Topology delays, List<Probe> probes) {
    int all = delays.followers();
    List<Probe> atLargest = Probe.byQuorum(probes).get(all);
    if (atLargest == null || probes.stream().anyMatch(probe -> probe.having() < all)) {
      return Optional.empty();
    }
    double overheadMs = Probe.median(atLargest, Probe::readMs);
    return overheadMs < LatencyCheck.SMALL_OVERHEAD * delays.maxMs()
            && Probe.median(probes, Probe::readMs) > MIN_SLOWDOWN * overheadMs
        ? Optional.of(new BlockedReads(overheadMs))
        : Optional.empty();
  }

  List<Probe> withoutTheWait(List<Probe> probes) {
    return probes.stream().map(probe -> probe.withReadMs(overheadMs)).toList();
  }

  static Audit.Verdict verdict(List<String> evidence) {
    return new Audit.Verdict(
        Audit.Outcome.INCONCLUSIVE,
        "reads_blocked",
        "The followers seem to serve no read while they delay a write. Inject the delay at the leader, or serve requests concurrently.",
        evidence);
  }
}
