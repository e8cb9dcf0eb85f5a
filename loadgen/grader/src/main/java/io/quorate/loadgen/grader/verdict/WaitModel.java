package io.quorate.loadgen.grader.verdict;

import io.quorate.charts.Topology;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A hypothesis on what a leader waits for, with independent uniform delays.
 *
 * @param fixedQuorum only for {@link Kind#IGNORES_QUORUM}
 */
record WaitModel(Kind kind, Topology delays, int fixedQuorum) {
  /** A follower may miss this share of the writes through failed requests, whatever the model. */
  private static final double FAILED_SHARE = 0.05;

  /** A pattern of shortfalls needs this share of the writes, and this many quorums. */
  private static final double PATTERN_SHARE = 0.25;

  private static final int PATTERN_QUORUMS = 3;

  /** The names are the findings in a sweep's file. */
  enum Kind {
    FOLLOWS_QUORUM,
    WAITS_FOR_ALL,
    WAITS_FOR_NONE,
    SEQUENTIAL,
    SEQUENTIAL_ALL,
    FIXED_ORDER,
    COUNTS_LEADER,
    SHARED_DELAY,
    IGNORES_QUORUM
  }

  /** The mean and the standard deviation of a wait. */
  record Wait(double meanMs, double deviationMs) {}

  static WaitModel correct(Topology delays) {
    return new WaitModel(Kind.FOLLOWS_QUORUM, delays, 0);
  }

  /** The mistakes that can be looked for at this many different quorums. */
  static List<WaitModel> mistakes(Topology delays, int quorums) {
    List<WaitModel> models = new ArrayList<>();
    EnumSet.complementOf(EnumSet.of(Kind.FOLLOWS_QUORUM, Kind.IGNORES_QUORUM))
        .forEach(kind -> models.add(new WaitModel(kind, delays, 0)));
    if (quorums > 1) {
      IntStream.range(1, delays.followers())
          .forEach(fixed -> models.add(new WaitModel(Kind.IGNORES_QUORUM, delays, fixed)));
    }
    return models;
  }

  /** The mistake that shortfalls show without any timing. A correct store has none. */
  static Optional<WaitModel> shownByReads(Topology delays, List<Probe> probes) {
    int all = delays.followers();
    List<Probe> shortfalls = probes.stream().filter(probe -> probe.isShort(all)).toList();
    if (shortfalls.size() < PATTERN_SHARE * probes.size() || !isPattern(shortfalls.stream())) {
      return Optional.empty();
    }
    if (shortfalls.stream().allMatch(probe -> all - probe.lacking().size() == probe.quorum() - 1)) {
      return Optional.of(new WaitModel(Kind.COUNTS_LEADER, delays, 0));
    }
    return isPattern(shortfalls.stream().filter(probe -> probe.lacking().size() == all))
        ? Optional.of(new WaitModel(Kind.WAITS_FOR_NONE, delays, 0))
        : Optional.empty();
  }

  private static boolean isPattern(Stream<Probe> probes) {
    return probes.map(Probe::quorum).distinct().count() >= PATTERN_QUORUMS;
  }

  Wait at(int quorum) {
    int all = delays.followers();
    return switch (kind) {
      case FOLLOWS_QUORUM -> ranked(quorum, all);
      case WAITS_FOR_ALL -> ranked(all, all);
      case WAITS_FOR_NONE -> sum(0);
      case SEQUENTIAL -> sum(quorum);
      case SEQUENTIAL_ALL -> sum(all);
      case FIXED_ORDER -> ranked(quorum, quorum);
      case COUNTS_LEADER -> ranked(quorum - 1, all);
      case SHARED_DELAY -> sum(1);
      case IGNORES_QUORUM -> ranked(fixedQuorum, all);
    };
  }

  /** The k-th smallest of n uniform variables is distributed as Beta(k, n + 1 - k). */
  private Wait ranked(int rank, int count) {
    if (rank <= 0) {
      return sum(0);
    }
    double share = rank / (count + 1.0);
    return new Wait(
        delays.minMs() + rangeMs() * share,
        rangeMs() * Math.sqrt(share * (1 - share) / (count + 2)));
  }

  private Wait sum(int count) {
    return new Wait(count * (delays.minMs() + rangeMs() / 2), rangeMs() * Math.sqrt(count / 12.0));
  }

  private double rangeMs() {
    return delays.maxMs() - delays.minMs();
  }

  /** Whether the followers' contents allow this model. They are evidence that needs no clock. */
  boolean agreesWithReads(List<Probe> probes) {
    int all = delays.followers();
    boolean blind = probes.stream().noneMatch(probe -> probe.readAll(all));
    return switch (kind) {
      case FOLLOWS_QUORUM -> true;
      case WAITS_FOR_ALL, SEQUENTIAL_ALL, SHARED_DELAY -> reached(probes, all);
      case WAITS_FOR_NONE, COUNTS_LEADER ->
          blind || probes.stream().anyMatch(probe -> probe.isShort(all));
      case SEQUENTIAL, FIXED_ORDER ->
          Probe.byQuorum(probes).values().stream().allMatch(this::reachedTheSameFollowers);
      case IGNORES_QUORUM ->
          reached(probes, fixedQuorum)
              && (blind
                  || Probe.byQuorum(probes).values().stream()
                      .noneMatch(same -> reached(same, fixedQuorum + 1)));
    };
  }

  private boolean reached(List<Probe> probes, int followers) {
    return probes.stream()
            .filter(probe -> delays.followers() - probe.lacking().size() < followers)
            .count()
        <= FAILED_SHARE * probes.size();
  }

  private boolean reachedTheSameFollowers(List<Probe> ofOneQuorum) {
    long everLacking =
        ofOneQuorum.stream().flatMap(probe -> probe.lacking().stream()).distinct().count();
    return delays.followers() - everLacking >= ofOneQuorum.get(0).quorum();
  }

  String summary() {
    return switch (kind) {
      case FOLLOWS_QUORUM -> "A lone write takes as long as the w-th fastest follower.";
      case WAITS_FOR_ALL -> "The store waits for all followers, whatever the quorum.";
      case WAITS_FOR_NONE -> "The store waits for no follower.";
      case SEQUENTIAL -> "The store calls its followers one after another, so w delays add up.";
      case SEQUENTIAL_ALL ->
          "The store calls all followers one after another, whatever the quorum.";
      case FIXED_ORDER ->
          "The store waits for the same w followers each time, not for the fastest.";
      case COUNTS_LEADER -> "The store waits for w - 1 followers.";
      case SHARED_DELAY ->
          "The store draws one delay for all followers, so none is faster than another.";
      case IGNORES_QUORUM ->
          "The store behaves as with w=" + fixedQuorum + ", whichever quorum is set.";
    };
  }
}
