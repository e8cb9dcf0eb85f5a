package io.quorate.charts.summary;

import io.quorate.charts.Interval;
import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import io.quorate.charts.plot.Pictures;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;

/**
 * Names the cause of the latency that the links' delays do not explain, as far as the sweep knows
 * that cause.
 *
 * @param label two words for a legend
 * @param sentence fits on one line of a caption
 */
public record Rest(String label, String sentence) {
  private static final String UNATTRIBUTED = "the rest";

  private static final Pattern LOOPBACK_URL =
      Pattern.compile("(?i)https?://(localhost|127(\\.\\d+){3}|\\[::1])(:\\d+)?/?");

  /** For a sweep that has {@link Pictures#lightestWrites}. */
  public static Rest of(Sweep sweep) {
    List<Cost.Amount> medians = Cost.of(sweep, Statistic.P50).levels();
    if (areMostBelowTheory(medians, Interval::high)) {
      return new Rest(
          UNATTRIBUTED,
          "Most medians are below theory, as if the writes had waited for fewer followers or shorter delays.");
    }
    if (areMostBelowTheory(medians, Interval::low)) {
      return new Rest(
          UNATTRIBUTED,
          "The rest is too small to be told from chance: random delays scatter around their theory.");
    }
    Topology topology = sweep.settings().topology();
    String subject = topology.untilAcknowledged().maxMs() > 0 ? "The rest" : "All of the latency";
    if (sweep.audit() != null) {
      return new Rest(
          "the store",
          subject
              + " is the store's: its own work, needless waits, or queues such as a thread pool's.");
    }
    // Links with a real delay may lead to other machines, even from a leader on this one.
    if (LOOPBACK_URL.matcher(sweep.settings().leader()).matches() && !topology.hasRealDelay()) {
      return new Rest("the machine", subject + " is the machine's: " + onOneMachine(sweep) + ".");
    }
    return new Rest(
        UNATTRIBUTED,
        subject
            + " is the time in which "
            + parties(sweep)
            + " "
            + work(sweep)
            + ", or queue for that.");
  }

  /** Whether this end of the confidence interval is below theory at most quorums. */
  private static boolean areMostBelowTheory(
      List<Cost.Amount> levels, ToDoubleFunction<Interval> end) {
    int below = 0;
    for (Cost.Amount level : levels) {
      Interval interval = level.interval();
      Double theoryUs = level.theoryUs();
      double us = interval == null ? level.measuredUs() : end.applyAsDouble(interval);
      if (theoryUs != null && theoryUs > 0 && us < theoryUs) {
        below++;
      }
    }
    return 2 * below > levels.size();
  }

  private static String onOneMachine(Sweep sweep) {
    Sweep.Result writes = Pictures.lightestWrites(sweep).get(0);
    int cores = sweep.machine().processors();
    String sameCores = "the same " + (cores == 1 ? "core" : Numbers.count(cores, "core"));
    if (writes.load() != Sweep.Load.LOADED || writes.connections() == 1) {
      return parties(sweep) + " " + work(sweep) + " on " + sameCores;
    }
    String fsync = fsyncs(sweep) ? " and for fsync" : "";
    return cores <= nodes(sweep)
        ? parties(sweep) + " queue for " + sameCores + fsync
        : parties(sweep) + " share " + sameCores + ", and writes queue for the nodes" + fsync;
  }

  /** Such as "20 clients and 6 nodes". Most connections of an open loop are idle. */
  private static String parties(Sweep sweep) {
    Sweep.Result writes = Pictures.lightestWrites(sweep).get(0);
    String clients =
        writes.load() == Sweep.Load.OPEN
            ? "the clients"
            : Numbers.count(writes.connections(), "client");
    return clients + " and " + Numbers.count(nodes(sweep), "node");
  }

  private static String work(Sweep sweep) {
    return fsyncs(sweep) ? "send, process and fsync the writes" : "send and process the writes";
  }

  private static int nodes(Sweep sweep) {
    return sweep.settings().followers() + 1;
  }

  private static boolean fsyncs(Sweep sweep) {
    return "always".equals(sweep.settings().fsync());
  }
}
