package io.quorate.charts.summary;

import io.quorate.charts.Interval;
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

  private static final String UNKNOWN_COST =
      "What a further follower costs cannot be told from this run.";

  /** The median at one quorum, in microseconds. */
  record Median(int quorum, double measured, @Nullable Double predicted) {
    double residual() {
      Double explained = predicted;
      return explained == null ? measured : measured - explained;
    }
  }

  /** The confidence intervals of the differences between medians. */
  interface Rises {
    /** Microseconds, from the median at one index to that at a later one; empty if unknown. */
    Optional<Interval> between(int from, int to);
  }

  /** Summarises a sweep. */
  public static Headline of(Sweep sweep) {
    List<Sweep.Result> writes =
        Pictures.lightestWrites(sweep).stream().filter(result -> result.quorum() > 0).toList();
    List<Median> medians = writes.stream().map(result -> median(sweep, result)).toList();
    if (sweep.audit() != null || medians.size() < 2) {
      // What the delay does not explain may be the store's own doing, and is no sign of noise.
      return new Headline(span(medians), null);
    }
    Rises rises =
        (from, to) ->
            new Separation(sweep).latency(writes.get(from), writes.get(to), Statistic.P50);
    boolean loaded = writes.get(0).load() == Sweep.Load.LOADED;
    Topology topology = sweep.settings().topology();
    if (topology.isUniform() && !topology.hasRealDelay()) {
      return of(medians, rises, loaded);
    }
    // With unequal links, an average over the quorums would be true of none of them. Real links may
    // be equally long, so quorums that cost the same are no sign of noise.
    boolean injected = !topology.hasRealDelay();
    String noise = noise(medians, injected && !loaded && arePredicted(medians));
    if (noise != null) {
      return injected ? noisy(noise) : new Headline(span(medians), "NOISE: " + noise);
    }
    return new Headline(
        Objects.requireNonNullElse(step(medians, rises, topology), span(medians)), null);
  }

  private static Headline noisy(String reason) {
    return new Headline(UNKNOWN_COST, "NOISE: " + reason + REMEDY);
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
   * Names the largest step from one quorum to the next that needs a link slower than all before it,
   * and is more than noise; null if there is none.
   */
  static @Nullable String step(List<Median> medians, Rises rises, Topology topology) {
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
      boolean measured =
          medians.get(at - 1).quorum() == quorum - 1
              && rises.between(at - 1, at).filter(rise -> rise.low() > 0).isPresent();
      if (slower && !similar && measured && stepUs > largestUs) {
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

  private static Median median(Sweep sweep, Sweep.Result result) {
    Prediction prediction = Residual.lowerBound(sweep, result);
    return new Median(
        result.quorum(),
        Objects.requireNonNull(result.latency()).p50().us(),
        prediction == null ? null : (Double) prediction.at(Statistic.P50));
  }

  /**
   * The average cost of a follower on equal links, if its interval excludes zero.
   *
   * @param medians at least two
   * @param loaded whether the writes also waited for each other
   */
  static Headline of(List<Median> medians, Rises rises, boolean loaded) {
    boolean predicted = arePredicted(medians);
    String noise = noise(medians, predicted && !loaded);
    if (noise != null) {
      return noisy(noise);
    }
    Optional<Interval> rise = rises.between(0, medians.size() - 1);
    if (rise.isEmpty()) {
      return new Headline(span(medians), null);
    }
    Median first = medians.get(0);
    Median last = medians.get(medians.size() - 1);
    int followers = last.quorum() - first.quorum();
    double cost = (last.measured() - first.measured()) / followers;
    double explained = (predictedOf(last) - predictedOf(first)) / followers;
    double margin = margin(cost, rise.get().times(1.0 / followers), medians);
    if (cost <= margin) {
      // A fixed delay is the same for every quorum, so no cost need be hidden.
      return predicted && explained == 0
          ? new Headline(UNKNOWN_COST, null)
          : noisy("the confidence interval of a follower's cost includes zero.");
    }
    String sentence =
        String.format(
            Locale.ROOT,
            "Each further follower costs about %s ms at the median%s (%s to %s ms)",
            Numbers.briefMs(cost),
            loaded ? " under load" : "",
            Numbers.briefMs(cost - margin),
            Numbers.briefMs(cost + margin));
    if (!predicted) {
      return new Headline(sentence + ".", null);
    }
    String part =
        Math.round(explained / 10) >= Math.round(cost / 10)
            ? "all of it"
            : Numbers.briefMs(explained) + " ms of it";
    return new Headline(sentence + "; the injected delay explains " + part + ".", null);
  }

  /**
   * How far the true cost may be from the measured one. Waiting for a further follower saves no
   * time, so a median that falls shows an error of at least that size.
   */
  private static double margin(double cost, Interval interval, List<Median> medians) {
    double margin = Math.max(cost - interval.low(), interval.high() - cost);
    for (int at = 1; at < medians.size(); at++) {
      margin = Math.max(margin, medians.get(at - 1).measured() - medians.get(at).measured());
    }
    return margin;
  }

  private static boolean arePredicted(List<Median> medians) {
    return medians.stream().allMatch(median -> median.predicted() != null);
  }

  private static double predictedOf(Median median) {
    Double predicted = median.predicted();
    return predicted == null ? 0 : predicted;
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
