package io.quorate.charts.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Mismatches;
import io.quorate.charts.Numbers;
import io.quorate.charts.Statistic;
import io.quorate.charts.Sweep;
import io.quorate.charts.Sweeps;
import io.quorate.charts.Topology;
import io.quorate.charts.draw.Picture;
import io.quorate.charts.draw.SvgFile;
import io.quorate.charts.file.SweepFile;
import io.quorate.charts.model.Residual;
import io.quorate.charts.plot.Caption;
import io.quorate.charts.plot.Pictures;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ReportTest {
  private static final Pattern SVG = Pattern.compile("<svg .*?</svg>", Pattern.DOTALL);
  private static final Pattern ID = Pattern.compile(" id=\"([^\"]+)\"");

  @TempDir Path directory;

  @Test
  void reportContainsResultsSummaryPageAndEachChartAsSvgAndPng() throws Exception {
    Path out = directory.resolve("new").resolve("out");
    Report.write(Sweeps.complete(), out);
    assertThat(SweepFile.read(out.resolve("sweep.json"))).isEqualTo(Sweeps.complete());
    assertThat(out.resolve("summary.csv")).hasContent(SummaryCsv.of(Sweeps.complete()));
    assertThat(out.resolve("report.html")).exists();
    List<Picture> pictures = Pictures.of(Sweeps.complete());
    for (Picture picture : pictures) {
      assertThat(out.resolve(picture.name() + ".svg")).hasBinaryContent(picture.svg());
      assertThat(out.resolve(picture.name() + ".png")).isNotEmptyFile();
    }
    try (var files = Files.list(out)) {
      assertThat(files).hasSize(5 + 2 * pictures.size());
    }
  }

  @Test
  void pageStartsWithTheSummaryAndCollapsesItsTables() {
    // With the charts' contents, the search for a subsequence takes a minute.
    String page =
        SVG.matcher(page(Sweeps.withIntervals(Topology.uniform(Sweeps.FOLLOWERS, 0.1, 1), 0.01)))
            .replaceAll("<svg>");
    assertThat(page)
        .containsSubsequence(
            "class=\"sentence\">Each further follower costs about ",
            "waits for the w-th fastest follower",
            "<h2>Median, ms</h2>",
            "<svg",
            "<h2>Mean, ms</h2>",
            "<h2>95th percentile, ms</h2>",
            "<h2>99th percentile, ms</h2>",
            "<h2>Throughput</h2>",
            "<h2>Do all replicas agree?</h2>",
            "<details>",
            "<table>",
            "</details>",
            "<h2>Settings</h2>",
            "Digest");
  }

  @Test
  void pageIsSelfContainedAndHasNoScripts() {
    for (Sweep sweep : List.of(Sweeps.complete(), Sweeps.open())) {
      assertThat(page(sweep))
          .startsWith("<!DOCTYPE html>")
          .contains("name=\"viewport\"", "prefers-color-scheme: dark", "overflow-x: auto")
          .doesNotContain("<script", "<link", "<img", "src=", "href=", "@import", "url(http");
    }
  }

  @Test
  void embeddedChartsAreWellFormedAndShareNoIds() throws Exception {
    String page = page(Sweeps.complete());
    Matcher svg = SVG.matcher(page);
    int charts = 0;
    while (svg.find()) {
      SvgFile chart = SvgFile.parse(svg.group().getBytes(StandardCharsets.UTF_8));
      charts += chart.root().getAttribute("class").equals("chart") ? 1 : 0;
    }
    assertThat(charts).isEqualTo(Pictures.of(Sweeps.complete()).size());
    List<String> ids = ID.matcher(page).results().map(found -> found.group(1)).toList();
    assertThat(ids).isNotEmpty().doesNotHaveDuplicates();
  }

  @Test
  void pageShowsSettingsFiguresResidualsCompletionsLinksProofAndCommand() {
    String page = page(Sweeps.complete());
    Residual residual = Residual.of(Sweeps.complete()).get(1);
    assertThat(page)
        .contains(
            "Closed loop, loaded passes on 20 connections",
            "Writes, light load: closed loop, 1 connection</h3>",
            "Writes, light load: closed loop, 1 connection, without delay (the baseline)</h3>",
            "Writes, loaded: closed loop, 20 connections</h3>",
            "until throughput was steady, at most 20,000 writes",
            "Linux 6.1.0 amd64",
            "<dd>-7</dd>",
            "<dd>17.0.15</dd>",
            "<td>" + Numbers.signedMs(residual.raw()) + "</td>",
            "follower-3",
            "150,000",
            "Converged: 100 keys read from each of 6 nodes",
            "9f86d081884c7d65",
            "java -jar loadgen.jar sweep --out &#39;my results&#39;");
    assertThat(page).doesNotContain("PARTIAL", "NOT REACHED", "Not converged");
  }

  @Test
  void partialSweepIsMarkedInThePageTitleAndAtTheTop() {
    String page = page(Sweeps.partial());
    assertThat(page)
        .contains(
            "<title>PARTIAL: ",
            "PARTIAL: the sweep was stopped before its end.",
            "Cut short: light w=2 write.",
            "Nothing confirmed: loaded w=2 write.",
            "10,000 at loaded w=2 write",
            "ended before the proof");
    assertThat(page.indexOf("PARTIAL: the sweep")).isLessThan(page.indexOf("<table>"));
  }

  @Test
  void pageWarnsOfAMissedRateAtTheTopAndInItsRow() {
    String page = page(Sweeps.open());
    assertThat(page).contains("<td class=\"bad\">NOT REACHED</td>");
    assertThat(page.indexOf("RATE NOT REACHED: open w=5 write")).isPositive();
    assertThat(page.indexOf("RATE NOT REACHED")).isLessThan(page.indexOf("<table>"));
  }

  @Test
  void pageMarksOnlyPercentilesOfFewSamples() {
    String page = page(Sweeps.complete());
    assertThat(page)
        .contains("<td>" + light(3, 99.9) + "*<small>")
        .contains("<td>" + light(3, 99) + "<small>")
        .contains("<td>" + light(3, 99.999) + "<small>");
  }

  @Test
  void pageShowsTheSpreadOfTheRoundsBelowEachFigure() {
    double p50 = Sweeps.micros(Sweep.Load.LIGHT, Sweep.Delay.INJECTED, 2, 50);
    assertThat(page(Sweeps.complete()))
        .contains("<small>" + Numbers.ms(p50 * 0.95) + "–" + Numbers.ms(p50 * 1.08) + "</small>");
    assertThat(page(Sweeps.withoutSpread(Sweeps.complete()))).doesNotContain("<small>");
  }

  @Test
  void pageMarksRoundsOfFewSamplesEvenIfTheirTotalHasEnough() {
    double p999 = Sweeps.micros(Sweep.Load.OPEN, Sweep.Delay.INJECTED, 2, 99.9);
    double p99 = Sweeps.micros(Sweep.Load.OPEN, Sweep.Delay.INJECTED, 2, 99);
    assertThat(page(Sweeps.open()))
        .as("20 of all, 6.7 of each round")
        .contains("<td>" + Numbers.ms(p999) + "<small>")
        .contains(Numbers.ms(p999 * 0.95) + "–" + Numbers.ms(p999 * 1.08) + "*</small>")
        .as("200 of all, 66.7 of each round")
        .contains(Numbers.ms(p99 * 0.95) + "–" + Numbers.ms(p99 * 1.08) + "</small>");
  }

  @Test
  void pageCallsLinkFiguresCumulativeAndMarksPercentilesOfFewSamples() {
    List<Sweep.Link> links =
        List.of(
            new Sweep.Link("few", 999, 50_000, 90_000, 99_000, 100_000),
            new Sweep.Link("enough", 1000, 51_000, 91_000, 98_000, 100_000));
    assertThat(page(Sweeps.with(Sweeps.complete(), Map.of("links", links))))
        .contains("Cumulative since its leadership began, over all passes")
        .contains("<td>50.000</td>", "<td>90.000</td>", "<td>99.000*</td>")
        .contains("<td>51.000</td>", "<td>91.000</td>", "<td>98.000</td>");
    for (Statistic statistic : List.of(Statistic.P50, Statistic.P90, Statistic.P99)) {
      long enough = Math.round(10 / (1 - statistic.quantile()));
      assertThat(statistic.isUnreliableWith(enough)).as(statistic.label()).isFalse();
      assertThat(statistic.isUnreliableWith(enough - 1)).as(statistic.label()).isTrue();
    }
  }

  @Test
  void commandOfTheSweepCanBePastedIntoAShell() {
    List<String> command = List.of("docker compose run --rm loadgen", "--out", "Übung 3");
    Sweep typed = Sweeps.with(Sweeps.complete(), Map.of("command", command));
    assertThat(Caption.command(typed)).isEqualTo("docker compose run --rm loadgen --out 'Übung 3'");
  }

  @Test
  void textOfTheSweepIsEscaped() throws Exception {
    Sweep sweep = Sweeps.complete();
    String bad = "<script>alert('x' & \"y\")</script>";
    Sweep hostile =
        new Sweep(
            sweep.startedAt(),
            true,
            List.of(bad),
            sweep.settings(),
            new Sweep.Machine(bad, bad, 2, bad, bad),
            sweep.results(),
            List.of(),
            List.of(),
            List.of(new Sweep.Completions(1, List.of(new Sweep.Completion(bad, 3)))),
            List.of(new Sweep.Link(bad, 1, 1, 1, 1, 1)),
            List.of(),
            null,
            List.of(new Mismatches(1, 1, List.of(new Mismatches.Follower(bad, 1, 1)))),
            null,
            new Sweep.Proof(false, 6, 1, bad, List.of(bad)));
    assertThat(page(hostile)).doesNotContain("<script").contains("&lt;script&gt;");
    for (Picture picture : Pictures.of(hostile)) {
      assertThat(SvgFile.parse(picture.svg()).elements("script")).isEmpty();
    }
  }

  @Test
  void pageWarnsOfAFailedProofAndListsItsProblems() {
    Sweep sweep =
        Sweeps.sweep(
            Sweeps.settings(Sweep.Mode.CLOSED),
            Sweeps.complete().results(),
            true,
            new Sweep.Proof(false, 6, 99, null, List.of("key k7 differs on follower-2")));
    assertThat(page(sweep))
        .contains("NOT CONVERGED", "Not converged: ", "<li>key k7 differs on follower-2</li>");
  }

  @Test
  void sweepWithoutResultsStillGetsAReport() throws Exception {
    Report.write(Sweeps.empty(), directory);
    assertThat(directory.resolve("report.html")).content().contains("PARTIAL", "no results");
    assertThat(directory.resolve("summary.csv")).content().hasLineCount(1);
    assertThat(SweepFile.read(directory.resolve("sweep.json"))).isEqualTo(Sweeps.empty());
  }

  private static String light(int quorum, double percentile) {
    return Numbers.ms(Sweeps.micros(Sweep.Load.LIGHT, Sweep.Delay.INJECTED, quorum, percentile));
  }

  private static String page(Sweep sweep) {
    return ReportPage.of(sweep, Pictures.of(sweep));
  }

  @Test
  void pageShowsIntervalsTheMeanTheLinksAndWhatVersionsPrevent(@TempDir Path out)
      throws IOException {
    Report.write(Sweeps.withIntervals(Sweeps.twoContinents(), 0.11), out);

    assertThat(Files.readString(out.resolve(Report.PAGE)))
        .contains(
            "class=\"interval\"",
            "This run cannot tell w=4 from w=5.",
            "Bars: 95 % confidence intervals.",
            "76 to 84 ms on 3 links (two-continents, illustrative)",
            "data on disk, fsync always",
            "36,000 (72.0 %)",
            "with a wrong value in 7 keys");
    assertThat(Files.readString(out.resolve(Report.COST)))
        .contains("Median write latency, ms", "Mean write latency, ms");
    assertThat(ImageIO.read(out.resolve(Report.COST_PNG).toFile()).getWidth()).isEqualTo(1520);
  }

  @Test
  void labelsStayAtTheirPointsHoweverLongTheBarsAre() {
    Sweep sweep = Sweeps.withIntervals(Topology.uniform(Sweeps.FOLLOWERS, 0.1, 1), 0.9);
    Pattern markAndLabel =
        Pattern.compile("cy=\"([\\d.]+)\" r=\"4\">.*?</circle><text [^>]* y=\"([\\d.]+)\"");

    assertThat(markAndLabel.matcher(ReportPage.of(sweep, List.of())).results())
        .as("p95, p99 and throughput")
        .hasSize(3 * Sweeps.FOLLOWERS)
        .allMatch(
            found ->
                Math.abs(Double.parseDouble(found.group(1)) - Double.parseDouble(found.group(2)))
                    < 14);
  }

  @Test
  void sentenceReplacesTheMismatchesOnlyIfEveryCountIsZero() {
    assertThat(pageWith(new Mismatches.Follower("follower-2", 0, 0)))
        .contains(
            "No mismatches: at every w, 2 followers had the leader&#39;s value in all 10 keys")
        .doesNotContain("0 → 0");
    for (Mismatches.Follower other :
        List.of(
            new Mismatches.Follower("late", 1, 0),
            new Mismatches.Follower("wrong", 0, 1),
            new Mismatches.Follower("down", 0, null))) {
      assertThat(pageWith(other)).contains("0 → 0").doesNotContain("No mismatches");
    }
  }

  private static String pageWith(Mismatches.Follower other) {
    Mismatches counts =
        new Mismatches(1, 10, List.of(new Mismatches.Follower("follower-1", 0, 0), other));
    return ReportPage.of(
        Sweeps.with(Sweeps.complete(), Map.of("mismatches", List.of(counts))), List.of());
  }

  @Test
  void pageMarksMismatchesThatRemainAndFollowersThatWereNotRead() {
    List<Mismatches.Follower> followers =
        List.of(
            new Mismatches.Follower("late", 4, 0),
            new Mismatches.Follower("wrong", 3, 2),
            new Mismatches.Follower("down", null, null));
    Sweep sweep =
        Sweeps.with(
            Sweeps.complete(), Map.of("mismatches", List.of(new Mismatches(1, 10, followers))));
    assertThat(ReportPage.of(sweep, List.of()))
        .containsSubsequence(
            ">late<",
            "<td>4 → 0<",
            ">wrong<",
            "\"bad\">3 → 2<",
            ">down<",
            "? → ?",
            "could not be read");
  }
}
