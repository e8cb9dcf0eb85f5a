package io.quorate.loadgen.grader.verdict;

import io.quorate.charts.Audit;
import io.quorate.charts.EnumNames;
import io.quorate.charts.Numbers;
import io.quorate.charts.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides what a leader waits for. The store has the benefit of the doubt: the correct model may
 * assume any overhead, a mistake only a small one, and a mistake must also agree with what the
 * followers held.
 */
public final class LatencyCheck {
  /** Fewer probes allow no verdict that rests on statistics. */
  static final int MIN_PROBES = 20;

  static final String LONGER_DELAYS = "Run the store with longer delays, such as 0 to 1000 ms.";

  /** With shorter delays, an interpreter's own work on a write can pass for any mistake. */
  static final double MIN_DELAY_TO_FAIL_MS = 40;

  /** An overhead up to this share of the longest delay is small. */
  static final double SMALL_OVERHEAD = 0.25;

  /** Natural logarithms of the likelihood ratios that the verdicts need. */
  private static final double MARGIN_TO_FAIL = 10;

  private static final double MARGIN_TO_PASS = 3;

  private static final int CALL_STEPS = 8;

  /** The share of the latencies that counts as each tail. */
  private static final double TAIL = 0.05;

  private final Topology delays;
  private final List<Probe> probes;

  private LatencyCheck(Topology delays, List<Probe> probes) {
    this.delays = delays;
    this.probes = probes;
  }

  public static Audit.Verdict judge(Topology delays, List<Probe> probes) {
    if (probes.size() < MIN_PROBES) {
      return tooFew(probes);
    }
    // A busy machine can look like blocked reads, so leaving out their wait may only pass a store.
    return BlockedReads.in(delays, probes)
        .map(blocked -> new LatencyCheck(delays, blocked.withoutTheWait(probes)).judge())
        .filter(verdict -> verdict.outcome() == Audit.Outcome.PASS)
        .orElseGet(() -> new LatencyCheck(delays, probes).judge());
  }

  private Audit.Verdict judge() {
    Audit.Verdict timed = judgeByTime();
    // By time alone, a fixed follower can pass for a correct store with much overhead.
    Optional<String> fixed = FixedFollower.in(delays, probes);
    if (timed.outcome() != Audit.Outcome.FAIL && fixed.isPresent()) {
      return fixedFollower(fixed.get());
    }
    return timed.outcome() != Audit.Outcome.INCONCLUSIVE
        ? timed
        : WaitModel.shownByReads(delays, probes)
            .map(model -> verdict(Audit.Outcome.FAIL, model, ""))
            .or(this::declaredConstant)
            .or(() -> constantDelay(WaitModel.correct(delays)).map(this::wrongDelay))
            .or(() -> DelayCheck.otherRange(delays, probes).map(this::wrongDelay))
            .orElse(timed);
  }

  private Optional<Audit.Verdict> declaredConstant() {
    return delays.minMs() == delays.maxMs() && delays.maxMs() > 0
        ? Optional.of(
            inconclusive(
                "delay_mismatch",
                "The delays are constant, so all followers respond together, and latency cannot show how many of them a write waits for. Draw each delay at random from a range, such as 0 to 1000 ms."))
        : Optional.empty();
  }

  /** The observation, unless the store's overhead may be all that the latencies show. */
  private Optional<String> constantDelay(WaitModel model) {
    return delays.maxMs() >= MIN_DELAY_TO_FAIL_MS
            && Probe.median(probes, Probe::readMs)
                < SMALL_OVERHEAD * Probe.median(probes, Probe::latencyMs)
            && DelayCheck.isConstant(model, probes)
        ? Optional.of(
            "The delays are constant: at each quorum, nearly all writes take the same time")
        : Optional.empty();
  }

