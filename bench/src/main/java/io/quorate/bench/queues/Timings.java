package io.quorate.bench.queues;

import io.quorate.loadgen.engine.sweep.statistics.Confidence;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The outcomes of one build's calls in a cell.
 *
 * @param millis of each call that succeeded
 * @param failures the cause of each call that failed
 */
record Timings(List<Double> millis, List<String> failures) {
  private static final int MAX_BATCHES = 10;

  Timings {
    millis = List.copyOf(millis);
    failures = List.copyOf(failures);
  }

  /** Reads a line of a {@link QueueDriver}. */
  static Timings parse(String line) {
    List<Double> millis = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    for (String word : line.split(" ", -1)) {
      try {
        millis.add(Double.parseDouble(word));
      } catch (NumberFormatException cause) {
        failures.add(word);
      }
    }
    return new Timings(millis, failures);
  }

  Timings plus(Timings later) {
    return new Timings(
        Stream.concat(millis.stream(), later.millis.stream()).toList(),
        Stream.concat(failures.stream(), later.failures.stream()).toList());
  }

  boolean failed() {
    return !failures.isEmpty();
  }

  /** Unlike a median, the mean does not jump where calls take either one fsync or two. */
  double mean() {
    return meanOf(millis);
  }

  /**
   * Half the width of the mean's 95 % confidence interval. Infinite for a single call. Consecutive
   * calls wait in the same queue, so only the means of whole batches count as independent.
   */
  double margin() {
    int count = Math.min(millis.size(), MAX_BATCHES);
    if (count < 2) {
      return Double.POSITIVE_INFINITY;
    }
    List<Double> batches = new ArrayList<>();
    for (int batch = 0; batch < count; batch++) {
      int from = batch * millis.size() / count;
      int to = (batch + 1) * millis.size() / count;
      batches.add(meanOf(millis.subList(from, to)));
    }
    double mean = meanOf(batches);
    double squares = batches.stream().mapToDouble(each -> (each - mean) * (each - mean)).sum();
    return Confidence.student(count - 1L) * Math.sqrt(squares / (count - 1) / count);
  }

  private static double meanOf(List<Double> values) {
    return values.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
  }
}
