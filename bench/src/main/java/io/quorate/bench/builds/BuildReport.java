package io.quorate.bench.builds;

import io.quorate.bench.builds.BuildComparison.Round;
import io.quorate.bench.results.TableText;
import io.quorate.bench.tools.Samples;
import io.quorate.charts.Numbers;
import io.quorate.charts.json.Json;
import io.quorate.command.table.Table;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The rounds of a comparison of two builds, as a table and as JSON. */
public final class BuildReport {
  private static final String SCHEMA = "quorate-builds-1";
  private static final int RATIO_DIGITS = 3;

  /** Idle compilers count as this much, because zero has no ratio. */
  private static final double MIN_COMPILER_MICROS = 0.01;

  /**
   * @param own the median of this build's rounds
   * @param ratios of each round: this build's value divided by the other's
   */
  private record Line(
      String nodes,
      String figure,
      double own,
      double other,
      RatioEstimate ratio,
      List<Double> ratios) {}

  private final long periodSeconds;
  private final List<Round> rounds;
  private final List<Line> lines;

  BuildReport(long periodSeconds, List<Round> rounds) {
    this.periodSeconds = periodSeconds;
    this.rounds = List.copyOf(rounds);
    List<Turn.Pair> cold = rounds.stream().map(Round::cold).toList();
    List<Turn.Pair> warm = rounds.stream().map(Round::warm).toList();
    this.lines = Stream.concat(lines("cold", cold), lines("warm", warm)).toList();
  }

  private static Stream<Line> lines(String nodes, List<Turn.Pair> pairs) {
    return Stream.of(
        line(nodes, "operations/s", pairs, Turn::perSecond),
        line(nodes, "leader's CPU, µs per operation", pairs, Turn::leaderMicros),
        line(nodes, "all nodes' CPU, µs per operation", pairs, Turn::clusterMicros),
        line(
            nodes,
            "all compilers' CPU, µs per operation",
            pairs,
            turn -> Math.max(turn.compilerMicros(), MIN_COMPILER_MICROS)));
  }

  private static Line line(
      String nodes, String figure, List<Turn.Pair> pairs, ToDoubleFunction<Turn> value) {
    List<Double> ratios =
        pairs.stream()
            .map(pair -> value.applyAsDouble(pair.own()) / value.applyAsDouble(pair.other()))
            .toList();
    return new Line(
        nodes,
        figure,
        median(pairs.stream().map(Turn.Pair::own), value),
        median(pairs.stream().map(Turn.Pair::other), value),
        RatioEstimate.of(ratios),
        ratios);
  }

  private static double median(Stream<Turn> turns, ToDoubleFunction<Turn> value) {
    return new Samples(turns.map(value::applyAsDouble).toList()).median();
  }

  public String markdown() {
    Table<Line> table =
        new Table<>(lines)
            .column("nodes", Line::nodes)
            .column("figure", Line::figure)
            .column("this build", line -> TableText.number(line.own()))
            .column("other", line -> TableText.number(line.other()))
            .column("this ÷ other", line -> Numbers.fixed(line.ratio().mean(), RATIO_DIGITS))
            .column("95 % interval", line -> interval(line.ratio()))
            .column("differs", line -> line.ratio().showsDifference() ? "yes" : "not shown");
    return TableText.markdown(table)
        + "\nEach of "
        + rounds.size()
        + " rounds loads new nodes for "
        + periodSeconds
        + " s (cold), and again after a warm-up (warm).\n"
        + "The value of each build is the median of its rounds. The nodes' CPU time excludes their JIT compilers.\n";
  }

  private static String interval(RatioEstimate ratio) {
    return Numbers.fixed(ratio.lower(), RATIO_DIGITS)
        + " to "
        + Numbers.fixed(ratio.upper(), RATIO_DIGITS);
  }

  public String json() {
    record Report(String schema, long periodSeconds, List<Line> figures, List<Round> rounds) {}
    return Json.pretty(new Report(SCHEMA, periodSeconds, lines, rounds));
  }
}
