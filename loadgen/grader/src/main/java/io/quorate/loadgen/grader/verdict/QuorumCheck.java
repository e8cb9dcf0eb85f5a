package io.quorate.loadgen.grader.verdict;

import io.quorate.charts.Audit;
import io.quorate.charts.Numbers;
import io.quorate.charts.Topology;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;

/**
 * Decides whether w followers have a write when it returns. A late read can only find more of them,
 * so one shortfall is proof on any machine. The absence of one counts only if the reads were
 * prompt.
 */
public final class QuorumCheck {
  /** Reads that find a follower behind after this share of the writes are prompt enough. */
  private static final double BEHIND_SHARE = 0.25;

  private QuorumCheck() {}

  public static Audit.Verdict judge(Topology delays, List<Probe> probes) {
    int followers = delays.followers();
    List<String> evidence = evidence(probes, followers);
    List<Probe> shortfalls = probes.stream().filter(probe -> probe.isShort(followers)).toList();
    if (!shortfalls.isEmpty()) {
      Probe first = shortfalls.get(0);
      evidence.add(
          String.format(
              Locale.ROOT,
              "At w=%d, %s was missing on %s after the leader had responded with %s",
              first.quorum(),
              first.key(),
              String.join(", ", first.lacking()),
              first.response()));
      return new Audit.Verdict(
          Audit.Outcome.FAIL,
          "too_few_followers",
          shortfalls.size()
              + " of "
              + probes.size()
              + " writes returned before w followers had them.",
          evidence);
    }
    if (probes.size() < LatencyCheck.MIN_PROBES) {
      return LatencyCheck.tooFew(probes);
    }
    List<Probe> shown = probes.stream().filter(probe -> probe.readAll(followers)).toList();
    if (shown.size() < LatencyCheck.MIN_PROBES
        || Probe.byQuorum(shown).size() < Probe.byQuorum(probes).size()) {
      return new Audit.Verdict(
          Audit.Outcome.INCONCLUSIVE,
          "followers_unreachable",
          "No write was found on too few followers, but not all of them could be read.",
          evidence);
    }
    // The latency bounds the real delay, in case the declared one is wrong.
    double delayMs = Math.min(delays.maxMs(), 2 * Probe.median(shown, Probe::latencyMs));
    boolean prompt =
        Probe.median(shown, Probe::readMs) < LatencyCheck.SMALL_OVERHEAD * delayMs
            || shown.stream().filter(probe -> !probe.lacking().isEmpty()).count()
                >= BEHIND_SHARE * shown.size();
    if (!prompt && BlockedReads.in(delays, shown).isPresent()) {
      return BlockedReads.verdict(evidence);
    }
    return prompt
        ? new Audit.Verdict(
            Audit.Outcome.PASS,
            "quorum_reached",
            "Each of "
                + shown.size()
                + " writes was on at least w followers right after it returned.",
            evidence)
        : new Audit.Verdict(
            Audit.Outcome.INCONCLUSIVE,
            "delay_too_short",
            "No write was found on too few followers, but they catch up faster than they can be read. "
                + LatencyCheck.LONGER_DELAYS,
            evidence);
  }

  private static List<String> evidence(List<Probe> probes, int followers) {
    List<String> lines = new ArrayList<>();
    Probe.byQuorum(probes)
        .forEach(
            (quorum, same) -> {
              IntSummaryStatistics having =
                  same.stream().mapToInt(Probe::having).summaryStatistics();
              int read =
                  same.stream()
                      .mapToInt(probe -> probe.having() + probe.lacking().size())
                      .max()
                      .orElseThrow();
              if (read > 0) {
                lines.add(
                    String.format(
                        Locale.ROOT,
                        "w=%d: found on %s of %s; too few for %d of %s",
                        quorum,
                        having.getMin()
                            + (having.getMin() == having.getMax() ? "" : " to " + having.getMax()),
                        Numbers.count(read, "follower"),
                        same.stream().filter(probe -> probe.isShort(followers)).count(),
                        Numbers.count(same.size(), "write")));
              }
            });
    return lines;
  }
}
