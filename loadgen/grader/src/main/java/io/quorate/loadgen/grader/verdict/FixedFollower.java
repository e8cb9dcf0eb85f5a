package io.quorate.loadgen.grader.verdict;

import io.quorate.charts.Topology;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Recognizes a leader that always waits for one follower, and for the fastest of the others. The
 * latencies depend on whether it calls the others meanwhile, but the reads are the same: that one
 * follower never lacks a write.
 */
final class FixedFollower {
  /** A correct store shows the same with at most this probability. */
  private static final double CHANCE = 1e-6;

  /** In standard errors. */
  private static final double MAX_SHORTFALL = 3;

  private FixedFollower() {}

  /** The observation, if the probes show such a follower. */
  static Optional<String> in(Topology delays, List<Probe> probes) {
    int all = delays.followers();
    List<Probe> read = probes.stream().filter(probe -> probe.readAll(all)).toList();
    long everLacking = read.stream().flatMap(probe -> probe.lacking().stream()).distinct().count();
    // In a correct store, each follower is as likely as any other to be among the late ones.
    double chance = all;
    for (Probe probe : read) {
      chance *= 1 - (double) probe.lacking().size() / all;
    }
    if (read.isEmpty()
        || everLacking != all - 1
        || chance > CHANCE
        // If reads are slow, the follower that is read last has more time than the others.
        || Probe.median(read, Probe::readMs) >= LatencyCheck.SMALL_OVERHEAD * delays.maxMs()
        || new WaitModel(WaitModel.Kind.FIXED_ORDER, delays, 0).agreesWithReads(probes)
        || !waitsForOneDelay(delays, Probe.byQuorum(read).values().iterator().next())) {
      return Optional.empty();
    }
    return Optional.of(
        neverLate(all, read)
            + " had each of "
            + read.size()
            + " writes when it returned, although the others took turns at being late.");
  }

  /** The names of the followers that no probe has found without its write. */
  static String neverLate(int followers, List<Probe> probes) {
    return IntStream.rangeClosed(1, followers)
        .mapToObj(Snapshot::follower)
        .filter(name -> probes.stream().noneMatch(probe -> probe.lacking().contains(name)))
        .collect(Collectors.joining(", "));
  }

  /** A follower that is merely faster than the others has every write too, but delays none. */
  private static boolean waitsForOneDelay(Topology delays, List<Probe> ofSmallestQuorum) {
    WaitModel.Wait one = new WaitModel(WaitModel.Kind.SEQUENTIAL, delays, 0).at(1);
    double errorMs = one.deviationMs() / Math.sqrt(ofSmallestQuorum.size());
    return Probe.meanMs(ofSmallestQuorum) >= one.meanMs() - MAX_SHORTFALL * errorMs;
  }
}
