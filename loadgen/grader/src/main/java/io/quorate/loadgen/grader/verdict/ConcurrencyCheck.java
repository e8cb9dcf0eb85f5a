package io.quorate.loadgen.grader.verdict;

import io.quorate.charts.Audit;
import io.quorate.charts.EnumNames;
import io.quorate.charts.Numbers;
import io.quorate.charts.Topology;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides whether writes overlap, by their speedup: how many times as many writes several clients
 * complete as a lone one. A lock allows 1. The rounds use the largest quorum, at which even a pool
 * with one thread for each follower allows more.
 */
public final class ConcurrencyCheck {
  /** Python's servers have a backlog of 5. More clients could wait for TCP's retransmissions. */
  public static final int CLIENTS = 5;

  public static final int WRITES_EACH = 3;
  private static final int MAX_ROUNDS = 4;

  /** One round with this speedup rules out a queue of one or two writes. */
  private static final double CLEAR_SPEEDUP = 2.5;

  /** The speedups that a store with a lock shows. */
  private static final double MIN_SERIAL = 0.6;

  private static final double MAX_SERIAL = 1.25;

  private static final double NEARLY_SERIAL = 1.1;

  /** Latency under load shows a queue from this multiple of the lone one. */
  private static final double QUEUE_FACTOR = 1.5;

  /** In standard errors. */
  private static final double SIGNIFICANT = 3.5;

  private final Topology delays;
  private final int quorum;
  private final List<Double> roundsMs = new ArrayList<>();
  private final Map<Integer, DoubleSummaryStatistics> loadedMs = new TreeMap<>();

  /**
   * Begins without evidence.
   *
   * @param quorum of the rounds
   */
  public ConcurrencyCheck(Topology delays, int quorum) {
    this.delays = delays;
    this.quorum = quorum;
  }

  /** Adds the duration of a round whose writes were nearly all confirmed. */
  public void addRound(double ms) {
    roundsMs.add(ms);
  }

  /** Adds the latencies of a block of the measured load. */
  public void addLoad(int atQuorum, DoubleSummaryStatistics latenciesMs) {
    if (latenciesMs.getCount() > 0) {
      loadedMs
          .computeIfAbsent(atQuorum, first -> new DoubleSummaryStatistics())
          .combine(latenciesMs);
    }
  }

  public boolean needsRound(int attempts, List<Probe> probes) {
    List<Probe> lone = Probe.byQuorum(probes).get(quorum);
    return lone != null && attempts < MAX_ROUNDS && bestSpeedup(lone) < CLEAR_SPEEDUP;
  }

  private double bestSpeedup(List<Probe> lone) {
    return roundsMs.stream().mapToDouble(ms -> speedup(lone, ms)).max().orElse(0);
  }

  private double speedup(List<Probe> lone, double roundMs) {
    return CLIENTS * WRITES_EACH * loneMs(lone) / roundMs;
  }

  /** The mean, in which a stall of the machine counts only in part. */
  private double loneMs(List<Probe> lone) {
    double limitMs = Probe.median(lone, Probe::latencyMs) + delays.maxMs() / 2;
    return lone.stream()
        .mapToDouble(probe -> Math.min(limitMs, probe.latencyMs()))
        .average()
        .orElseThrow();
  }

  /** By how much, as a share, the mean of this many writes may exceed the lone one by chance. */
  private double chance(List<Probe> lone, long writes) {
    WaitModel.Wait wait = WaitModel.correct(delays).at(lone.get(0).quorum());
    double variation = wait.meanMs() > 0 ? wait.deviationMs() / wait.meanMs() : 0;
    return SIGNIFICANT * variation * Math.sqrt(1.0 / lone.size() + 1.0 / writes);
  }

