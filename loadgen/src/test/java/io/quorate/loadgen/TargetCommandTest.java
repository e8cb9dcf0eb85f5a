package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Audit;
import io.quorate.charts.compare.Comparison;
import io.quorate.charts.file.SweepFile;
import io.quorate.charts.report.Report;
import io.quorate.charts.report.VerdictTable;
import io.quorate.command.ExitStatus;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.sweep.report.SweepDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TargetCommandTest {
  private final LabStore store = new LabStore(LabStore.Switch.CORRECT, 1);
  private final Path directory;

  TargetCommandTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
  }

  @AfterEach
  void stop() throws IOException {
    store.close();
  }

  private String refusal(String file, String... flags) throws IOException {
    TargetSweep sweep = TargetSweep.run(directory, file, flags);
    assertThat(sweep.status()).as(sweep.printed()).isEqualTo(ExitStatus.BAD_USAGE);
    return sweep.printed();
  }

  private String withQuorum(String line) {
    return store.targetFile().replaceFirst("quorum.request.*", Matcher.quoteReplacement(line));
  }

  @Test
  void failedTrialShowsTheRequestTheResponseAndTheLine() throws IOException {
    assertThat(refusal(store.targetFile().replace("/set", "/put")))
        .contains(
            "request:  POST " + store.url(0) + "/put {\"key\": \"q",
            "response: status 404: nothing here",
            "store.target:4: write = POST /put");
    assertThat(refusal(store.targetFile().replace("/dump", "/all")))
        .contains("the trial read", "store.target:5");
    assertThat(refusal(store.targetFile().replace("/quorum", "/w")))
        .contains("/w {\"w\": 5}", "store.target:7");
    assertThat(refusal(store.targetFile() + "read.value = {key}"))
        .contains("has the value at data.{key}.value", "store.target:9");
    assertThat(refusal(store.targetFile() + "write.success = done"))
        .contains("{\"success\":true}", "store.target:9");
  }

  @Test
  void errorOfTheStoreIsNotBlamedOnTheFile() throws IOException {
    try (LabStore faulty = new LabStore(LabStore.Switch.THROWS_AFTER_WRITE, 1)) {
      assertThat(refusal(faulty.targetFile()))
          .contains("the target file is right", "store's log", "status 500")
          .doesNotContain("store.target");
    }
  }

  @Test
  void followerCommandsComeInPairs() throws IOException {
    assertThat(refusal(store.targetFile() + "follower.stop = true"))
        .contains("follower.start is missing")
        .hasLineCount(1);
  }

  @Tag("slow")
  @Test
  void stoppedFollowerIsStartedAgainAfterCtrlC() throws Exception {
    StopSignal stop = new StopSignal();
    String file = store.targetFile(directory);
    CompletableFuture<Void> user =
        CompletableFuture.runAsync(
            () -> {
              while (!stop.await(Duration.ofMillis(1))) {
                if (store.isStopped()) {
                  stop.request();
                }
              }
            });
    TargetSweep sweep;
    try {
      sweep = TargetSweep.run(directory, file, stop, "--verdicts-only", "-w=4");
    } finally {
      stop.request();
      user.join();
    }
    assertThat(sweep.printed())
        .containsSubsequence("running: touch", "running: rm", StopSignal.STOPPED);
    assertThat(store.isStopped()).isFalse();
    assertThat(sweep.audit().agreement().finding()).isEqualTo("converged");
    assertThat(sweep.audit().byQuestion())
        .extractingByKeys(Audit.Question.OUTAGE, Audit.Question.FOLLOWER_WRITES)
        .allMatch(verdict -> verdict.finding().equals("incomplete"));
    assertThat(sweep.status()).isEqualTo(ExitStatus.UNKNOWN_OUTCOME);
  }

  @Tag("soak")
  @Test
  void refusalInUnknownWordsIsNotTakenForAConfirmation() throws Exception {
    store.refusal = Map.of("status", "degraded");
    TargetSweep sweep =
        TargetSweep.run(directory, store.targetFile(directory), "--verdicts-only", "-w=5");
    assertThat(sweep.printed()).contains("neither the usual confirmation");
    assertThat(sweep.status()).isEqualTo(ExitStatus.UNKNOWN_OUTCOME);
  }

  @Tag("soak")
  @Test
  void oneDroppedWriteIsToleratedWhileAFollowerIsStopped() throws Exception {
    store.dropsOneWrite = true;
    assertThat(
            TargetSweep.run(directory, store.targetFile(directory), "--verdicts-only", "-w=5")
                .printed())
        .contains("Writes with w=4 succeed.");
    assertThat(store.dropsOneWrite).isFalse();
  }

  @Tag("slow")
  @Test
  void followerThatReturnsByItselfAccusesNobody() throws Exception {
    store.writesUntilReturn.set(10);
    TargetSweep sweep =
        TargetSweep.run(directory, store.targetFile(directory), "--verdicts-only", "-w=5");
    assertThat(sweep.printed()).containsPattern("follower\\d responds again");
    assertThat(sweep.status()).isEqualTo(ExitStatus.UNKNOWN_OUTCOME);
  }

  @Tag("slow")
  @Test
  void quorumThatIsLoweredAfterTheFirstRefusalFails() throws Exception {
    try (LabStore faulty = new LabStore(LabStore.Switch.LOWERS_QUORUM, 1)) {
      String file = faulty.targetFile(directory);
      assertThat(TargetSweep.run(directory, file, "--verdicts-only", "-w=5").printed())
          .contains("It confirmed a write with w=5");
    }
  }

  @Tag("slow")
  @Test
  void followersAreNotPassedOnceTheLeaderIsGone() throws Exception {
    try (LabStore faulty = new LabStore(LabStore.Switch.FOLLOWERS_ACCEPT_WRITES, 1)) {
      faulty.exitsWithoutQuorum = true;
      assertThat(
              TargetSweep.run(directory, faulty.targetFile(directory), "--verdicts-only", "-w=5")
                  .printed())
          .contains("Fail: ", "no response from leader", "The leader cannot be read any more")
          .doesNotContain("No follower stored");
    }
  }

  @Tag("slow")
  @Test
  void commandThatStopsNoFollowerAccusesNobody() throws Exception {
    TargetSweep sweep =
        TargetSweep.run(
            directory,
            store.targetFile() + "follower.stop = true\nfollower.start = echo started",
            "--verdicts-only",
            "-w=5");
    assertThat(sweep.printed()).contains("every follower still responds", "running: echo started");
    assertThat(sweep.status()).isEqualTo(ExitStatus.UNKNOWN_OUTCOME);
    assertThat(sweep.sweep().results()).isEmpty();
    assertThat(sweep.sweep().complete()).isTrue();
  }

  @Tag("soak")
  @Test
  void storeThatWaitsForAllIsFailedIfItRefusesAnImpossibleQuorum() throws Exception {
    try (LabStore faulty = new LabStore(LabStore.Switch.WAITS_FOR_ALL, 100)) {
      String file = faulty.targetFile(directory).replaceAll("follower.st.*", "");
      TargetSweep sweep = TargetSweep.run(directory, file, "--verdicts-only", "-w=1");
      assertThat(sweep.findings()).as(sweep.printed()).doesNotContain("quorum_not_set");
      if (sweep.audit().latency().outcome() == Audit.Outcome.FAIL) {
        assertThat(sweep.printed()).containsSubsequence("echo 6", "echo 1", "waits for all");
      }
    }
  }

  @Test
  void commandIsPrintedAndItsFailureExplained() throws IOException {
    assertThat(
            refusal(withQuorum("quorum.command = W={w+1} sh -c 'echo got $W in *.target; exit 3'")))
        .containsSubsequence(
            "running: W=6 sh -c",
            "exited with status 3",
            "store.target:7",
            "output: got 6 in store.target");
    assertThat(refusal(withQuorum("quorum.command = sleep {w}00\nstartup = 100ms")))
        .contains("write quorum.server instead");
    assertThat(refusal(withQuorum("quorum.server = sleep {w}")))
        .contains("is in use; stop the store")
        .doesNotContain("running:");
  }

  @Test
  void refusesWhatAnotherStoreCannotDo() throws IOException {
    assertThat(refusal(withQuorum(""))).contains("nothing sets the quorum");
    for (String flag :
        List.of(
            "--staleness", "--baseline", "--reads=0.5", "--followers=3", "--url=" + store.url(0))) {
      assertThat(refusal(store.targetFile(), flag)).contains("--target").hasLineCount(1);
    }
  }

  @Test
  @Tag("slow")
  void unreachableFollowersReduceTheChecks() throws Exception {
    TargetSweep sweep =
        TargetSweep.run(
            directory,
            store.targetFile().replaceFirst("followers.*", "followers = 5\nname = <b>"),
            "-w=2");
    assertThat(sweep.findings())
        .startsWith("5 ")
        .endsWith("followers_unreachable followers_unreachable");
    assertThat(Files.readString(sweep.results().resolve(Report.PAGE)))
        .contains("cannot reach 5 of 5 followers", "Not enough evidence", "&lt;b&gt;")
        .doesNotContain("NOT CONVERGED", "<b>");
    assertThat(Comparison.of(sweep.sweep(), sweep.sweep()).verdicts()).contains("B is <b>:");
  }

  @Tag("slow")
  @Test
  void classIsComparedByFolderAndAFailedTrialKeepsItsRow() throws Exception {
    Path results =
        TargetSweep.run(directory, store.targetFile(), "--verdicts-only", "-w=5").results();
    List<String> arguments = new ArrayList<>(List.of("compare", "--out=" + directory));
    for (String student : List.of("ann", "bob", "eve")) {
      Path folder = Files.createDirectories(directory.resolve(student).resolve("out"));
      if (!student.equals("eve")) {
        Files.copy(results.resolve(SweepFile.NAME), folder.resolve(SweepFile.NAME));
      }
      arguments.add(folder.toString());
    }
    try (Commands commands = new Commands()) {
      assertThat(commands.run(arguments.subList(0, 4))).as(commands.errors()).isZero();
      assertThat(
              commands.run(
                  List.of("compare", arguments.get(1), arguments.get(4), arguments.get(2))))
          .isZero();
      assertThat(commands.run(arguments)).isZero();
    }
    assertThat(Files.readAllLines(directory.resolve(VerdictTable.CSV)))
        .map(line -> line.replaceFirst("(,[^,]*),.*", "$1"))
        .containsExactly("store,outcome", "ann,inconclusive", "bob,inconclusive", "eve,none");
  }

  @Tag("soak")
  @Test
  void quorumWithoutReplicationIsJudgedAndNotBlamedOnTheFile() throws Exception {
    store.replicatesFrom = 2;
    TargetSweep sweep =
        TargetSweep.run(directory, store.targetFile().replace("2s", "100ms"), "-w=1,5");
    assertThat(sweep.findings()).startsWith("1 ").endsWith("too_few_followers writes_missing");
  }

  @Test
  @Tag("slow")
  void faultyStoreFailsWithATimelineAndARemedy() throws Exception {
    try (LabStore faulty = new LabStore(LabStore.Switch.CANCELS_AFTER_QUORUM, 10)) {
      TargetSweep sweep =
          TargetSweep.run(directory, faulty.targetFile().replace("2s", "100ms"), "-w=1");
      assertThat(sweep.findings()).startsWith("1 ").endsWith("writes_missing");
      assertThat(Files.readString(sweep.results().resolve(Report.PAGE)))
          .contains(
              "class=\"timeline\"", "missing on follower", "What to change", "hold different data")
          .containsSubsequence("Fail: the store failed", "hold different data");
    }
  }

  @Tag("slow")
  @Test
  void storeThatRestartsByItselfIsNotAccused() throws Exception {
    store.restartsAt = 10;
    TargetSweep sweep =
        TargetSweep.run(directory, store.targetFile().replace("2s", "100ms"), "-w=5");
    assertThat(sweep.printed()).contains("it has restarted");
    assertThat(sweep.status()).isEqualTo(ExitStatus.UNKNOWN_OUTCOME);
  }

  @Tag("soak")
  @Test
  void lateRequestIsNoRepair() throws Exception {
    try (LabStore hanging = new LabStore(LabStore.Switch.CALLS_HANG, 1)) {
      String fixedQuorum =
          hanging
              .targetFile(directory)
              .replace("quorum.request", "#")
              .replace("settle = 2s", "settle = 3s");
      assertThat(TargetSweep.run(directory, fixedQuorum, "--verdicts-only", "-w=1").printed())
          .contains("still lacks");
    }
  }

  @Test
  void failedTrialLeavesItsReasonForTheTable() throws Exception {
    Path results = TargetSweep.run(directory, store.targetFile().replace("/set", "/put")).results();
    assertThat(ResultFolders.table(List.of(results)).lines())
        .singleElement()
        .asString()
        .endsWith("none: the trial write failed");
    assertThat(results.resolve("report.html")).content().contains("status 404");
    SweepDirectory.at(results).create();
    assertThat(results).isEmptyDirectory();
  }
}
