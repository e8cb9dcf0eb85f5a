package io.quorate.charts.summary;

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
import org.jspecify.annotations.Nullable;

/**
 * A one-sentence summary of a sweep.
 *
 * @param sentence empty if the sweep allows no conclusion
 * @param warning a warning, with a remedy, that noise dominates the result; otherwise null
 */
public record Headline(String sentence, @Nullable String warning) {

  private static final String REMEDY =
      " Close other programs, or choose larger delays, such as --min-delay-ms 1 --max-delay-ms 10,"
          + " and measure again.";

  /** The maximum noise, as a fraction of the followers' predicted cost. */
  private static final double MAX_NOISE = 0.5;

  /** The maximum drop between two quorums that is tolerated, as a fraction of the median. */
  private static final double MAX_DROP = 0.2;

  /** The median at one quorum, in microseconds. */
  record Median(int quorum, double measured, @Nullable Double predicted) {
    double residual() {
      Double explained = predicted;
      return explained == null ? measured : measured - explained;
    }
  }

  /** Summarises a sweep. */
  public static Headline of(Sweep sweep) {
    List<Median> medians = medians(sweep);
    if (sweep.audit() != null) {
      // What the delay does not explain may be the store's own doing, and is no sign of noise.
      return new Headline(span(medians), null);
    }
    boolean loaded =
        Pictures.lightestWrites(sweep).stream()
            .anyMatch(result -> result.load() == Sweep.Load.LOADED);
    if (sweep.settings().topology().hasRealDelay()) {
      return ofRealNetwork(medians, sweep.settings().topology());
    }
    Headline average = of(medians, loaded);
    String step = average.warning() == null ? step(medians, sweep.settings().topology()) : null;
    if (step != null) {
      return new Headline(step, null);
    }
    // With unequal links, an average over the quorums would be true of none of them.
    return sweep.settings().topology().isUniform() || average.warning() != null
        ? average
        : new Headline(span(medians), null);
  }

  /** Real links may be equally long, so quorums that cost the same are no sign of noise. */
  private static Headline ofRealNetwork(List<Median> medians, Topology topology) {
    String noise = noise(medians, false);
    String step = noise == null ? step(medians, topology) : null;
    return new Headline(
        step == null ? span(medians) : step, noise == null ? null : "NOISE: " + noise);
  }

  /** Names the medians of the smallest and the largest quorum. */
  static String span(List<Median> medians) {
    if (medians.size() < 2) {
      return "";
    }
    Median first = medians.get(0);
    Median last = medians.get(medians.size() - 1);
    return "The median is "
        + Numbers.briefMs(first.measured())
        + " ms at w="
        + first.quorum()
        + " and "
        + Numbers.briefMs(last.measured())
        + " ms at w="
        + last.quorum()
        + ".";
  }

  /**
   * Names the largest step from one quorum to the next that needs a link slower than all before it;
   * null if there is none.
   */
  static @Nullable String step(List<Median> medians, Topology topology) {
    List<Topology.Link> links = topology.untilAcknowledged().fastestFirst();
    String sentence = null;
    double largestUs = 0;
    for (int at = 1; at < medians.size(); at++) {
      int quorum = medians.get(at).quorum();
      Topology.Link link = links.get(quorum - 1);
      double stepUs = medians.get(at).measured() - medians.get(at - 1).measured();
      boolean slower =
          links.subList(0, quorum - 1).stream().allMatch(faster -> faster.maxMs() < link.minMs());
      boolean similar =
          topology.hasRealDelay()
              && Topology.areSimilar(links.get(quorum - 2).maxMs(), link.minMs());
      if (slower && !similar && medians.get(at - 1).quorum() == quorum - 1 && stepUs > largestUs) {
        largestUs = stepUs;
        String crossing =
            link.crossing() == null ? "wait for a link of " + link.range() : link.crossing();
        sentence =
            "w="
                + quorum
                + " is the first quorum that has to "
                + crossing
                + ": +"
                + Numbers.briefMs(stepUs)
                + " ms at the median.";
      }
    }
    return sentence;
  }

