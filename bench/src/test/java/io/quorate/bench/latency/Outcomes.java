package io.quorate.bench.latency;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Made-up results of turns. */
final class Outcomes {
  static final Outcome BEHIND = Outcome.notSustained("fell behind");

  private Outcomes() {}

  /** A sustained rate, with the same value for every figure. */
  static Outcome of(double millis) {
    return new Outcome(
        null,
        Stream.of(Figure.values()).collect(Collectors.toMap(each -> each, each -> millis)),
        0);
  }

  /** A turn for each round. */
  static List<Turn> rounds(Subject subject, int rate, Outcome... outcomes) {
    return Stream.of(outcomes).map(outcome -> new Turn(subject, rate, false, outcome)).toList();
  }

  static LatencyReport report(List<List<Turn>> points) {
    return new LatencyReport(
        1_000, points.stream().flatMap(List::stream).toList(), List.of(), null);
  }
}
