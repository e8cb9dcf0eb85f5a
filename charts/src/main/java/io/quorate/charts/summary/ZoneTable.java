package io.quorate.charts.summary;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import io.quorate.charts.model.ZoneCost;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** What {@code zones=2} adds to each quorum, in milliseconds, for a terminal and for the page. */
public final class ZoneTable {
  public static final List<String> HEADER =
      List.of(
          "load",
          "w",
          "p50",
          "zones=2",
          "cost",
          "predicted",
          "p99",
          "zones=2",
          "cost",
          "predicted");

  private static final String ROW = "%-8s %2s  %9s %9s %9s %9s    %9s %9s %9s %9s";

  private ZoneTable() {}

  /** Empty if the sweep did not measure zones. */
  public static List<String> lines(Sweep sweep) {
    List<String> lines = new ArrayList<>();
    List<List<String>> rows = rows(sweep, figure -> "~" + figure);
    if (!rows.isEmpty()) {
      lines.add("cost of a second zone, ms: each quorum alone, and with zones=2");
      lines.add(String.format(Locale.ROOT, ROW, HEADER.toArray()));
      rows.forEach(row -> lines.add(String.format(Locale.ROOT, ROW, row.toArray())));
      lines.add(conclusion(sweep));
    }
    return lines;
  }

  /** The cells under {@link #HEADER}. Unreliable figures are marked. */
  public static List<List<String>> rows(Sweep sweep, UnaryOperator<String> mark) {
    return ZoneCost.of(sweep).stream().map(cost -> cells(sweep, cost, mark)).toList();
  }

  private static List<String> cells(Sweep sweep, ZoneCost cost, UnaryOperator<String> mark) {
    List<String> cells = new ArrayList<>();
    cells.add(EnumNames.of(cost.plain().load()));
    cells.add(String.valueOf(cost.plain().quorum()));
    for (Statistic statistic : List.of(Statistic.P50, Statistic.P99)) {
      for (Sweep.Latency latency : List.of(cost.plainLatency(), cost.zonedLatency())) {
        String figure = Numbers.ms(latency.of(statistic).us());
        cells.add(latency.isUnreliable(statistic) ? mark.apply(figure) : figure);
      }
      Double predicted = cost.predicted(sweep, statistic);
      cells.add(Numbers.signedMs(cost.measured(statistic)));
      cells.add(predicted == null ? "-" : Numbers.signedMs(predicted));
    }
    return cells;
  }

  /** The cost at the smallest quorum, and where it ends. The table must have a row. */
  public static String conclusion(Sweep sweep) {
    ZoneCost first = ZoneCost.of(sweep).get(0);
    int spanning = smallestSpanningQuorum(sweep.settings().topology());
    String free = "From w=" + spanning + " on, every quorum spans two zones anyway.";
    if (first.plain().quorum() >= spanning) {
      return free;
    }
    return "At w="
        + first.plain().quorum()
        + ", zones=2 costs "
        + Numbers.signedMs(first.measured(Statistic.P50))
        + " ms at the median. "
        + free;
  }

  /** One more than the most followers that can acknowledge a write within a single zone. */
  private static int smallestSpanningQuorum(Topology topology) {
    List<String> followers = topology.zones().subList(1, topology.zones().size());
    List<String> single = topology.zone(0).isEmpty() ? followers : List.of(topology.zone(0));
    int largest =
        single.stream()
            .filter(zone -> !zone.isEmpty())
            .mapToInt(zone -> Collections.frequency(followers, zone))
            .max()
            .orElse(0);
    return Collections.frequency(followers, "") + largest + 1;
  }
}
