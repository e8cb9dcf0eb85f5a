package io.quorate.charts.summary;

import io.quorate.charts.Interval;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.plot.Pictures;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Says which neighbouring quorums cannot be told apart, because their confidence intervals overlap.
 */
public final class Overlaps {

  /** Stands for a list of all pairs. */
  private static final String NONE_DIFFER =
      "This run cannot tell any two neighbouring quorums apart";

  private Overlaps() {}

  /**
   * One line each for the median, the p99 and the throughput, if any of their intervals overlap.
   * The figures in which no quorums differ share a line.
   */
  public static List<String> lines(Sweep sweep) {
    List<Sweep.Result> writes = Pictures.lightestWrites(sweep);
    List<Sweep.Result> loaded = Pictures.measured(sweep, Sweep.Load.LOADED, Sweep.Operation.WRITE);
    Map<String, Optional<String>> sentences = new LinkedHashMap<>();
    sentences.put("median", sentence(writes, Statistic.P50));
    sentences.put("p99", sentence(writes, Statistic.P99));
    sentences.put("throughput", ofThroughput(loaded));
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

  /** The sentence about a latency figure. */
  public static Optional<String> sentence(List<Sweep.Result> results, Statistic statistic) {
    return sentence(
        results,
        result -> {
          Sweep.Latency latency = result.latency();
          return latency == null || !latency.has(statistic)
              ? null
              : latency.of(statistic).interval();
        },
        Interval::overlaps);
  }

  /**
   * The sentence about throughputs. Their intervals are symmetric, so a difference has a margin of
   * its own, which is less than the sum of the two. It errs on the wide side, because interleaved
   * passes share their drift.
   */
  public static Optional<String> ofThroughput(List<Sweep.Result> results) {
    return sentence(
        results,
        Sweep.Result::perSecondInterval,
        (one, other) ->
            Math.abs(one.middle() - other.middle()) <= Math.hypot(one.margin(), other.margin()));
  }

  /** The sentence about results in the order of their quorums; empty if no neighbours are alike. */
  private static Optional<String> sentence(
      List<Sweep.Result> results,
      Function<Sweep.Result, @Nullable Interval> interval,
      BiPredicate<Interval, Interval> alike) {
    List<String> pairs = new ArrayList<>();
    for (int at = 1; at < results.size(); at++) {
      Interval before = interval.apply(results.get(at - 1));
      Interval after = interval.apply(results.get(at));
      if (before != null && after != null && alike.test(before, after)) {
        pairs.add("w=" + results.get(at - 1).quorum() + " from w=" + results.get(at).quorum());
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
