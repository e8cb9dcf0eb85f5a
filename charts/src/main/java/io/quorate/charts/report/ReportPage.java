package io.quorate.charts.report;

import io.quorate.charts.Audit;
import io.quorate.charts.Numbers;
import io.quorate.charts.Reordering;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.draw.DrawingSvg;
import io.quorate.charts.draw.Picture;
import io.quorate.charts.draw.Style;
import io.quorate.charts.model.ZoneCost;
import io.quorate.charts.plot.Caption;
import io.quorate.charts.plot.CompletionPicture;
import io.quorate.charts.plot.ZonePicture;
import io.quorate.charts.summary.ReorderingTable;
import io.quorate.charts.summary.ZoneTable;
import io.quorate.command.Resources;
import io.quorate.command.table.Cell;
import io.quorate.command.table.Table;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** The one page that shows a sweep: no script, and nothing fetched from anywhere. */
final class ReportPage {
  private static final String STYLE =
      Resources.text(Sweep.class, "report.css") + OverviewChart.RULES + DrawingSvg.DARK_RULES;

  private final Html html;
  private final Sweep sweep;

  private ReportPage(Html html, Sweep sweep) {
    this.html = html;
    this.sweep = sweep;
  }

  static String of(Sweep sweep, List<Picture> pictures) {
    String mode = sweep.settings().mode() == Sweep.Mode.OPEN ? "open loop" : "closed loop";
    String title =
        "Quorate sweep, "
            + (sweep.hasOnlyVerdicts() ? "verdicts only" : mode)
            + ", "
            + sweep.startedAt();
    Html html =
        begin(
            sweep.complete() ? title : "PARTIAL: " + title,
            pictures.isEmpty()
                ? ""
                : "@media (prefers-color-scheme: dark){" + Style.DARK_RULES + "}\n");
    return new ReportPage(html, sweep).page(title, pictures);
  }

  /** A page in the reports' style, up to the start of its body. */
  static Html begin(String title, String furtherStyle) {
    Html html = new Html();
    html.raw("<!DOCTYPE html>\n").open("html", "lang", "en").open("head");
    html.raw("<meta charset=\"utf-8\">\n");
    html.raw("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n");
    html.raw("<meta name=\"color-scheme\" content=\"light dark\">\n");
    html.element("title", title);
    return html.open("style").raw(STYLE + furtherStyle).close("style").close("head").open("body");
  }

  private String page(String title, List<Picture> pictures) {
    Audit audit = sweep.audit();
    html.element(
        "h1",
        audit == null
            ? CostPicture.TITLE
            : audit.store()
                + (sweep.hasOnlyVerdicts() ? ": verdicts" : ": what each write quorum costs"));
    html.element("p", title, "class", "lead");
    if (audit != null) {
      VerdictSection.headline(html, audit);
    }
    for (String warning : Caption.warnings(sweep)) {
      html.element("p", warning, "class", "warning", "role", "alert");
    }
    if (audit != null) {
      VerdictSection.write(html, audit, sweep.settings().topology().maxMs());
    }
    if (!sweep.hasOnlyVerdicts()) {
      measurements(pictures);
    }
    settings();
    html.close("body").close("html");
    return html.toString();
  }

  private void measurements(List<Picture> pictures) {
    new Overview(html, sweep).write();
    zones(pictures);
    if (sweep.audit() == null) {
      proof();
    } else if (!sweep.mismatches().isEmpty()) {
      html.element("h2", "Replicas");
    }
    MismatchTable.write(html, sweep.mismatches());
    reordering();
    collapsed("All figures", () -> new ReportTables(html, sweep).write());
    collapsed(
        "More charts",
        () ->
            pictures(
                pictures.stream()
                    .filter(picture -> !ZonePicture.NAME.equals(picture.name()))
                    .toList()));
    if (!sweep.completions().isEmpty() || !sweep.links().isEmpty()) {
      collapsed("Followers and links", this::counts);
    }
  }

  /** A collapsed section that the reader can expand. */
  private void collapsed(String title, Runnable content) {
    html.open("details").element("summary", title);
    content.run();
    html.close("details");
  }

  private void zones(List<Picture> pictures) {
    if (ZoneCost.of(sweep).isEmpty()) {
      return;
    }
    html.element("h2", "What a second zone costs");
    html.open("p").element("strong", ZoneTable.conclusion(sweep)).close("p");
    html.table(ZoneTable.of(sweep));
    html.element(
        "p",
        "Write latency in ms; " + Html.FEW_MARK + " fewer than 10 samples beyond.",
        "class",
        "lead");
    pictures(pictures.stream().filter(picture -> ZonePicture.NAME.equals(picture.name())).toList());
  }

  private void proof() {
    html.element("h2", "Do all replicas agree?");
    Sweep.Proof proof = sweep.proof();
    if (proof == null) {
      html.element("p", "The sweep ended before the proof.");
      return;
    }
    html.element(
        "p",
        (proof.converged() ? "Converged: " : "Not converged: ")
            + String.format(
                Locale.ROOT,
                "%s read from %s and compared.",
                Numbers.count(proof.keys(), "key"),
                proof.nodes() == 1 ? "1 node" : "each of " + proof.nodes() + " nodes"),
        "class",
        proof.converged() ? "good" : "warning");
    html.open("ul");
    proof.problems().forEach(problem -> html.element("li", problem));
    html.close("ul");
  }

