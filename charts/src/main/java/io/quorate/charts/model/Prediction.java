package io.quorate.charts.model;

import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Topology;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;

/**
 * How long a write would wait for its quorum if nothing but the injected delay took time: the w-th
 * smallest of N independent draws, each uniform between the bounds of its link. With equal links,
 * scaled to [0, 1], it is distributed as Beta(w, N + 1 - w).
 *
 * @param quorum w, 1 to the number of links
 */
public record Prediction(int quorum, List<Topology.Link> links) {

  private static final int BISECTIONS = 60;
  private static final int STEPS_PER_PIECE = 32;

  /** Checks the quorum. */
  public Prediction {
    links = List.copyOf(links);
    if (quorum < 1 || quorum > links.size()) {
      throw new IllegalArgumentException(quorum + " of " + links.size());
    }
  }

  /** The shortest possible wait, microseconds. */
  public double minUs() {
    return atQuorum(links.stream().mapToDouble(Topology.Link::minMs));
  }

  /** The longest possible wait, microseconds. */
  public double maxUs() {
    return atQuorum(links.stream().mapToDouble(Topology.Link::maxMs));
  }

  private double atQuorum(DoubleStream boundsMs) {
    return Numbers.US_PER_MS * boundsMs.sorted().skip(quorum - 1L).findFirst().orElseThrow();
  }

  /**
   * The mean wait, microseconds: the area above the distribution, which is a polynomial between any
   * two neighbouring bounds.
   */
  double mean() {
    double[] bounds =
        links.stream()
            .flatMapToDouble(link -> DoubleStream.of(link.minMs(), link.maxMs()))
            .map(ms -> ms * Numbers.US_PER_MS)
            .distinct()
            .sorted()
            .toArray();
    double mean = bounds[0];
    for (int piece = 1; piece < bounds.length; piece++) {
      mean +=
          (bounds[piece] - bounds[piece - 1])
              * average(us -> 1 - cumulative(us), bounds[piece - 1], bounds[piece]);
    }
    return mean;
  }

  /** The average of a function over a range, by composite three-point Gauss-Legendre quadrature. */
  static double average(DoubleUnaryOperator function, double from, double to) {
    double step = (to - from) / STEPS_PER_PIECE;
    double offset = Math.sqrt(0.6) * step / 2;
    double sum = 0;
    for (int at = 0; at < STEPS_PER_PIECE; at++) {
      double middle = from + (at + 0.5) * step;
      sum +=
          5 * function.applyAsDouble(middle - offset)
              + 8 * function.applyAsDouble(middle)
              + 5 * function.applyAsDouble(middle + offset);
    }
    return sum / (18 * STEPS_PER_PIECE);
  }

  /**
   * Share of the writes, 0 to 1, that wait this many microseconds or less: the chance that at least
   * w draws do not exceed it.
   */
  public double cumulative(double us) {
    // chance[k]: exactly k of the links so far have arrived. The last element stands for w or more.
    double[] chance = new double[quorum + 1];
    chance[0] = 1;
    for (Topology.Link link : links) {
      double arrived = arrivedBy(link, us);
      for (int count = quorum - 1; count >= 0; count--) {
        chance[count + 1] += chance[count] * arrived;
        chance[count] *= 1 - arrived;
      }
    }
    return Math.min(1, chance[quorum]);
  }

  private static double arrivedBy(Topology.Link link, double us) {
    double minUs = link.minMs() * Numbers.US_PER_MS;
    double maxUs = link.maxMs() * Numbers.US_PER_MS;
    if (us >= maxUs) {
      return 1;
    }
    return us <= minUs ? 0 : (us - minUs) / (maxUs - minUs);
  }

  /** The microseconds that this share of the writes, 0 to 1, do not exceed. */
  public double quantile(double share) {
    return share >= 1 ? maxUs() : invert(this::cumulative, share, minUs(), maxUs());
  }

  /** The smallest value in a range at which a distribution reaches the share. */
  static double invert(DoubleUnaryOperator distribution, double share, double from, double to) {
    double low = from;
    double high = to;
    for (int step = 0; step < BISECTIONS; step++) {
      double middle = (low + high) / 2;
      if (distribution.applyAsDouble(middle) < share) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return high;
  }

  /** Microseconds at one of {@code Statistic#PREDICTED}, or at any other percentile. */
  public double at(Statistic statistic) {
    return statistic == Statistic.MEAN ? mean() : quantile(statistic.quantile());
  }
}
