package io.quorate.charts.report;

import io.quorate.charts.Mismatches;
import io.quorate.charts.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The page's table of mismatches: a row for each follower, and a column for each quorum. */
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
    html.element("h3", "Mismatches: right after the writes → after settling");
    html.open("div", "class", "wide").open("table", "class", "compact");
    List<String> header = new ArrayList<>(List.of("follower"));
    quorums.forEach(quorum -> header.add("w=" + quorum.quorum()));
    html.row("th", header);
    for (String name : all.stream().map(Mismatches.Follower::follower).distinct().toList()) {
      html.open("tr").element("td", name);
      quorums.forEach(quorum -> cell(html, quorum, name));
      html.close("tr");
    }
    html.close("table").close("div");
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

  private static void cell(Html html, Mismatches quorum, String name) {
    Mismatches.Follower counts =
        quorum.followers().stream()
            .filter(each -> each.follower().equals(name))
            .findFirst()
            .orElse(new Mismatches.Follower(name, null, null));
    boolean diverged = Objects.requireNonNullElse(counts.afterSettling(), 0) > 0;
    html.element(
        "td",
        text(counts.afterWrites()) + " → " + text(counts.afterSettling()),
        "class",
        diverged ? "bad" : "");
  }

  private static String text(@Nullable Integer count) {
    return count == null ? UNKNOWN : Numbers.grouped(count);
  }
}
