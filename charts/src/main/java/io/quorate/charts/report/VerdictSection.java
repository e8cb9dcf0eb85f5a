package io.quorate.charts.report;

import io.quorate.charts.Audit;
import io.quorate.charts.EnumNames;
import io.quorate.charts.Numbers;
import java.util.List;

/** The part of the page that judges a store other than Quorate. */
final class VerdictSection {
  private VerdictSection() {}

  /** The overall outcome, which precedes even the page's warnings. */
  static void headline(Html html, Audit audit) {
    html.element("p", audit.headline(), "class", "sentence");
  }

  static void write(Html html, Audit audit, double longestDelayMs) {
    audit
        .worstFirst()
        .forEach(each -> write(html, audit, each.getKey(), each.getValue(), longestDelayMs));
    audit.notes().forEach(note -> html.element("p", note, "class", "note"));
    list(html, "What was not checked", audit.notChecked());
    setup(html, audit.setup());
  }

  static void setup(Html html, List<String> lines) {
    list(html, "How the store was tested", lines);
  }

  private static void list(Html html, String heading, List<String> lines) {
    if (!lines.isEmpty()) {
      html.element("h2", heading).open("ul");
      lines.forEach(line -> html.element("li", line));
      html.close("ul");
    }
  }

  /** The style class of a verdict. Advice never looks like a failure. */
  static String style(Audit audit, Audit.Question question, Audit.Verdict verdict) {
    return !audit.counts(question) && verdict.outcome() == Audit.Outcome.FAIL
        ? "advice"
        : EnumNames.of(verdict.outcome());
  }

  private static void write(
      Html html,
      Audit audit,
      Audit.Question question,
      Audit.Verdict verdict,
      double longestDelayMs) {
    html.open("section", "class", "verdict " + style(audit, question, verdict))
        .element("h2", audit.heading(question));
    html.open("p")
        .element("strong", verdict.outcome().label() + ".")
        .text(verdict.summary())
        .close("p");
    if (verdict.remedy() != null) {
      html.open("p", "class", "remedy")
          .element("strong", "What to change.")
          .text(verdict.remedy())
          .close("p");
    }
    if (question == Audit.Question.LATENCY && !audit.loneWrites().isEmpty()) {
      chart(html, audit.loneWrites());
    }
    if (verdict.timeline() != null) {
      new TimelineFigure(html, verdict.timeline(), longestDelayMs).write();
    }
    if (!verdict.evidence().isEmpty()) {
      if (verdict.outcome() == Audit.Outcome.FAIL && verdict.timeline() == null) {
        html.open("details", "open", "");
      } else {
        html.open("details");
      }
      html.element("summary", "Evidence").open("ul");
      verdict.evidence().forEach(line -> html.element("li", line));
      html.close("ul").close("details");
    }
    html.close("section");
  }

  private static void chart(Html html, List<Audit.LoneWrites> writes) {
    List<OverviewChart.Column> columns = writes.stream().map(VerdictSection::column).toList();
    var chart = new OverviewChart("Latency", columns, Numbers::brief, OverviewChart.top(columns));
    html.open("figure", "class", "timeline").raw(chart.svg());
    html.element("figcaption", "Latency in ms. Each dot is a lone write; the lines join means.");
    html.close("figure");
  }

  private static OverviewChart.Column column(Audit.LoneWrites writes) {
    return new OverviewChart.Column(
        writes.quorum(), writes.meanMs(), null, writes.predictedMs(), writes.latenciesMs());
  }
}
