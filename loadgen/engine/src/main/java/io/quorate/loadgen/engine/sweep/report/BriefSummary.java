package io.quorate.loadgen.engine.sweep.report;

import io.quorate.charts.Numbers;
import io.quorate.charts.Sweep;
import io.quorate.charts.summary.Headline;
import io.quorate.charts.summary.Overlaps;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The end of a sweep in brief: the headline, one table, whatever went wrong, and the proof. */
final class BriefSummary {
  private BriefSummary() {}

  /** The headline, and the quorums whose medians differ. */
  static List<String> conclusions(Sweep sweep) {
    List<String> lines = new ArrayList<>(Headline.of(sweep).lines());
    Overlaps.risingMedians(sweep).ifPresent(lines::add);
    return lines;
  }

  /** The arguments are those of {@link SweepReport#end}, and the terminal's width. */
  static List<String> lines(
      Sweep sweep, @Nullable String cutShort, List<String> failures, int columns) {
    List<String> lines = new ArrayList<>();
    if (sweep.audit() != null) {
      lines.addAll(sweep.audit().lines(false));
      lines.add("");
    }
    List<String> conclusions = conclusions(sweep);
    if (!conclusions.isEmpty()) {
      lines.addAll(conclusions);
      lines.add("");
    }
    lines.addAll(BriefTable.lines(sweep, columns));
    if (!lines.isEmpty() && !lines.get(lines.size() - 1).isEmpty()) {
      lines.add("");
    }
    sweep.allResults().stream()
        .filter(result -> Boolean.FALSE.equals(result.rateReached()))
        .forEach(result -> lines.add("RATE NOT REACHED: " + result.name()));
    failures.forEach(line -> lines.add("not confirmed: " + line));
    if (cutShort != null) {
      ("incomplete: " + cutShort).lines().forEach(lines::add);
    }
    Sweep.Proof proof = sweep.proof();
    if (sweep.audit() == null && proof != null) {
      lines.add(
          "proof: "
              + (proof.converged() ? "converged; " : "NOT CONVERGED; ")
              + Numbers.count(proof.keys(), "key")
              + " compared on "
              + Numbers.count(proof.nodes(), "node"));
      proof.problems().forEach(problem -> lines.add("  " + problem));
    }
    return lines;
  }
}