  private void reordering() {
    Reordering reordering = sweep.reordering();
    if (reordering == null) {
      return;
    }
    html.element("h2", "Why versions matter");
    html.element(
        "p",
        "Each write is delayed on its own, so a newer one can overtake an older one. A follower skips a write whose key already has a newer version.");
    html.open("p").element("strong", ReorderingTable.conclusion(reordering)).close("p");
    html.table(ReorderingTable.of(reordering));
    html.element(
        "p",
        "Counted by the followers, under load. Each write arrives once at each follower. The keys are the mean over the ends of the blocks.",
        "class",
        "lead");
  }

  private void settings() {
    Sweep.Settings settings = sweep.settings();
    Sweep.Machine machine = sweep.machine();
    html.element("h2", "Settings").open("dl");
    if (!sweep.hasOnlyVerdicts()) {
      pair("Mode", Caption.mode(settings));
    }
    pair("Leader", settings.leader());
    pair("Followers", Numbers.grouped(settings.followers()));
    pair(
        "Injected delay", settings.topology().describe() + "; uniform, drawn anew for every write");
    if (settings.topology().hasRealDelay()) {
      pair(
          "Round trips",
          settings.topology().describeRoundTrips() + "; the shortest that the leader measured");
    }
    if (!settings.topology().zones().isEmpty()) {
      pair("Zones", settings.topology().describeZones());
    }
    pair("Storage", Caption.storage(settings));
    if (!sweep.hasOnlyVerdicts()) {
      pair("Mix", Caption.mix(settings));
      pair("Keys", Caption.keys(settings));
      pair("Values", Caption.values(settings));
      pair("Length", Caption.length(sweep));
      pair("Warm-up", settings.warmup());
    }
    pair("Timeout", Numbers.grouped((double) settings.timeoutMs()) + " ms");
    pair("Seed", String.valueOf(settings.seed()));
    pair("Machine", machine.os() + ", processors: " + machine.processors());
    pair("Java", machine.java());
    pair("Server", machine.server());
    pair("Load generator", machine.loadgen());
    Sweep.Proof proof = sweep.proof();
    if (proof != null) {
      pair("Digest", proof.digest() == null ? "none reported" : proof.digest());
    }
    html.close("dl");
    html.element("p", "Command:").open("div", "class", "wide");
    html.element("pre", Caption.command(sweep)).close("div");
  }

  private void pair(String name, String value) {
    html.element("dt", name).element("dd", value);
  }

  private void pictures(List<Picture> pictures) {
    if (pictures.isEmpty()) {
      html.element("p", "No charts were drawn.");
    }
    for (Picture picture : pictures) {
      html.open("figure").open("div", "class", "wide");
      html.raw(new String(picture.svgForPage(), StandardCharsets.UTF_8));
      html.close("div").open("figcaption");
      picture.caption().forEach(line -> html.element("p", line));
      html.close("figcaption").close("figure");
    }
  }

  private void counts() {
    if (!sweep.completions().isEmpty()) {
      html.element("h2", "Who completed the quorum");
      html.element("p", "Writes in which each follower's acknowledgement was the w-th.");
      Table<Sweep.Completions> table = new Table<>(sweep.completions());
      table.column("w", quorum -> String.valueOf(quorum.quorum()));
      for (String follower : CompletionPicture.followers(sweep)) {
        table.column(follower, quorum -> completions(quorum, follower));
      }
      html.table(table);
    }
    if (!sweep.links().isEmpty()) {
      html.element("h2", "Round trips of the links");
      html.element(
          "p",
          "From sending a batch to its response, as measured by the leader; ms. Cumulative since its "
              + "leadership began, over all passes: warm-up, light, loaded, open loop and those "
              + "without delay. "
              + Html.FEW_MARK
              + " fewer than 10 round trips lie beyond it: unreliable.");
      html.table(
          new Table<>(sweep.links())
              .column("follower", Sweep.Link::follower)
              .column("round trips", link -> Numbers.grouped((double) link.count()))
              .cells("p50", link -> roundTrip(link, Statistic.P50, link.p50()))
              .cells("p90", link -> roundTrip(link, Statistic.P90, link.p90()))
              .cells("p99", link -> roundTrip(link, Statistic.P99, link.p99()))
              .column("max", link -> Numbers.ms(link.max())));
    }
  }

  private static String completions(Sweep.Completions quorum, String follower) {
    String share = Numbers.percent(CompletionPicture.share(quorum, follower));
    return Numbers.grouped((double) CompletionPicture.count(quorum, follower)) + " (" + share + ")";
  }

  private static Cell roundTrip(Sweep.Link link, Statistic statistic, double us) {
    return Cell.of(Numbers.ms(us)).unreliableIf(statistic.isUnreliableWith(link.count()));
  }
}
