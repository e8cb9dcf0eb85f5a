package io.quorate.bench.comparison;

import static io.quorate.bench.comparison.FixedJudge.row;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ComparisonReportTest {
  private static final RowSet.Legend LEGEND = new RowSet.Legend("test", "new", "old", "A note.");
  private static final Readings SLOW = new Readings(List.of(590.0, 600.0, 610.0), List.of());
  private static final Readings FAILING = new Readings(List.of(400.0), List.of("late", "late"));

  private final ComparisonReport report =
      new ComparisonReport(
          LEGEND,
          List.of(
              row("burst", RowVerdict.SLOWER, SLOW, Readings.of(300)),
              row("put", RowVerdict.FAILS, FAILING, Readings.NONE)),
          List.of("no python3"),
          List.of("narrow: an election"));

  @Test
  void tableShowsBothSidesAndWhatIsMissing() {
    assertThat(report.markdown().lines())
        .containsSubsequence(
            "| name | kind | new | old | ratio | verdict |",
            "| burst | test | 600 (590 to 610) | 300 | 2.000 | slower |",
            "| put | test | 2 of 3 failed: late | - | - | fails |",
            "A note.",
            "Skipped: no python3",
            "Incomplete: narrow: an election",
            "Rows: 2; fails: 1; slower: 1");
  }

  @Test
  void jsonHasEveryReadingButNoFigureOfASideThatFailed() throws Exception {
    JsonNode json = new ObjectMapper().readTree(report.json());

    assertThat(json.at("/rows/0/subject/name").asText()).isEqualTo("burst");
    assertThat(json.at("/rows/0/first/values")).hasSize(3);
    assertThat(json.at("/rows/0/ratio/value").asDouble()).isEqualTo(2);
    assertThat(json.at("/rows/1/first/failures")).hasSize(2);
    assertThat(json.at("/rows/1/first").hasNonNull("figure")).isFalse();
    assertThat(json.at("/rows/1/verdict").asText()).isEqualTo("fails");
    assertThat(json.path("problems")).hasSize(1);
  }

  @Test
  void onlyAProblemOrAnUnmeasuredRowMakesTheReportIncomplete() {
    assertThat(report.isComplete()).isFalse();
    assertThat(reportOf(RowVerdict.FAILED).isComplete()).isFalse();
    assertThat(reportOf(RowVerdict.FAILS).isComplete()).isTrue();
  }

  private static ComparisonReport reportOf(RowVerdict verdict) {
    return new ComparisonReport(
        LEGEND, List.of(row("put", verdict, FAILING, SLOW)), List.of("no python3"), List.of());
  }
}
