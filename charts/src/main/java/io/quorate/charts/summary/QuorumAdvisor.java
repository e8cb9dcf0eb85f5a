package io.quorate.charts.summary;

import io.quorate.charts.Numbers;
import io.quorate.charts.Staleness;
import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import io.quorate.charts.model.StalenessPrediction;
import io.quorate.charts.model.ZoneCost;
import io.quorate.charts.plot.Pictures;
import io.quorate.command.table.Table;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Recommends a write quorum and a read consistency for an application's requirements, based on a
 * sweep.
 */
public final class QuorumAdvisor {

  /**
   * The application's requirements.
   *
   * @param p99Us the maximum p99 write latency, microseconds; null for no limit
   * @param lose how many nodes may be lost, the leader included, without losing a confirmed write
   *     or the next election
   * @param staleShare the maximum share of reads, 0 to 1, that may miss an acknowledged write; null
   *     for no limit
   */
  public record Requirements(@Nullable Double p99Us, int lose, @Nullable Double staleShare) {}

  /** The recommended settings, and the p99 of writes with them in microseconds. */
  public record Choice(int w, int minWriteQuorum, String consistency, double p99Us) {}

  private final Sweep sweep;
  private final Requirements requirements;
  private final List<Sweep.Result> results;
  private final int followers;

  private QuorumAdvisor(Sweep sweep, Requirements requirements) {
    this.sweep = sweep;
    this.requirements = requirements;
    this.followers = sweep.settings().followers();
    this.results =
        Pictures.lightestWrites(sweep).stream().filter(result -> result.quorum() > 0).toList();
  }

  /** The settings that {@link #lines} recommends; null if none meet the requirements. */
  public static @Nullable Choice choice(Sweep sweep, Requirements requirements) {
    QuorumAdvisor advisor = new QuorumAdvisor(sweep, requirements);
    Sweep.Result chosen = advisor.chosen();
    return chosen == null
        ? null
        : new Choice(
            chosen.quorum(),
            advisor.minQuorum(),
            advisor.isFresh(chosen.quorum()) ? "local" : "confirmed",
            p99(chosen));
  }

  /** The recommendation, or the requirement that must be relaxed, with the supporting figures. */
  public static List<String> lines(Sweep sweep, Requirements requirements) {
    QuorumAdvisor choice = new QuorumAdvisor(sweep, requirements);
    return choice.results.isEmpty()
        ? List.of("the sweep has no confirmed writes to choose by")
        : choice.lines();
  }

  private List<String> lines() {
    List<String> lines = new ArrayList<>(table());
    int nodes = followers + 1;
    int maxLost = nodes - (nodes / 2 + 1);
    if (requirements.lose() > maxLost) {
      lines.add(
          "--lose "
              + requirements.lose()
              + " must be lowered: an election needs a majority, so of "
              + nodes
              + " nodes at most "
              + maxLost
              + " may be lost");
      return lines;
    }
    Sweep.Result chosen = chosen();
    if (chosen == null) {
      lines.addAll(conflict());
      return lines;
    }
    boolean local = isFresh(chosen.quorum());
    lines.add(
        "choose w="
            + chosen.quorum()
            + ", MIN_WRITE_QUORUM="
            + minQuorum()
            + " and "
            + (local ? "local reads at any node" : "reads with consistency=confirmed"));
    lines.addAll(reasons(chosen, local));
    lines.addAll(byLink(chosen.quorum()));
    ZoneCost.underLightestLoad(sweep).stream()
        .filter(cost -> cost.plain().equals(chosen))
        .forEach(cost -> lines.add(acrossZones(cost.zoned())));
    return lines;
  }

  private String acrossZones(Sweep.Result zoned) {
    return "  with zones=2, confirmed writes also survive the loss of a zone: p99 "
        + Numbers.ms(p99(zoned))
        + " ms"
        + (isFast(zoned) ? "" : ", more than allowed");
  }

  /** Every write must reach as many followers as nodes may be lost. */
  private int minQuorum() {
    return Math.max(1, requirements.lose());
  }

  /** The remaining followers must still form a write quorum after the tolerated losses. */
  private int maxQuorum() {
    return followers - requirements.lose();
  }

  private boolean isFast(Sweep.Result result) {
    return requirements.p99Us() == null || p99(result) <= requirements.p99Us();
  }

  private static double p99(Sweep.Result result) {
    Sweep.Latency latency = result.latency();
    return latency == null ? Double.POSITIVE_INFINITY : latency.p99().us();
  }

  private boolean isFresh(int quorum) {
    return requirements.staleShare() == null || stale(quorum) <= requirements.staleShare();
  }

