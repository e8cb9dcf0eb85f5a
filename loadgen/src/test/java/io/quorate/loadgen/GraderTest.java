package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.charts.Audit;
import io.quorate.charts.json.Json;
import io.quorate.charts.report.FailureReport;
import io.quorate.charts.report.VerdictTable;
import io.quorate.command.SavedFile;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.grader.compose.ComposeProgram;
import io.quorate.loadgen.grader.grade.Submission;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GraderTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "printf '<script>%070000d' 0; exit 1",
        "echo 'services: {leader: {}, follower1: {volumes: 1}}'"
      })
  void storeGetsARowWhateverComposePrints(String script, @TempDir Path directory) throws Exception {
    Path folder = directory.toRealPath().resolve("Ann Lee");
    SavedFile.write(folder.resolve("compose.yml"), "services:\r\n  leader: {}\r\n");
    var store = new Submission("<script>", folder, folder.resolveSibling("results"));
    var compose = new ComposeProgram(List.of("sh", "-c", script), Map.of());
    var context = new CommandContext(System.out, false, new StopSignal(), List.of());
    new Grader(
            compose,
            false,
            Duration.ofMinutes(1),
            Advisory.parse(List.of()),
            null,
            context,
            "quorate")
        .grade(store);
    assertThat(ResultFolders.row("ann", store.results()).outcome()).isEqualTo("none");
    assertThat(Files.readString(store.results().resolve("report.html"))).doesNotContain("<script>");
  }

  @Test
  @Tag("soak")
  void reportsCommandNamesOnlyTheStudentsFolder(@TempDir Path top) throws Exception {
    var store = new Submission("ann", top.resolve("ann"), top.resolve("results"));
    var context = new CommandContext(System.out, false, new StopSignal(), List.of());
    var compose = new ComposeProgram(List.of("false"), Map.of());
    try (var lab = new LabStore(LabStore.Switch.CORRECT, 1)) {
      SavedFile.write(store.folder().resolve("quorate.target"), lab.targetFile());
      new Grader(
              compose,
              true,
              Duration.ofMinutes(5),
              Advisory.parse(List.of()),
              null,
              context,
              "quorate")
          .grade(store);
    }
    assertThat(Files.readString(store.results().resolve("report.html")))
        .contains("quorate grade --trust ann<")
        .doesNotContain(top.toString());
  }

  @Test
  @Tag("slow")
  void limitKeepsTheFailuresSoFarAndPassesNothingUnfinished(@TempDir Path top) throws Exception {
    var store = new Submission("ann", top.resolve("ann"), top.resolve("results"));
    try (var lab = new LabStore(LabStore.Switch.LOSES_OVERWRITES, 1)) {
      gradeUntilRestartHangs(store, lab, "[ {w} = 5 ] || sleep 600", Duration.ofSeconds(20));
    }
    VerdictTable.Row row = ResultFolders.row("ann", store.results());
    assertThat(row.summary()).startsWith("fail: ").contains("overwrites_lost");
    assertThat(row.note()).contains("raise --limit");
    assertThat(row.verdicts())
        .extractingByKeys(Audit.Question.AGREEMENT, Audit.Question.FOLLOWER_WRITES)
        .allMatch(verdict -> verdict.finding().equals("incomplete"));
    assertThat(store.isDone(store.fingerprint())).isFalse();
  }

  @Test
  void limitBeforeAnyEvidenceLeavesItsReason(@TempDir Path top) throws Exception {
    var store = new Submission("ann", top.resolve("ann"), top.resolve("results"));
    try (var lab = new LabStore(LabStore.Switch.CORRECT, 1)) {
      gradeUntilRestartHangs(store, lab, "sleep 60{w}", Duration.ofMillis(1));
    }
    assertThat(ResultFolders.row("ann", store.results()).summary())
        .startsWith("none: not done within");
  }

  private static void gradeUntilRestartHangs(
      Submission store, LabStore lab, String script, Duration limit) throws Exception {
    SavedFile.write(
        store.folder().resolve("quorate.target"),
        lab.targetFile().replace("quorum.request", "#").replace("2s", "100ms")
            + "quorum.command = "
            + Json.compact(List.of("sh", "-c", script)));
    var context = new CommandContext(System.out, false, new StopSignal(), List.of());
    var compose = new ComposeProgram(List.of("false"), Map.of());
    new Grader(compose, true, limit, Advisory.parse(List.of()), null, context, "quorate")
        .grade(store);
  }

  @Test
  void folderKeepsItsNameAndTakesNoOtherFoldersResults(@TempDir Path top) throws Exception {
    Path results = top.resolve("grades");
    List<Path> folders = new ArrayList<>();
    for (String student : List.of("ann", "bob", "cy", "di")) {
      folders.add(Files.createDirectories(top.resolve(student).resolve("kvstore")));
    }
    List<Submission> pair = Roster.submissions(folders.subList(0, 2), results);
    for (Submission store : pair) {
      store.clearResults();
    }
    assertThat(Roster.submissions(folders.subList(1, 2), results)).containsExactly(pair.get(1));

    Submission alone = Roster.submissions(folders.subList(2, 3), results).get(0);
    alone.clearResults();
    Submission namesake = Roster.submissions(folders.subList(3, 4), results).get(0);
    assertThat(namesake.results()).isNotEqualTo(alone.results());
  }

  @Test
  void finishedStoresOfEarlierRunsKeepTheirRows(@TempDir Path results) throws Exception {
    Path folder = results.resolve("lab4");
    for (String name : List.of("bob", "ann.lee")) {
      var store = new Submission(name, folder, results.resolve(name.replace('.', '_')));
      store.clearResults();
      FailureReport.write(store.results(), name, "does not build", FailureReport.Context.NONE);
    }
    new Submission("killed", folder, results.resolve("killed")).clearResults();
    FailureReport.write(
        results.resolve("foreign"), "foreign", "not graded here", FailureReport.Context.NONE);
    SavedFile.write(results.resolve(VerdictTable.CSV), "");
    assertThat(ResultFolders.graded(results).values())
        .map(row -> row.name() + " " + row.summary())
        .containsExactly("ann.lee none: does not build", "bob none: does not build");
  }

  @Test
  void advisoryTakesQuestionsAndFindings() throws Exception {
    assertThat(Advisory.parse(List.of("outage", " writes_missing")))
        .isEqualTo(new Advisory(List.of(Audit.Question.OUTAGE), List.of("writes_missing")));
    assertThatThrownBy(() -> Advisory.parse(List.of("race")))
        .hasMessageContainingAll("'race'", "agreement", "older_overwrites_newer");
  }

  @Test
  void correctedFolderReplacesItsRow(@TempDir Path top) throws Exception {
    Path results = top.resolve("grades");
    for (String lab : List.of("ann/web", "ann/kv", "bob/web", "bob/kv")) {
      SavedFile.write(top.resolve(lab).resolve("compose.yml"), "");
    }
    for (Submission store :
        Roster.submissions(List.of(top.resolve("ann"), top.resolve("bob")), results)) {
      store.clearResults();
      FailureReport.write(
          store.results(), store.name(), "several folders", FailureReport.Context.NONE);
    }
    assertThat(Roster.submissions(List.of(top.resolve("ann/kv")), results))
        .containsExactly(new Submission("ann", top.resolve("ann/kv"), results.resolve("ann")));

    List<Submission> both =
        Roster.submissions(List.of(top.resolve("bob/web"), top.resolve("bob/kv")), results);
    Roster.dropSuperseded(both, results);
    assertThat(both).map(Submission::name).containsExactly("web", "kv");
    assertThat(Submission.in(results)).map(Submission::name).containsExactly("ann");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"services: {leader: {env_file: ../x}}", "services: [", "services: {a: {}}"})
  void failureReportHasNoPathOfTheTeacher(String yaml, @TempDir Path directory) throws Exception {
    Path top = directory.toRealPath();
    var store = new Submission("ann", top.resolve("lab4"), top.resolve("results"));
    SavedFile.write(store.folder().resolve("compose.yml"), yaml);
    var compose = new ComposeProgram(List.of("sh", "-c", "echo \"$*\"; exit 1"), Map.of());
    var context = new CommandContext(System.out, false, new StopSignal(), List.of());
    new Grader(
            compose,
            false,
            Duration.ofMinutes(1),
            Advisory.parse(List.of()),
            null,
            context,
            "quorate")
        .grade(store);
    assertThat(Files.readString(store.results().resolve("report.html")))
        .contains("lab4/")
        .doesNotContain(top.toString());
  }

  @Test
  void onlyTheSameStudentsFolderReplacesAFailedRow(@TempDir Path top) throws Exception {
    Path results = top.resolve("grades");
    var failed = new Submission("ann", top.resolve("ann/web"), results.resolve("ann"));
    failed.clearResults();
    List<Path> corrected = List.of(top.resolve("ann/kv"));
    assertThat(Roster.submissions(corrected, results)).map(Submission::name).containsExactly("kv");
    FailureReport.write(failed.results(), "ann", "no leader", FailureReport.Context.NONE);
    assertThat(Roster.submissions(corrected, results))
        .containsExactly(new Submission("ann", corrected.get(0), failed.results()));
    assertThat(Roster.submissions(List.of(top.resolve("bob/kv")), results))
        .map(Submission::name)
        .containsExactly("kv");
  }
}
