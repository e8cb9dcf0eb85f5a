package io.quorate.charts.compare;

import io.quorate.charts.Audit;
import io.quorate.charts.EnumNames;
import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.draw.Picture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Two sweeps side by side, result by result: A is the earlier one, B the later one. */
public final class Comparison {
  private final Sweep a;
  private final Sweep b;
  private final List<Pair> pairs;

  private Comparison(Sweep a, Sweep b, List<Pair> pairs) {
    this.a = a;
    this.b = b;
    this.pairs = pairs;
  }

  /** Two results of the same load, delay, quorum and operation. */
  record Pair(Sweep.Result a, Sweep.Result b) {
    /** B's figure divided by A's; not a number if one of them is missing, or A's is 0. */
    double ratio(Statistic statistic) {
      Sweep.Latency before = a.latency();
      Sweep.Latency after = b.latency();
      return before == null || after == null
          ? Double.NaN
          : divide(after.of(statistic).us(), before.of(statistic).us());
    }

    /** B's requests per second divided by A's. */
    double throughputRatio() {
      return divide(b.perSecond(), a.perSecond());
    }

    /** Whether both figures have enough samples beyond them to compare them. */
    boolean isReliable(Statistic statistic) {
      Sweep.Latency before = a.latency();
      Sweep.Latency after = b.latency();
      return before != null
          && after != null
          && statistic != Statistic.MAX
          && !before.isUnreliable(statistic)
          && !after.isUnreliable(statistic);
    }

    /** Whether both were measured under the same load, so that one can be worse than the other. */
    boolean isJudged() {
      return a.connections() == b.connections() && Objects.equals(a.targetRate(), b.targetRate());
    }

    private static double divide(double after, double before) {
      return before > 0 ? after / before : Double.NaN;
    }
  }

  /** Matches the results of both by load, delay, quorum and operation. */
  public static Comparison of(Sweep a, Sweep b) {
    return new Comparison(
        a,
        b,
        Stream.concat(pairs(a, b).stream(), pairs(a.acrossZones(), b.acrossZones()).stream())
            .toList());
  }

  private static List<Pair> pairs(Sweep a, Sweep b) {
    Map<String, Sweep.Result> after = new HashMap<>();
    b.results().forEach(result -> after.put(result.name(), result));
    List<Pair> pairs = new ArrayList<>();
    for (Sweep.Load load : Sweep.Load.values()) {
      for (Sweep.Delay delay : Sweep.Delay.values()) {
        for (Sweep.Operation operation : Sweep.Operation.values()) {
          for (Sweep.Result before : a.of(load, delay, operation)) {
            Sweep.Result other = after.get(before.name());
            if (other != null) {
              pairs.add(new Pair(before, other));
            }
          }
        }
      }
    }
    return pairs;
  }

  /**
   * What else differs between the two, one line each: settings and machines that differ, results
   * that only one of them has, and the warnings about each.
   */
  public List<String> differences() {
    return Differences.of(a, b);
  }

  /**
   * For each result's name, B's figures divided by A's. Leaves out those that one of them lacks.
   */
  public Map<String, Map<String, Double>> ratios() {
    Map<String, Map<String, Double>> byResult = new LinkedHashMap<>();
    for (Pair pair : pairs) {
      Map<String, Double> ratios = new LinkedHashMap<>();
      ratios.put("throughput", pair.throughputRatio());
      for (Statistic statistic : Statistic.REQUIRED) {
        ratios.put(EnumNames.of(statistic), pair.ratio(statistic));
      }
      ratios.values().removeIf(ratio -> ratio.isNaN());
      byResult.put(pair.a().name(), ratios);
    }
    return byResult;
  }

  /** The verdicts on each store that is not Quorate. */
  public List<String> verdicts() {
    return Stream.concat(verdicts("A", a.audit()), verdicts("B", b.audit())).toList();
  }

  private static Stream<String> verdicts(String letter, @Nullable Audit audit) {
    return audit == null
        ? Stream.empty()
        : Stream.concat(
            Stream.of(letter + " is " + audit.store() + ":"),
            audit.byQuestion().entrySet().stream()
                .map(each -> "  " + each.getKey().text() + " " + each.getValue().sentence()));
  }