  /**
   * The smallest quorum that fits with local reads, or else the smallest that fits without them.
   */
  private Sweep.@Nullable Result chosen() {
    Sweep.Result fallback = null;
    for (Sweep.Result result : results) {
      if (result.quorum() >= minQuorum() && result.quorum() <= maxQuorum() && isFast(result)) {
        if (isFresh(result.quorum())) {
          return result;
        }
        if (fallback == null) {
          fallback = result;
        }
      }
    }
    return fallback;
  }

  /**
   * The share of stale reads: measured if the sweep has it, otherwise predicted. On a real network
   * the sweep's reads trail the write, and a reader beside a follower may miss more of them.
   */
  private double stale(int quorum) {
    double predicted = StalenessPrediction.of(sweep.settings(), quorum).staleShare();
    double least = sweep.settings().topology().hasRealDelay() ? predicted : 0;
    for (Staleness staleness : sweep.staleness()) {
      if (staleness.quorum() == quorum) {
        return Math.max(least, staleness.staleShare());
      }
    }
    return predicted;
  }

  private List<String> table() {
    String measured =
        sweep.settings().topology().hasRealDelay() ? "measured or predicted" : "measured";
    String stale = sweep.staleness().isEmpty() ? "predicted" : measured;
    int minority = (followers + 1) - ((followers + 1) / 2 + 1);
    return new Table<>(results)
        .column("w", 2, result -> String.valueOf(result.quorum()))
        .column("p99 ms", 7, result -> Numbers.ms(p99(result)))
        .column(
            "nodes that may be lost", result -> String.valueOf(Math.min(result.quorum(), minority)))
        .column(
            "local reads stale at once, " + stale,
            Table.LEFT,
            result -> Numbers.percent(stale(result.quorum())))
        .text(3);
  }

  private List<String> reasons(Sweep.Result chosen, boolean local) {
    List<String> lines = new ArrayList<>();
    if (requirements.p99Us() != null) {
      lines.add(
          "  p99: "
              + Numbers.ms(p99(chosen))
              + " ms, "
              + Numbers.ms(requirements.p99Us())
              + " ms allowed");
    }
    lines.add(
        "  lose "
            + requirements.lose()
            + ": each confirmed write is on the leader and "
            + Numbers.count(chosen.quorum(), "follower")
            + ", and "
            + Math.max(followers - minQuorum() + 1, (followers + 1) / 2 + 1)
            + " of "
            + (followers + 1)
            + " nodes elect the next leader; writes continue with up to "
            + Numbers.count(followers - chosen.quorum(), "follower")
            + " lost");
    if (requirements.staleShare() != null) {
      lines.add(
          "  stale: "
              + Numbers.percent(stale(chosen.quorum()))
              + " of local reads miss a write that was just acknowledged, "
              + Numbers.percent(requirements.staleShare())
              + " allowed"
              + (local
                  ? ""
                  : "; confirmed reads miss none, and min_version lets a client read its own writes"
                      + " at any node"));
    }
    return lines;
  }

  /** With unequal links, how stale a local read is depends on the follower that serves it. */
  private List<String> byLink(int quorum) {
    Topology topology = sweep.settings().topology().untilAcknowledged();
    List<String> lines = new ArrayList<>();
    if (topology.isUniform()) {
      return lines;
    }
    StalenessPrediction prediction = StalenessPrediction.of(sweep.settings(), quorum);
    Double allowed = requirements.staleShare();
    for (Topology.Link link : topology.groups().keySet()) {
      double share = prediction.staleShare(link);
      lines.add(
          "  local reads behind a link of "
              + link.range()
              + ": "
              + Numbers.percent(share)
              + " stale, predicted"
              + (allowed != null && share <= allowed ? "; fresh enough" : ""));
    }
    return lines;
  }

  /** Nothing fits: the latency and the number of lost nodes contradict each other. */
  private List<String> conflict() {
    Sweep.Result safe = null;
    Sweep.Result fast = null;
    for (Sweep.Result result : results) {
      if (safe == null && result.quorum() >= minQuorum()) {
        safe = result;
      }
      if (isFast(result)) {
        fast = result;
      }
    }
    List<String> lines = new ArrayList<>();
    lines.add("no write quorum fits; relax one requirement:");
    if (safe != null) {
      lines.add(
          "  --p99: w="
              + safe.quorum()
              + " tolerates the loss of "
              + Numbers.count(requirements.lose(), "node")
              + ", with a p99 of "
              + Numbers.ms(p99(safe))
              + " ms");
    }
    lines.add(
        fast == null
            ? "  --lose: does not help, as no quorum is that fast"
            : "  --lose: w="
                + fast.quorum()
                + " is that fast, and tolerates the loss of "
                + fast.quorum());
    return lines;
  }
}
