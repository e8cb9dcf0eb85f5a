package io.quorate.bench.queues;

import io.quorate.loadgen.sweep.statistics.Confidence;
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
    return millis.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
  }

  /** Half the width of the mean's 95 % confidence interval. Infinite for a single call. */
  double margin() {
    int count = millis.size();
    if (count < 2) {
      return Double.POSITIVE_INFINITY;
    }
    double mean = mean();
    double squares = millis.stream().mapToDouble(each -> (each - mean) * (each - mean)).sum();
    return Confidence.student(count - 1L) * Math.sqrt(squares / (count - 1) / count);
  }
}