  /** The figures of both and their ratios, as lines of at most 100 columns. */
  public List<String> table() {
    return ComparisonTable.lines(pairs);
  }

  /**
   * Lists the regressions, one line each: a mean or percentile of B above {@code factor} times A's,
   * a closed-loop throughput below A's by more than the factor, a target rate that is no longer
   * reached, a result without successful requests where A had some, errors where A had none, a
   * result that only A has, and a proof of convergence that only A has. The maximum latency and
   * percentiles with too few samples beyond them are unreliable and ignored. So are results with
   * different connections or target rates.
   *
   * @param factor greater than 0; 1.2 allows for a fifth more
   * @throws IllegalArgumentException when the factor is not a number greater than 0
   */
  public List<String> regressions(double factor) {
    if (!(factor > 0)) {
      throw new IllegalArgumentException("factor " + factor);
    }
    List<String> regressions = new ArrayList<>();
    for (Pair pair : pairs) {
      if (pair.isJudged()) {
        failures(pair, regressions);
        slower(pair, factor, regressions);
      }
    }
    List<String> inB = b.resultNames();
    for (Sweep.Result before : a.allResults()) {
      if (!inB.contains(before.name())) {
        regressions.add(before.name() + ": missing in B");
      }
    }
    Sweep.Proof before = a.proof();
    Sweep.Proof after = b.proof();
    if (before != null && before.converged() && (after == null || !after.converged())) {
      regressions.add(
          "convergence: proved in A, " + (after == null ? "no proof in B" : "not converged in B"));
    }
    return regressions;
  }

  private static void failures(Pair pair, List<String> regressions) {
    String name = pair.a().name() + ": ";
    if (pair.a().latency() != null && pair.b().latency() == null) {
      regressions.add(name + "no request succeeded in B");
    }
    if (pair.a().errors() == 0 && pair.b().errors() > 0) {
      regressions.add(
          name + "no errors in A, " + Numbers.grouped((double) pair.b().errors()) + " in B");
    }
    if (Boolean.TRUE.equals(pair.a().rateReached())
        && Boolean.FALSE.equals(pair.b().rateReached())) {
      regressions.add(name + "the target rate was reached in A but not in B");
    }
  }

  private static void slower(Pair pair, double factor, List<String> regressions) {
    String name = pair.a().name() + ": ";
    Sweep.Latency before = pair.a().latency();
    Sweep.Latency after = pair.b().latency();
    if (before == null || after == null) {
      return;
    }
    for (Statistic statistic : Statistic.REQUIRED) {
      if (pair.isReliable(statistic) && pair.ratio(statistic) > factor) {
        regressions.add(
            String.format(
                Locale.ROOT,
                "%s%s is %s times A's (%s ms, then %s ms)",
                name,
                statistic.label(),
                Numbers.fixed(pair.ratio(statistic), 2),
                Numbers.ms(before.of(statistic).us()),
                Numbers.ms(after.of(statistic).us())));
      }
    }
    boolean closed = pair.a().mode() == Sweep.Mode.CLOSED;
    if (closed && pair.throughputRatio() < 1 / factor) {
      regressions.add(
          String.format(
              Locale.ROOT,
              "%sthroughput is %s of A's (%s/s, then %s/s)",
              name,
              Numbers.fixed(pair.throughputRatio(), 2),
              Numbers.grouped(pair.a().perSecond()),
              Numbers.grouped(pair.b().perSecond())));
    }
  }

  /**
   * Draws both in the same charts: {@code compare-*.svg} and {@code compare-*.png} in the
   * directory, which is created if it is missing. Draws nothing if they have no result in common.
   *
   * @return the files' names
   * @throws IOException when the directory cannot be written
   */
  public List<String> write(Path directory) throws IOException {
    List<String> names = new ArrayList<>();
    for (Picture picture : ComparisonPictures.of(a, b, pairs(a, b))) {
      picture.write(directory);
      names.add(picture.name() + ".svg");
      names.add(picture.name() + ".png");
    }
    return names;
  }
}
