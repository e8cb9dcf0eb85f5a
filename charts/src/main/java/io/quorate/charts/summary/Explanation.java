package io.quorate.charts.summary;

import io.quorate.charts.Audit;
import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import io.quorate.charts.model.Prediction;
import io.quorate.charts.model.Residual;
import io.quorate.charts.plot.Pictures;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Why latency rises with the quorum: the model, how well the run fits it, and what else it cost.
 */
public final class Explanation {

  /** By which share the measured rise may differ from the predicted one, and still fit. */
  private static final double TOLERANCE = 0.5;

  /** The findings on concurrency that show a queue. */
  private static final Set<String> QUEUES = Set.of("queued", "one_at_a_time");

  private record Mean(int quorum, double measuredUs, double predictedUs) {}

  private Explanation() {}

  /** Empty unless two quorums have a prediction. */
  public static Optional<String> of(Sweep sweep) {
    List<Mean> means = new ArrayList<>();
    for (Sweep.Result result : Pictures.lightestWrites(sweep)) {
      Prediction prediction = Residual.lowerBound(sweep, result);
      if (prediction != null) {
        double measuredUs = Objects.requireNonNull(result.latency()).mean().us();
        means.add(new Mean(result.quorum(), measuredUs, prediction.at(Statistic.MEAN)));
      }
    }
    if (means.size() < 2) {
      return Optional.empty();
    }
    Topology topology = sweep.settings().topology();
    Mean first = means.get(0);
    Mean last = means.get(means.size() - 1);
    return Optional.of(
        String.format(
            Locale.ROOT,
            "A leader that sends a write to all %d followers at once, and responds after w acknowledgements, waits for the w-th fastest follower."
                + " %s, so in theory that wait has a mean of %s ms at w=%d and %s ms at w=%d; this run measured %s and %s ms%s",
            topology.followers(),
            cause(topology.untilAcknowledged()),
            Numbers.briefMs(first.predictedUs()),
            first.quorum(),
            Numbers.briefMs(last.predictedUs()),
            last.quorum(),
            Numbers.briefMs(first.measuredUs()),
            Numbers.briefMs(last.measuredUs()),
            fit(first, last, sweep)));
  }

  private static String cause(Topology links) {
    if (!links.isUniform()) {
      return "The links differ, and a small quorum can do without the slow ones";
    }
    double rangeMs = links.maxMs() - links.minMs();
    if (rangeMs == 0) {
      return "Here no link is delayed more than another";
    }
    return String.format(
        Locale.ROOT,
        "Once sorted, %d random delays of %s lie on average %s ms apart",
        links.followers(),
        links.links().get(0).range(),
        Numbers.brief(rangeMs / (links.followers() + 1)));
  }

  /** The end of the sentence that names the measured means, and a sentence on the rest. */
  private static String fit(Mean first, Mean last, Sweep sweep) {
    Audit audit = sweep.audit();
    Audit.Verdict concurrency = audit == null ? null : audit.concurrency();
    if (concurrency != null && QUEUES.contains(concurrency.finding())) {
      return ". A lone write is faster than one under load, so writes wait in a queue, such as a thread pool's or a lock's.";
    }
    double predictedRise = last.predictedUs() - first.predictedUs();
    double measuredRise = last.measuredUs() - first.measuredUs();
    boolean fits = Math.abs(measuredRise - predictedRise) <= TOLERANCE * predictedRise;
    return (fits ? ". " : ", which the delays alone do not explain. ") + Rest.of(sweep).sentence();
  }
}
