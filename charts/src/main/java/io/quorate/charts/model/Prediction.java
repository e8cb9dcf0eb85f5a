package io.quorate.charts.model;

import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * How long a write would wait for its quorum if nothing but the links' delays took time: the w-th
 * smallest of N independent draws, each uniform between the bounds of its link. With equal links,
 * scaled to [0, 1], it is distributed as Beta(w, N + 1 - w).
 *
 * @param quorum w, 1 to the number of links
 * @param zones how many zones must also have the write, the leader's included
 */
public record Prediction(int quorum, int zones, Topology topology) {

  private static final int BISECTIONS = 60;
  private static final int STEPS_PER_PIECE = 32;

  /** Checks the quorum, and adds the network's round trips to the links. */
  public Prediction {
    topology = topology.untilAcknowledged();
    if (quorum < 1 || quorum > topology.followers()) {
      throw new IllegalArgumentException(quorum + " of " + topology.followers());
    }
    if (zones < 1 || zones > Math.max(1, topology.zoneCount())) {
      throw new IllegalArgumentException(zones + " of " + topology.zoneCount() + " zones");
    }
  }

  /** The shortest possible wait, microseconds. */
  public double minUs() {
    return atQuorum(Topology.Link::minMs);
  }

  /** The longest possible wait, microseconds. */
  public double maxUs() {
    return atQuorum(Topology.Link::maxMs);
  }

  private double atQuorum(ToDoubleFunction<Topology.Link> boundMs) {
    DoubleStream firstOfEachZone =
        linksByAddedZone().entrySet().stream()
            .filter(zone -> !zone.getKey().isEmpty())
            .mapToDouble(zone -> zone.getValue().stream().mapToDouble(boundMs).min().orElseThrow());
    return Numbers.US_PER_MS
        * Math.max(
            smallest(quorum, topology.links().stream().mapToDouble(boundMs)),
            smallest(missingZones(), firstOfEachZone));
  }

  private static double smallest(int rank, DoubleStream values) {
    return values.sorted().limit(rank).max().orElse(0);
  }

  /** How many zones the followers must add to the leader's. */
  private int missingZones() {
    return zones > 1 && topology.zone(0).isEmpty() ? zones : zones - 1;
  }

  /** The links by the zone that their acknowledgement adds, with "" for none that is needed. */
  private Map<String, List<Topology.Link>> linksByAddedZone() {
    if (zones == 1) {
      return Map.of("", topology.links());
    }
    Map<String, List<Topology.Link>> byZone = new TreeMap<>();
    for (int node = 1; node <= topology.followers(); node++) {
      String added = topology.zone(node).equals(topology.zone(0)) ? "" : topology.zone(node);
      byZone.computeIfAbsent(added, first -> new ArrayList<>()).add(topology.links().get(node - 1));
    }
    return byZone;
  }

  /**
   * The mean wait, microseconds: the area above the distribution, which is a polynomial between any
   * two neighbouring bounds.
   */
  double mean() {
    double[] bounds =
        topology.links().stream()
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
   * w draws, from enough zones, do not exceed it.
   */
  public double cumulative(double us) {
    int missing = missingZones();
    // chance[z][k]: k links so far have arrived, and added z zones. The last indexes include more.
    double[][] chance = new double[missing + 1][quorum + 1];
    chance[0][0] = 1;
    for (Map.Entry<String, List<Topology.Link>> zone : linksByAddedZone().entrySet()) {
      double[] arrivals = arrivals(zone.getValue(), us);
      double[][] next = new double[missing + 1][quorum + 1];
      for (int added = 0; added <= missing; added++) {
        for (int count = 0; count <= quorum; count++) {
          for (int more = 0; more <= quorum && chance[added][count] > 0; more++) {
            int nowAdded = more == 0 || zone.getKey().isEmpty() ? added : added + 1;
            next[Math.min(missing, nowAdded)][Math.min(quorum, count + more)] +=
                chance[added][count] * arrivals[more];
          }
        }
      }
      chance = next;
    }
    return Math.min(1, chance[missing][quorum]);
  }

  /** Element k is the chance that exactly k of the links have arrived; the last, w or more. */
  private double[] arrivals(List<Topology.Link> links, double us) {
    double[] chance = new double[quorum + 1];
    chance[0] = 1;
    for (Topology.Link link : links) {
      double arrived = arrivedBy(link, us);
      for (int count = quorum - 1; count >= 0; count--) {
        chance[count + 1] += chance[count] * arrived;
        chance[count] *= 1 - arrived;
      }
    }
    return chance;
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
