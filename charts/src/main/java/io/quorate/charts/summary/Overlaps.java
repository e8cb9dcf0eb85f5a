package io.quorate.charts.summary;

import io.quorate.charts.Interval;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.plot.Pictures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Says which quorums a run can tell apart, and which it cannot. */
public final class Overlaps {

  /** Stands for a list of all pairs. */
  private static final String NONE_DIFFER =
      "This run cannot tell any two neighbouring quorums apart";

  private Overlaps() {}

  /**
   * One line each for the median, the p99 and the throughput, if any neighbours are alike. The
   * figures in which no quorums differ share a line.
   */
  public static List<String> lines(Sweep sweep) {
    Map<String, Optional<String>> sentences = new LinkedHashMap<>();
    sentences.put("median", sentence(sweep, Statistic.P50));
    sentences.put("p99", sentence(sweep, Statistic.P99));
    sentences.put("throughput", ofThroughput(sweep));
    List<String> lines = new ArrayList<>();
    sentences.forEach(
        (figure, sentence) -> ofSomePairs(sentence).ifPresent(s -> lines.add(figure + ": " + s)));
    ofAllPairs(sentences).ifPresent(lines::add);
    return lines;
  }

  /** A figure's sentence, unless {@link #ofAllPairs} covers the figure. */
  public static Optional<String> ofSomePairs(Optional<String> sentence) {
    return sentence.filter(text -> !text.equals(NONE_DIFFER));
  }

  /** One sentence for all figures in which no quorums differ, given each figure's sentence. */
  public static Optional<String> ofAllPairs(Map<String, Optional<String>> sentences) {
    List<String> figures =
        sentences.entrySet().stream()
            .filter(each -> each.getValue().equals(Optional.of(NONE_DIFFER)))
            .map(Map.Entry::getKey)
            .toList();
    return figures.isEmpty()
        ? Optional.empty()
        : Optional.of(NONE_DIFFER + " by: " + String.join(", ", figures) + ".");
  }

  /**
   * Names the most quorums whose medians rise by more than noise from each to the next; empty if no
   * two do.
   */
  public static Optional<String> risingMedians(Sweep sweep) {
    Separation separation = new Separation(sweep);
    List<Sweep.Result> writes = Pictures.lightestWrites(sweep);
    // For each quorum, the longest such series that ends with it.
    List<List<Integer>> series = new ArrayList<>();
    for (int to = 0; to < writes.size(); to++) {
      List<Integer> longest = new ArrayList<>();
      for (int from = 0; from < to; from++) {
        Optional<Interval> rise =
            separation.latency(writes.get(from), writes.get(to), Statistic.P50);
        if (rise.isPresent() && rise.get().low() > 0 && series.get(from).size() > longest.size()) {
          longest = new ArrayList<>(series.get(from));
        }
      }
      longest.add(writes.get(to).quorum());
      series.add(longest);
    }
    return series.stream()
        .filter(quorums -> quorums.size() > 1)
        .max(Comparator.comparingInt(List::size))
        .map(quorums -> quorums.stream().map(w -> "w=" + w).collect(Collectors.joining(" < ")))
        .map(order -> "The medians differ by more than noise: " + order + ".");
  }

  /** The sentence about a latency figure under the lightest load. */
  public static Optional<String> sentence(Sweep sweep, Statistic statistic) {
    return sentence(
        Pictures.lightestWrites(sweep),
        (from, to) -> new Separation(sweep).latency(from, to, statistic));
  }

  /** The sentence about the throughput under load. */
  public static Optional<String> ofThroughput(Sweep sweep) {
    return sentence(
        Pictures.measured(sweep, Sweep.Load.LOADED, Sweep.Operation.WRITE),
        new Separation(sweep)::throughput);
  }

  /** The sentence about results in the order of their quorums; empty if no neighbours are alike. */
  private static Optional<String> sentence(
      List<Sweep.Result> results,
      BiFunction<Sweep.Result, Sweep.Result, Optional<Interval>> difference) {
    List<String> pairs = new ArrayList<>();
    for (int at = 1; at < results.size(); at++) {
      Sweep.Result from = results.get(at - 1);
      Sweep.Result to = results.get(at);
      if (difference.apply(from, to).filter(interval -> interval.contains(0)).isPresent()) {
        pairs.add("w=" + from.quorum() + " from w=" + to.quorum());
      }
    }
    if (!pairs.isEmpty() && pairs.size() == results.size() - 1) {
      return Optional.of(NONE_DIFFER);
    }
    return pairs.isEmpty()
        ? Optional.empty()
        : Optional.of("This run cannot tell " + String.join(", ", pairs) + ".");
  }
}
