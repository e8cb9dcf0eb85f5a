package io.quorate.charts.compare;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Pairs of results as text: A, B and the ratio under each other. */
final class ComparisonTable {
  private ComparisonTable() {}

  static List<String> lines(List<Comparison.Pair> pairs) {
    List<String> lines = new ArrayList<>();
    StringBuilder header = new StringBuilder(name("load", "w", "", "delay", ""));
    for (Statistic statistic : Statistic.REQUIRED) {
      header.append(cell(statistic.label() + " ms"));
    }
    lines.add(header.append(cell("/s")).toString());
    boolean few = false;
    for (Comparison.Pair pair : pairs) {
      Sweep.Result a = pair.a();
      String operation = EnumNames.of(a.operation());
      String quorum = String.valueOf(a.quorum());
      lines.add(
          name(EnumNames.of(a.load()), quorum, operation, EnumNames.of(a.delay()), "A")
              + figures(a));
      lines.add(name("", "", "", a.zonesSuffix().strip(), "B") + figures(pair.b()));
      lines.add(name("", "", "", "", "B/A") + ratios(pair));
      few |= isAnyFew(a) || isAnyFew(pair.b());
    }
    lines.add("light, loaded: closed loop, from sending; open: open loop, from the intended start");
    for (Comparison.Pair pair : pairs) {
      if (!pair.isJudged()) {
        lines.add("not judged, connections or target rates differ: " + pair.a().name());
      }
    }
    if (few) {
      lines.add("* fewer than 10 samples lie beyond it: unreliable");
    }
    return lines;
  }

  private static boolean isAnyFew(Sweep.Result result) {
    return Statistic.REQUIRED.stream().anyMatch(statistic -> isFew(result, statistic));
  }

  private static boolean isFew(Sweep.Result result, Statistic statistic) {
    Sweep.Latency latency = result.latency();
    return latency != null && latency.isUnreliable(statistic);
  }

  private static String figures(Sweep.Result result) {
    StringBuilder line = new StringBuilder();
    Sweep.Latency latency = result.latency();
    for (Statistic statistic : Statistic.REQUIRED) {
      line.append(
          cell(
              latency == null
                  ? "-"
                  : Numbers.ms(latency.of(statistic).us())
                      + (isFew(result, statistic) ? "*" : "")));
    }
    return line + cell(Numbers.fixed(result.perSecond(), 0));
  }

  private static String ratios(Comparison.Pair pair) {
    StringBuilder line = new StringBuilder();
    for (Statistic statistic : Statistic.REQUIRED) {
      boolean few = isFew(pair.a(), statistic) || isFew(pair.b(), statistic);
      line.append(cell(ratio(pair.ratio(statistic)) + (few ? "*" : "")));
    }
    return line + cell(ratio(pair.throughputRatio()));
  }

  private static String ratio(double ratio) {
    return Double.isNaN(ratio) ? "-" : Numbers.fixed(ratio, 2);
  }

  private static String name(
      String load, String quorum, String operation, String delay, String which) {
    return String.format(
        Locale.ROOT, "%-6s %3s %-5s %-8s %3s", load, quorum, operation, delay, which);
  }

  private static String cell(String text) {
    return String.format(Locale.ROOT, "%10s", text);
  }
}
