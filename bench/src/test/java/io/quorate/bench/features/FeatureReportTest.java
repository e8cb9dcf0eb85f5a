package io.quorate.bench.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FeatureReportTest {

  private static FeatureRow row(Interface via, double smallMillis, double largeMillis) {
    FeatureRow row = new FeatureRow(Feature.LIST, via, Variant.TEXT);
    row.add(Feature.LIST.scale.small, smallMillis);
    row.add(Feature.LIST.scale.large, largeMillis);
    return row;
  }

  private static FeatureReport report(FeatureRow... rows) {
    return new FeatureReport(List.of(rows), List.of());
  }

  @Test
  void costThatGrowsFasterThanItsInputIsFlagged() {
    assertThat(report(row(Interface.HTTP, 5, 50), row(Interface.PYTHON, 5, 500)).markdown())
        .contains("| http | text | 5.00 | 50.0 | 10.0 | - | ok |")
        .contains("| python | text | 5.00 | 500 | 100 | 10.0 | superlinear |")
        .endsWith("Rows: 2; superlinear: 1; failed: 0\n");
  }

  @Test
  void oneSlowRunOrAVeryShortOneIsNotFlagged() {
    FeatureRow disturbed = row(Interface.JAVA, 5, 500);
    disturbed.add(Feature.LIST.scale.large, 50);
    assertThat(disturbed.growsFasterThanInput()).isFalse();
    assertThat(row(Interface.JAVA, 0.1, 5).growsFasterThanInput()).isFalse();
  }

  @Test
  void failedRowShowsNoTimes() {
    FeatureRow failed = row(Interface.CLI, 777, 777);
    failed.fail("planted");
    FeatureReport report = report(row(Interface.HTTP, 5, 50), failed);
    assertThat(report.anyFailed()).isTrue();
    assertThat(List.of(report.markdown(), report.json()))
        .allSatisfy(text -> assertThat(text).contains("failed: planted").doesNotContain("777"));
  }

  @Test
  void selectionKeepsEverythingOfAKindThatItDoesNotName() throws CommandException {
    Selection selection = Selection.parse("python,batch-get,list");
    assertThat(selection.of(Feature.class)).containsExactly(Feature.BATCH_GET, Feature.LIST);
    assertThat(selection.of(Interface.class)).containsExactly(Interface.PYTHON);
    assertThat(selection.of(Variant.class)).containsExactly(Variant.values());
  }
}
