package io.quorate.charts.report;

import io.quorate.charts.Mismatches;
import io.quorate.charts.Numbers;
import io.quorate.command.table.Cell;
import io.quorate.command.table.Table;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The page's table of mismatches: a row for each follower, and a column for each quorum. A sentence
 * replaces a table of zeros.
 */
final class MismatchTable {
  private static final String UNKNOWN = "?";

  private MismatchTable() {}

  static void write(Html html, List<Mismatches> quorums) {
    List<Mismatches.Follower> all =
        quorums.stream().flatMap(quorum -> quorum.followers().stream()).toList();
    if (all.isEmpty()) {
      return;
    }
    int keys = quorums.stream().mapToInt(Mismatches::keys).max().orElseThrow();
    List<String> names = all.stream().map(Mismatches.Follower::follower).distinct().toList();
    if (Mismatches.areAllZero(quorums)) {
      html.element(
          "p",
          "No mismatches: at every w, "
              + Numbers.count(names.size(), "follower")
              + " had the leader's value in all "
              + Numbers.count(keys, "key")
              + ", both right after the writes and after settling.");
      return;
    }
    html.element("h3", "Mismatches: right after the writes → after settling");
    Table<String> table = new Table<>(names);
    table.column("follower", name -> name);
    quorums.forEach(quorum -> table.cells("w=" + quorum.quorum(), name -> cell(quorum, name)));
    html.table(table, "class", "compact");
    boolean unread =
        all.stream().anyMatch(each -> each.afterWrites() == null || each.afterSettling() == null);
    html.element(
        "p",
        "Keys with another value than on the leader, of "
            + Numbers.grouped(keys)
            + " compared. A write returns once w followers have it, so the others may still lack it;"
            + " short delays end before the nodes can be read. After settling, every count should be 0."
            + (unread
                ? " " + UNKNOWN + " means that the follower or the leader could not be read."
                : ""),
        "class",
        "lead");
  }

  private static Cell cell(Mismatches quorum, String name) {
    Mismatches.Follower counts =
        quorum.followers().stream()
            .filter(each -> each.follower().equals(name))
            .findFirst()
            .orElse(new Mismatches.Follower(name, null, null));
    return Cell.of(text(counts.afterWrites()) + " → " + text(counts.afterSettling()))
        .badIf(Objects.requireNonNullElse(counts.afterSettling(), 0) > 0);
  }

  private static String text(@Nullable Integer count) {
    return count == null ? UNKNOWN : Numbers.grouped(count);
  }
}
