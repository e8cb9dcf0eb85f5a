package io.quorate.charts.summary;

import io.quorate.charts.Numbers;
import io.quorate.charts.Reordering;
import io.quorate.charts.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * How many writes reached the followers out of order, and what that would have done without
 * versions.
 */
public final class ReorderingTable {

  public static final List<String> HEADER =
      List.of("w", "arrivals", "out of order", "skipped as older", "keys wrong without versions");

  private static final String ROW = "%2s %12s %20s %18s %29s";

  private ReorderingTable() {}

  /** The table and its conclusion, for a terminal; empty if the leader reported no arrivals. */
  public static List<String> lines(Sweep sweep) {
    Reordering reordering = sweep.reordering();
    List<String> lines = new ArrayList<>();
    if (reordering != null) {
      lines.add(
          "writes that arrived at the followers under load; keys: mean over the ends of the blocks");
      lines.add(String.format(Locale.ROOT, ROW, HEADER.toArray()));
      reordering
          .quorums()
          .forEach(quorum -> lines.add(String.format(Locale.ROOT, ROW, cells(quorum).toArray())));
      lines.add(conclusion(reordering));
    }
    return lines;
  }

  /** The cells under {@link #HEADER}. */
  public static List<String> cells(Reordering.AtQuorum quorum) {
    return List.of(
        String.valueOf(quorum.quorum()),
        Numbers.grouped((double) quorum.received()),
        Numbers.grouped((double) quorum.outOfOrder())
            + " ("
            + Numbers.percent(quorum.outOfOrderShare())
            + ")",
        Numbers.grouped((double) quorum.skipped()),
        Numbers.fixed(quorum.meanOvertakenKeys(), 1));
  }

  public static String conclusion(Reordering reordering) {
    int keys = reordering.overtakenKeys();
    return "If the last arrival had won, the last block would have left followers with a wrong value in "
        + Numbers.grouped(keys)
        + (keys == 1 ? " key." : " keys.");
  }
}
