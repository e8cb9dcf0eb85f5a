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

  private static final String RATE = "operations/s";
  private static final String LEADER_CPU = "leader's CPU, µs per operation";
  private static final String CLUSTER_CPU = "all nodes' CPU, µs per operation";
  private static final String COMPILER_CPU = "all compilers' CPU, µs per operation";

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
    // Warm compilers may use no time at all, and so have no ratio.
    this.lines =
        List.of(
            line("cold", RATE, cold, Turn::perSecond),
            line("cold", LEADER_CPU, cold, Turn::leaderMicros),
            line("cold", CLUSTER_CPU, cold, Turn::clusterMicros),
            line("cold", COMPILER_CPU, cold, Turn::compilerMicros),
            line("warm", RATE, warm, Turn::perSecond),
            line("warm", LEADER_CPU, warm, Turn::leaderMicros),
            line("warm", CLUSTER_CPU, warm, Turn::clusterMicros));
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