  private Audit.Verdict judgeByTime() {
    double readMs = Probe.median(probes, Probe::readMs);
    double smallMs = SMALL_OVERHEAD * delays.maxMs();
    if (readMs >= smallMs) {
      return hidden();
    }
    double anyMs = probes.stream().mapToDouble(Probe::latencyMs).min().orElseThrow() + readMs;
    Fit correct = Fit.of(WaitModel.correct(delays), probes, anyMs);
    List<WaitModel> rivals =
        WaitModel.mistakes(delays, Probe.byQuorum(probes).size()).stream()
            .filter(model -> model.agreesWithReads(probes))
            .toList();
    if (correct.isAdequate(probes)
        && rivals.stream()
            .allMatch(
                model ->
                    correct.logLikelihood() - Fit.of(model, probes, anyMs).logLikelihood()
                        >= MARGIN_TO_PASS)) {
      String slowness =
          correct.overheadMs() < smallMs + readMs
              ? ""
              : " Each takes about "
                  + Numbers.brief(correct.overheadMs())
                  + " ms more than predicted: the store is slow, or its delays are longer than the target file says.";
      return verdict(
          Audit.Outcome.PASS,
          correct.model(),
          constantDelay(correct.model()).map(observation -> " " + observation + ".").orElse("")
              + slowness);
    }
    if (delays.maxMs() < MIN_DELAY_TO_FAIL_MS) {
      return hidden();
    }
    double ifCorrect = Math.max(correct.logLikelihood(), withCostlyCalls(anyMs));
    // Two mistakes may differ by little but a constant. The one that needs less overhead wins.
    double usualMs = readMs + smallMs / 10;
    return rivals.stream()
        .map(model -> Fit.of(model, probes, Math.min(smallMs, anyMs)))
        .max(Comparator.comparingDouble(fit -> fit.logLikelihood() - fit.overheadMs() / usualMs))
        .filter(fit -> fit.isAdequate(probes) && fit.logLikelihood() - ifCorrect >= MARGIN_TO_FAIL)
        .filter(fit -> !resemblesBlockingCalls(fit.model()))
        .map(fit -> accusation(fit.model()))
        .orElseGet(
            () ->
                inconclusive(
                    "unexplained",
                    "No single explanation fits the latencies. Check that the store injects "
                        + delays.links().get(0).range()
                        + ", and measure all quorums on an idle machine."));
  }

  /**
   * The log-likelihood of a correct store whose overhead grows with the quorum. Unless most reads
   * find a follower behind, that looks much like calling them in turn.
   */
  private double withCostlyCalls(double maxOverheadMs) {
    if (Probe.median(probes, probe -> probe.lacking().size()) > 0) {
      return Double.NEGATIVE_INFINITY;
    }
    double stepMs = delays.maxMs() / 2 / CALL_STEPS;
    return IntStream.rangeClosed(1, CALL_STEPS)
        .mapToObj(
            steps ->
                probes.stream()
                    .map(probe -> probe.fasterBy(probe.quorum() * steps * stepMs))
                    .toList())
        .mapToDouble(
            faster -> Fit.of(WaitModel.correct(delays), faster, maxOverheadMs).logLikelihood())
        .max()
        .orElseThrow();
  }

  /**
   * Whether a correct store would show the same means if each call blocked its event loop, as
   * creating an HTTP client does. Such costs add up like delays, but do not vary like them.
   */
  private boolean resemblesBlockingCalls(WaitModel mistake) {
    double medianMs = Probe.median(probes, Probe::latencyMs);
    return switch (mistake.kind()) {
      // The median distance from the median should be two thirds of the standard deviation.
      case SEQUENTIAL_ALL ->
          Probe.median(probes, probe -> Math.abs(probe.latencyMs() - medianMs))
              < mistake.at(1).deviationMs() / 3;
      // The slowest delay has a long lower tail. The fastest plus such costs has a long upper one.
      case WAITS_FOR_ALL ->
          probes.stream().noneMatch(probe -> probe.readAll(delays.followers()))
              && Probe.quantile(probes, Probe::latencyMs, 1 - TAIL) - medianMs
                  > medianMs - Probe.quantile(probes, Probe::latencyMs, TAIL);
      case FIXED_ORDER -> probes.stream().allMatch(probe -> probe.lacking().isEmpty());
      default -> false;
    };
  }

  /** Whether the verdict says that setting the quorum had no effect. */
  public static boolean ignoresQuorum(Audit.Verdict verdict) {
    return verdict.finding().equals(EnumNames.of(WaitModel.Kind.IGNORES_QUORUM));
  }

