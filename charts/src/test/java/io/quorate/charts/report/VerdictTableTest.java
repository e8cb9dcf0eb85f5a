package io.quorate.charts.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.charts.Audit;
import io.quorate.charts.Audit.Question;
import io.quorate.charts.Timeline;
import io.quorate.charts.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VerdictTableTest {
  private static final Audit.Verdict YES =
      new Audit.Verdict(Audit.Outcome.PASS, "fine", "", List.of());
  private static final Audit.Verdict NO =
      new Audit.Verdict(Audit.Outcome.FAIL, "@bad", "\"><script>", List.of());

  private static Audit failing(Question question) {
    return Audit.of(
        "store",
        Map.of(Question.LATENCY, YES, Question.QUORUM, YES, Question.AGREEMENT, YES, question, NO),
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  @Test
  void studentsTextStaysTextAndAdviceDoesNotCount(@TempDir Path directory) throws IOException {
    Path results = Files.createDirectory(directory.resolve("javascript:a #1"));
    Files.writeString(results.resolve(Report.PAGE), "");
    VerdictTable table =
        new VerdictTable(
            List.of(
                new VerdictTable.Row("=SUM(1,\"2\");+3", results, failing(Question.OUTAGE), ""),
                new VerdictTable.Row("<b>\nbob", directory, failing(Question.CATCH_UP), ""),
                new VerdictTable.Row("eve", directory, null, "-no results")));
    table.write(directory);
    assertThat(Files.readAllLines(directory.resolve(VerdictTable.CSV)))
        .satisfiesExactly(
            header -> assertThat(header).startsWith("store,outcome,latency,latency_finding,"),
            row ->
                assertThat(row)
                    .startsWith("\"'=SUM(1,\"\"2\"\");'+3\",fail,pass,fine,")
                    .contains(",fail,\"'@bad\","),
            row -> assertThat(row).startsWith("\"<b>?bob\",pass,"),
            row -> assertThat(row).isEqualTo("eve,none" + ",".repeat(19) + "\"'-no results\",,"));
    assertThat(Files.readString(directory.resolve(VerdictTable.PAGE)))
        .contains("&lt;b&gt;", "href=\"javascript%3Aa%20%231/report.html\"", "class=\"advice\"")
        .containsOnlyOnce("<tr class=\"action\">")
        .doesNotContain("<b>", "<script>");
    assertThat(table.lines().get(0)).endsWith("fail: @bad");
  }

  @Test
  void reportBeginsWithTheOutcomeAndTheFailures() {
    Audit audit = failing(Question.DELETES);
    String outcome = "Fail: the store failed 1 of 4 checks.";
    assertThat(audit.lines(false)).startsWith(outcome, Question.DELETES.text());
    Html html = new Html();
    VerdictSection.headline(html, audit);
    VerdictSection.write(html, audit, 0);
    assertThat(html.toString())
        .containsSubsequence(outcome, Question.DELETES.text(), Question.LATENCY.text());
  }

  @Test
  void adviceComesAfterTheVerdictsThatCount() {
    assertThat(failing(Question.CATCH_UP).lines(false))
        .startsWith("Pass: the store passed 3 of 3 checks.", Question.LATENCY.text());
  }

  @Test
  void csvNamesAdvisoryQuestionsOnlyIfThereAreAny(@TempDir Path directory) throws IOException {
    var ann = new VerdictTable.Row("ann", directory, failing(Question.OUTAGE), "");
    new VerdictTable(List.of(ann)).write(directory);
    List<String> plain = Files.readAllLines(directory.resolve(VerdictTable.CSV));
    assertThat(plain.get(0)).endsWith(",catch_up_finding,note,deletes,deletes_finding");

    List<Question> advisory = List.of(Question.AGREEMENT, Question.OUTAGE);
    Audit excused =
        new Audit(
            "bob", YES, YES, NO, null, null, null, null, NO, null, null, List.of(), List.of(),
            advisory, List.of(), List.of(), List.of());
    var bob = new VerdictTable.Row("bob", directory, excused, "");
    new VerdictTable(List.of(ann, bob)).write(directory);
    List<String> marked = Files.readAllLines(directory.resolve(VerdictTable.CSV));
    assertThat(marked).startsWith(plain.get(0) + ",advisory", plain.get(1) + ",");
    assertThat(marked.get(2)).startsWith("bob,pass,").endsWith(",\"agreement outage\"");
  }

  @Test
  void writeInAnOlderTimelineCountsAsConfirmed() throws IOException {
    String json = "{\"value\": \"kiwi\", \"sent_ms\": 0, \"confirmed_ms\": 1}";
    assertThat(Json.MAPPER.readValue(json, Timeline.Write.class))
        .isEqualTo(new Timeline.Write("kiwi", 0, 1, false));
  }

  @Test
  void openVerdictIsNotListedAsAFailure() {
    Audit audit =
        Audit.of(
            "ann",
            Map.of(
                Question.LATENCY,
                Audit.Verdict.open("unexplained", ""),
                Question.QUORUM,
                NO,
                Question.AGREEMENT,
                YES),
            List.of(),
            List.of(),
            List.of(),
            List.of());
    assertThat(new VerdictTable.Row("ann", Path.of("ann"), audit, "").summary())
        .isEqualTo("fail: @bad");
  }

  @Test
  void excusedFindingHidesNoOtherCause(@TempDir Path directory) throws IOException {
    var race = new Audit.Verdict(Audit.Outcome.FAIL, "race", "", List.of());
    List<VerdictTable.Row> rows = new ArrayList<>();
    for (Audit.Verdict agreement :
        List.of(race, race.withCauses(List.of("race", "writes_missing")))) {
      ObjectNode json = Json.MAPPER.valueToTree(failing(Question.CATCH_UP));
      json.set("agreement", Json.MAPPER.valueToTree(agreement));
      json.putArray("advisory_findings").add("race");
      rows.add(
          new VerdictTable.Row("ann", directory, Json.MAPPER.treeToValue(json, Audit.class), ""));
    }
    assertThat(rows)
        .map(VerdictTable.Row::summary)
        .containsExactly("pass (advice: race)", "fail: writes_missing (advice: race)");
    new VerdictTable(rows).write(directory);
    assertThat(Files.readString(directory.resolve(VerdictTable.CSV)))
        .contains(",fail,race,")
        .containsOnlyOnce("agreement also has writes_missing");
    assertThat(Files.readString(directory.resolve(VerdictTable.PAGE)))
        .contains(">race<", "race (advice), writes missing");
  }
}
