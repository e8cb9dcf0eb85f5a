package io.quorate.charts.model;

import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * How stale a random follower would be if only the links' delays took time. A write is acknowledged
 * when the w-th of N followers has replied. A follower lacks the write t later if w of the other
 * followers had replied more than t earlier.
 *
 * @param quorum w, 1 to the number of followers
 */
public record StalenessPrediction(int quorum, Topology topology) {

  /**
   * The width that a constant delay is given, so that links with the same one arrive in random
   * order.
   */
  private static final double TIE_BREAK_MS = 1e-6;

  /** Checks the quorum. */
  public StalenessPrediction {
    if (quorum < 1 || quorum > topology.followers()) {
      throw new IllegalArgumentException(quorum + " of " + topology.followers());
    }
  }

  public static StalenessPrediction of(Sweep.Settings settings, int quorum) {
    return new StalenessPrediction(quorum, settings.topology());
  }

  /** Chance that a random follower lacks the write when it is acknowledged. */
  public double staleShare() {
    return 1 - cumulative(0);
  }

  /** The same chance for the follower behind a link of {@link Topology#untilAcknowledged}. */
  public double staleShare(Topology.Link link) {
    return staleAfter(topology.untilAcknowledged().links().indexOf(link), 0);
  }

  /** The longest time until every follower has the write, microseconds. */
  public double maxUs() {
    return Math.max(
        0, topology.untilReceived().maxMs() * Numbers.US_PER_MS - waitFor(quorum).minUs());
  }

  /** Mean time until a follower has the write, microseconds; 0 for those that have it. */
  public double mean() {
    if (topology.hasRealDelay()) {
      return maxUs() * Prediction.average(us -> 1 - cumulative(us), 0, maxUs());
    }
    double acknowledged = waitFor(quorum).mean();
    double sum = 0;
    for (int later = quorum + 1; later <= topology.followers(); later++) {
      sum += waitFor(later).mean() - acknowledged;
    }
    return sum / topology.followers();
  }

  /** Chance that a follower has the write this many microseconds after the acknowledgement. */
  public double cumulative(double us) {
    // If replies take no time, exactly w followers have the write at first, whatever the links.
    if (us < 0 || (us == 0 && !topology.hasRealDelay())) {
      return us < 0 ? 0 : (double) quorum / topology.followers();
    }
    double stale = 0;
    Topology whole = topology.untilAcknowledged();
    for (Map.Entry<Topology.Link, Integer> group : whole.groups().entrySet()) {
      stale += group.getValue() * staleAfter(whole.links().indexOf(group.getKey()), us);
    }
    return 1 - stale / topology.followers();
  }

  private double staleAfter(int follower, double us) {
    if (quorum == topology.followers()) {
      return 0;
    }
    List<Topology.Link> others = new ArrayList<>(topology.untilAcknowledged().links());
    others.remove(follower);
    Prediction acknowledged =
        new Prediction(
            quorum,
            1,
            new Topology(null, others.stream().map(StalenessPrediction::widened).toList()));
    Topology.Link own = widened(topology.untilReceived().links().get(follower));
    return Prediction.average(
        arrival -> acknowledged.cumulative(arrival - us),
        own.minMs() * Numbers.US_PER_MS,
        own.maxMs() * Numbers.US_PER_MS);
  }

  private static Topology.Link widened(Topology.Link link) {
    return new Topology.Link(link.minMs(), Math.max(link.maxMs(), link.minMs() + TIE_BREAK_MS));
  }

  /** The microseconds after which this share of the followers, 0 to 1, have the write. */
  public double quantile(double share) {
    return cumulative(0) >= share ? 0 : Prediction.invert(this::cumulative, share, 0, maxUs());
  }

  public double at(Statistic statistic) {
    return statistic == Statistic.MEAN ? mean() : quantile(statistic.quantile());
  }

  private Prediction waitFor(int acknowledgements) {
    return new Prediction(acknowledgements, 1, topology);
  }
}