  /** Whether the verdict shows that the quorum setting reaches the store. */
  static boolean risesWithQuorum(Audit.Verdict verdict) {
    return verdict.finding().matches("follows_quorum|counts_leader|sequential|fixed_order");
  }

  /** Whether a store with the largest quorum as a constant would get the same verdict. */
  public static boolean waitsForAll(Audit.Verdict verdict) {
    return verdict.finding().equals(EnumNames.of(WaitModel.Kind.WAITS_FOR_ALL));
  }

  static Audit.Verdict tooFew(List<Probe> probes) {
    return Audit.Verdict.open(
        "too_few_writes",
        "The check needs " + MIN_PROBES + " confirmed writes, and got " + probes.size() + ".");
  }

  private Audit.Verdict hidden() {
    if (BlockedReads.in(delays, probes).isPresent()) {
      return BlockedReads.verdict(evidence(WaitModel.correct(delays)));
    }
    return inconclusive(
        "delay_too_short",
        "The store's overhead hides delays of "
            + delays.links().get(0).range()
            + ". "
            + LONGER_DELAYS
            + " If it already has them, correct the delay in the target file.");
  }

  private Audit.Verdict inconclusive(String finding, String summary) {
    return new Audit.Verdict(
        Audit.Outcome.INCONCLUSIVE, finding, summary, evidence(WaitModel.correct(delays)));
  }

  private Audit.Verdict accusation(WaitModel mistake) {
    Optional<String> constant = constantDelay(mistake);
    if (constant.isPresent()) {
      return wrongDelay(constant.get());
    }
    if (DelayCheck.variesTooLittle(mistake, probes)) {
      return wrongDelay(
          "Nearly every write takes about "
              + Numbers.brief(Probe.median(probes, Probe::latencyMs))
              + " ms, as with a constant delay");
    }
    if (probes.stream().noneMatch(probe -> probe.readAll(delays.followers()))) {
      return verdict(
          Audit.Outcome.FAIL,
          mistake,
          " Not all followers could be read, so this holds only if the target file's delay is right.");
    }
    if (mistake.kind() == WaitModel.Kind.FIXED_ORDER) {
      String names = FixedFollower.neverLate(delays.followers(), probes);
      return verdict(
          Audit.Outcome.FAIL,
          mistake,
          names.isEmpty() ? "" : " It always waits for " + names + ".");
    }
    return verdict(Audit.Outcome.FAIL, mistake, "");
  }

  private Audit.Verdict fixedFollower(String observation) {
    return new Audit.Verdict(
        Audit.Outcome.FAIL,
        "fixed_follower",
        "The store always waits for the same follower, however slow it is. " + observation,
        evidence(WaitModel.correct(delays)));
  }

  private Audit.Verdict wrongDelay(String observation) {
    return inconclusive(
        "delay_mismatch",
        observation
            + ", but the target file says "
            + delays.links().get(0).range()
            + ". Correct its delay, or the store's settings and their unit.");
  }

  private Audit.Verdict verdict(Audit.Outcome outcome, WaitModel model, String doubt) {
    return new Audit.Verdict(
        outcome, EnumNames.of(model.kind()), model.summary() + doubt, evidence(model));
  }

  private List<String> evidence(WaitModel model) {
    WaitModel correct = WaitModel.correct(delays);
    List<String> lines = new ArrayList<>();
    Probe.byQuorum(probes)
        .forEach(
            (quorum, same) ->
                lines.add(
                    String.format(
                        Locale.ROOT,
                        "w=%d: mean %s ms; predicted %s ms%s",
                        quorum,
                        Numbers.brief(Probe.meanMs(same)),
                        Numbers.brief(correct.at(quorum).meanMs()),
                        model.equals(correct)
                            ? ""
                            : ", or "
                                + Numbers.brief(model.at(quorum).meanMs())
                                + " ms with this mistake")));
    lines.add(
        "From "
            + probes.size()
            + " lone writes to an idle store, and the target file's delay of "
            + delays.links().get(0).range()
            + ". Reading the nodes took "
            + Numbers.brief(Probe.median(probes, Probe::readMs))
            + " ms.");
    return lines;
  }
}
