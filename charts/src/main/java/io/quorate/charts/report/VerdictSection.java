package io.quorate.charts.report;

import io.quorate.charts.Audit;
import io.quorate.charts.EnumNames;

/** The part of the page that judges a store other than Quorate. */
final class VerdictSection {
  private VerdictSection() {}

  static void write(Html html, Audit audit) {
    audit.notes().forEach(note -> html.element("p", note, "class", "warning"));
    audit.byQuestion().forEach((question, verdict) -> write(html, question, verdict));
  }

  private static void write(Html html, String question, Audit.Verdict verdict) {
    html.open("section", "class", "verdict " + EnumNames.of(verdict.outcome()))
        .element("h2", question);
    html.open("p")
        .element("strong", verdict.outcome().label() + ".")
        .text(verdict.summary())
        .close("p");
    if (!verdict.evidence().isEmpty()) {
      if (verdict.outcome() == Audit.Outcome.FAIL) {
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
