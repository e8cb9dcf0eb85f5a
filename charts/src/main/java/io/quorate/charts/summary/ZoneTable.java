package io.quorate.charts.summary;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import io.quorate.charts.model.ZoneCost;
import io.quorate.command.table.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What {@code zones=2} adds to each quorum, in milliseconds, for a terminal and for the page. */
public final class ZoneTable {
  private ZoneTable() {}

  /** Empty if the sweep did not measure zones. */
  public static List<String> lines(Sweep sweep) {
    List<String> lines = new ArrayList<>();
    if (!ZoneCost.of(sweep).isEmpty()) {
      lines.add("cost of a second zone, ms: each quorum alone, and with zones=2");
      lines.addAll(of(sweep).text(1));
      lines.add(conclusion(sweep));
    }
    return lines;
  }

  public static Table<ZoneCost> of(Sweep sweep) {
    Table<ZoneCost> table =
        new Table<>(ZoneCost.of(sweep))
            .column("load", -8, cost -> EnumNames.of(cost.plain().load()))
            .column("w", 2, cost -> String.valueOf(cost.plain().quorum()));
    for (Statistic statistic : List.of(Statistic.P50, Statistic.P99)) {
      int width = statistic == Statistic.P50 ? 10 : 12;
      table
          .cells(statistic.label(), width, cost -> cost.plainLatency().cell(statistic))
          .cells("zones=2", 9, cost -> cost.zonedLatency().cell(statistic))
          .column("cost", 9, cost -> Numbers.signedMs(cost.measured(statistic)))
          .column("predicted", 9, cost -> signedMs(cost.predicted(sweep, statistic)));
    }
    return table;
  }

  private static String signedMs(@Nullable Double us) {
    return us == null ? "-" : Numbers.signedMs(us);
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