  public Audit.Verdict judge(List<Probe> probes, Audit.Verdict latency) {
    Map<Integer, List<Probe>> byQuorum = Probe.byQuorum(probes);
    List<Probe> lone = byQuorum.get(quorum);
    if (lone == null || roundsMs.isEmpty()) {
      return Audit.Verdict.open("too_few_writes", "Too few concurrent writes were confirmed.");
    }
    boolean clear = bestSpeedup(lone) >= CLEAR_SPEEDUP;
    double speedup =
        clear
            ? bestSpeedup(lone)
            : speedup(lone, roundsMs.stream().mapToDouble(ms -> ms).average().orElseThrow());
    String measured =
        String.format(
            Locale.ROOT,
            "At w=%d, %d clients complete %.1f times as many writes as one.",
            quorum,
            CLIENTS,
            speedup);
    List<String> evidence = new ArrayList<>();
    boolean queues = !clear;
    for (Map.Entry<Integer, DoubleSummaryStatistics> load : loadedMs.entrySet()) {
      List<Probe> same = byQuorum.get(load.getKey());
      if (same != null) {
        double aloneMs = Probe.meanMs(same);
        double busyMs = load.getValue().getAverage();
        evidence.add(
            String.format(
                Locale.ROOT,
                "w=%d: mean %s ms alone, %s ms under load",
                load.getKey(),
                Numbers.brief(aloneMs),
                Numbers.brief(busyMs)));
        queues |=
            busyMs > aloneMs * Math.max(QUEUE_FACTOR, 1 + chance(same, load.getValue().getCount()));
      }
    }
    long writes = (long) roundsMs.size() * CLIENTS * WRITES_EACH;
    if (clear || speedup > Math.max(MAX_SERIAL, 1 + chance(lone, writes))) {
      return queues
          ? new Audit.Verdict(
              Audit.Outcome.PASS,
              "queued",
              measured + " But under load, writes wait in a queue, and take longer than alone.",
              evidence)
          : new Audit.Verdict(Audit.Outcome.PASS, "concurrent", measured, evidence);
    }
    if (!mostlyWaits(lone, latency)) {
      return new Audit.Verdict(
          Audit.Outcome.INCONCLUSIVE,
          "delay_too_short",
          measured
              + " But a write does not spend its time in the delay, so the CPU may be the limit.",
          evidence);
    }
    return speedup >= MIN_SERIAL && speedup <= maxSerial() && roundsMs.size() > 1
        ? new Audit.Verdict(
            Audit.Outcome.FAIL,
            "one_at_a_time",
            "The store handles one write at a time, and the others wait in a queue. " + measured,
            evidence)
        : new Audit.Verdict(
            Audit.Outcome.INCONCLUSIVE,
            "unexplained",
            measured
                + " Writes wait in a queue, which may be a lock's or a small pool's. Measure all quorums on an idle machine.",
            evidence);
  }

  /**
   * With a narrow range of delays, a pool with a thread for each follower comes close to a lock.
   */
  private double maxSerial() {
    double ofPool =
        WaitModel.correct(delays).at(delays.followers()).meanMs()
            / ((delays.minMs() + delays.maxMs()) / 2);
    return Math.min(MAX_SERIAL, Math.max(NEARLY_SERIAL, (1 + ofPool) / 2));
  }

  /** Whether a lone write waits for followers. Work on a busy CPU cannot overlap in any store. */
  private boolean mostlyWaits(List<Probe> lone, Audit.Verdict latency) {
    double loneMs = loneMs(lone);
    double predictedMs = WaitModel.correct(delays).at(quorum).meanMs();
    boolean waitsLonger =
        latency.outcome() == Audit.Outcome.FAIL
            && !latency.finding().equals(EnumNames.of(WaitModel.Kind.WAITS_FOR_NONE));
    return delays.maxMs() >= LatencyCheck.MIN_DELAY_TO_FAIL_MS
        && Probe.quantile(lone, Probe::readMs, 0.25) < LatencyCheck.SMALL_OVERHEAD * loneMs
        && loneMs > predictedMs / 2
        && (waitsLonger || loneMs < 2 * predictedMs);
  }
}
