package io.quorate.loadgen.engine.sweep.statistics;

import io.quorate.charts.Interval;
import io.quorate.charts.Numbers;
import io.quorate.charts.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;
import org.jspecify.annotations.Nullable;

/** The figures of a histogram of nanoseconds, in microseconds. */
public final class Figures {
  private static final double NANOS_PER_MICRO = 1e3;
  private static final double NANOS_PER_MILLI = 1e6;
  private static final int SPECTRUM_TICKS_PER_HALF_DISTANCE = 5;
  private static final double ALL = 100;

  private Figures() {}

  /** All rounds together, with the lowest and the highest; null without any latency. */
  public static Sweep.@Nullable Latency latency(
      Histogram nanos, List<Histogram> rounds, List<Block> blocks) {
    if (nanos.getTotalCount() == 0) {
      return null;
    }
    Confidence confidence = new Confidence(blocks, nanos);
    return new Sweep.Latency(
        figure(nanos, rounds, Histogram::getMean, nanos.getTotalCount(), confidence.ofMean()),
        percentile(nanos, rounds, confidence, 50),
        percentile(nanos, rounds, confidence, 90),
        percentile(nanos, rounds, confidence, 95),
        percentile(nanos, rounds, confidence, 99),
        percentile(nanos, rounds, confidence, 99.9),
        figure(nanos, rounds, each -> (double) each.getMaxValue(), 0, null));
  }

  private static Sweep.Figure percentile(
      Histogram all, List<Histogram> rounds, Confidence confidence, double percentile) {
    ToDoubleFunction<Histogram> nanos = each -> (double) each.getValueAtPercentile(percentile);
    return figure(all, rounds, nanos, beyond(all, percentile), confidence.ofPercentile(percentile));
  }

  /** Whether too few samples lie beyond the percentile to rely on it. */
  public static boolean hasFewSamples(Histogram nanos, double percentile) {
    return beyond(nanos, percentile) < Sweep.MIN_SAMPLES_BEYOND;
  }

  /** A percentile in milliseconds, marked with {@code ~} if it is unreliable. */
  public static String format(Histogram nanos, double percentile) {
    String mark = hasFewSamples(nanos, percentile) ? "~" : "";
    return mark + Numbers.fixed(nanos.getValueAtPercentile(percentile) / NANOS_PER_MILLI, 3);
  }

  /** How many samples are greater than the one at the percentile. */
  private static long beyond(Histogram nanos, double percentile) {
    long value = nanos.getValueAtPercentile(percentile);
    return value >= nanos.getMaxValue()
        ? 0
        : nanos.getCountBetweenValues(nanos.nextNonEquivalentValue(value), nanos.getMaxValue());
  }

  private static Sweep.Figure figure(
      Histogram all,
      List<Histogram> rounds,
      ToDoubleFunction<Histogram> nanos,
      long beyond,
      @Nullable Interval interval) {
    ToDoubleFunction<Histogram> figure = each -> nanos.applyAsDouble(each) / NANOS_PER_MICRO;
    boolean several = rounds.size() > 1;
    return new Sweep.Figure(
        figure.applyAsDouble(all),
        beyond,
        several ? rounds.stream().mapToDouble(figure).min().orElseThrow() : null,
        several ? rounds.stream().mapToDouble(figure).max().orElseThrow() : null,
        interval);
  }

  /** The distribution at percentiles that become denser towards the tail, below 100. */
  public static List<Sweep.Point> spectrum(Histogram nanos) {
    List<Sweep.Point> points = new ArrayList<>();
    for (HistogramIterationValue step : nanos.percentiles(SPECTRUM_TICKS_PER_HALF_DISTANCE)) {
      if (step.getPercentileLevelIteratedTo() < ALL) {
        points.add(
            new Sweep.Point(
                step.getPercentileLevelIteratedTo(), step.getValueIteratedTo() / NANOS_PER_MICRO));
      }
    }
    return points;
  }
}