  /** The sentence, and the warning if there is one. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    if (warning != null) {
      lines.add(warning);
    }
    if (!sentence.isEmpty()) {
      lines.add(sentence);
    }
    return lines;
  }

  private static List<Median> medians(Sweep sweep) {
    List<Median> medians = new ArrayList<>();
    for (Sweep.Result result : Pictures.lightestWrites(sweep)) {
      Sweep.Latency latency = result.latency();
      if (latency != null && result.quorum() > 0) {
        Prediction prediction = Residual.lowerBound(sweep, result);
        medians.add(
            new Median(
                result.quorum(),
                latency.p50().us(),
                prediction == null ? null : (Double) prediction.at(Statistic.P50)));
      }
    }
    return medians;
  }

  /**
   * @param loaded whether the writes also waited for each other
   */
  static Headline of(List<Median> medians, boolean loaded) {
    if (medians.size() < 2) {
      return new Headline("", null);
    }
    boolean predicted = medians.stream().allMatch(median -> median.predicted() != null);
    double cost = slope(medians, medians.stream().map(Median::measured).toList());
    String noise = noise(medians, predicted && !loaded);
    if (noise != null) {
      return new Headline(
          "What a further follower costs cannot be told from this run.",
          "NOISE: " + noise + REMEDY);
    }
    String sentence =
        "Each further follower costs about "
            + Numbers.briefMs(cost)
            + " ms at the median"
            + (loaded ? " under load" : "");
    if (!predicted) {
      return new Headline(sentence + ".", null);
    }
    double explained = slope(medians, medians.stream().map(Headline::predictedOf).toList());
    String part =
        Math.round(explained / 10) >= Math.round(cost / 10)
            ? "all of it"
            : Numbers.briefMs(explained) + " of it";
    return new Headline(sentence + "; the injected delay explains " + part + ".", null);
  }

  private static double predictedOf(Median median) {
    Double predicted = median.predicted();
    return predicted == null ? 0 : predicted;
  }

  /** The latency increase per follower, by least squares. */
  private static double slope(List<Median> medians, List<Double> us) {
    double meanQuorum = medians.stream().mapToInt(Median::quorum).average().orElse(0);
    double mean = us.stream().mapToDouble(Double::doubleValue).average().orElse(0);
    double products = 0;
    double squares = 0;
    for (int at = 0; at < us.size(); at++) {
      double deviation = medians.get(at).quorum() - meanQuorum;
      products += deviation * (us.get(at) - mean);
      squares += deviation * deviation;
    }
    return products / squares;
  }

  /** Why the medians are too noisy for a conclusion; null if they are not. */
  private static @Nullable String noise(List<Median> medians, boolean predicted) {
    double signal =
        predicted
            ? predictedOf(medians.get(medians.size() - 1)) - predictedOf(medians.get(0))
            : Double.NaN;
    for (int at = 1; at < medians.size(); at++) {
      Median before = medians.get(at - 1);
      Median after = medians.get(at);
      double drop = before.measured() - after.measured();
      double tolerance = MAX_DROP * before.measured();
      if (drop > (predicted ? Math.max(MAX_NOISE * signal, tolerance) : tolerance)) {
        return String.format(
            Locale.ROOT,
            "the median falls from w=%d to w=%d, although more followers must respond. Something"
                + " else kept this machine busy.",
            before.quorum(),
            after.quorum());
      }
    }
    double highest = medians.stream().mapToDouble(Median::residual).max().orElse(0);
    double lowest = medians.stream().mapToDouble(Median::residual).min().orElse(0);
    return predicted && highest - lowest > MAX_NOISE * signal && signal > 0
        ? String.format(
            Locale.ROOT,
            "what the delay does not explain differs by %.2f ms between quorums, and all followers"
                + " together cost %.2f ms.",
            Numbers.toMs(highest - lowest),
            Numbers.toMs(signal))
        : null;
  }
}
