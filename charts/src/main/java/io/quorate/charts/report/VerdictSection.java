package io.quorate.charts.report;

import io.quorate.charts.Audit;
import io.quorate.charts.EnumNames;

/** The part of the page that judges a store other than Quorate. */
final class VerdictSection {
  private VerdictSection() {}

  static void write(Html html, Audit audit, double longestDelayMs) {
    audit.notes().forEach(note -> html.element("p", note, "class", "warning"));
    audit
        .byQuestion()
        .forEach((question, verdict) -> write(html, question, verdict, longestDelayMs));
  }

  /** The style class of a verdict. Advice never looks like a failure. */
  static String style(Audit.Question question, Audit.Verdict verdict) {
    return question.isAdvice() && verdict.outcome() == Audit.Outcome.FAIL
        ? "advice"
        : EnumNames.of(verdict.outcome());
  }

  private static void write(
      Html html, Audit.Question question, Audit.Verdict verdict, double longestDelayMs) {
    html.open("section", "class", "verdict " + style(question, verdict))
        .element("h2", question.text());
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
}
