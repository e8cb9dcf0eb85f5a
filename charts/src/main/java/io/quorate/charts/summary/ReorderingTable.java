package io.quorate.charts.summary;

import io.quorate.charts.Numbers;
import io.quorate.charts.Reordering;
import io.quorate.charts.Sweep;
import io.quorate.command.table.Table;
import java.util.ArrayList;
import java.util.List;

/**
 * How many writes reached the followers out of order, and what that would have done without
 * versions.
 */
public final class ReorderingTable {
  private ReorderingTable() {}

  /** The table and its conclusion, for a terminal; empty if the leader reported no arrivals. */
  public static List<String> lines(Sweep sweep) {
    Reordering reordering = sweep.reordering();
    List<String> lines = new ArrayList<>();
    if (reordering != null) {
      lines.add(
          "writes that arrived at the followers under load; keys: mean over the ends of the blocks");
      lines.addAll(of(reordering).text(1));
      lines.add(conclusion(reordering));
    }
    return lines;
  }

  public static Table<Reordering.AtQuorum> of(Reordering reordering) {
    return new Table<>(reordering.quorums())
        .column("w", 2, at -> String.valueOf(at.quorum()))
        .column("arrivals", 12, at -> Numbers.grouped((double) at.received()))
        .column("out of order", 20, ReorderingTable::outOfOrder)
        .column("skipped as older", 18, at -> Numbers.grouped((double) at.skipped()))
        .column("keys wrong without versions", 29, at -> Numbers.fixed(at.meanOvertakenKeys(), 1));
  }

  private static String outOfOrder(Reordering.AtQuorum at) {
    String share = Numbers.percent(at.outOfOrderShare());
    return Numbers.grouped((double) at.outOfOrder()) + " (" + share + ")";
  }

  public static String conclusion(Reordering reordering) {
    return "If the last arrival had won, the last block would have left followers with a wrong value in "
        + Numbers.count(reordering.overtakenKeys(), "key")
        + ".";
  }
}
