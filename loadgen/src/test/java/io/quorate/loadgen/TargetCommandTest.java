package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.compare.Comparison;
import io.quorate.charts.report.Report;
import io.quorate.command.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
  void quorumWithoutReplicationIsJudgedAndNotBlamedOnTheFile() throws Exception {
    store.replicatesFrom = 2;
    TargetSweep sweep =
        TargetSweep.run(directory, store.targetFile().replace("2s", "100ms"), "-w=1,5");
    assertThat(sweep.findings()).startsWith("1 ").endsWith("too_few_followers writes_missing");
  }

  @Test
  void faultyStoreFailsWithItsKeysNamed() throws Exception {
    try (LabStore faulty = new LabStore(LabStore.Switch.CANCELS_AFTER_QUORUM, 10)) {
      TargetSweep sweep =
          TargetSweep.run(directory, faulty.targetFile().replace("2s", "100ms"), "-w=1");
      assertThat(sweep.findings()).startsWith("1 ").endsWith("writes_missing");
      assertThat(Files.readString(sweep.results().resolve(Report.PAGE)))
          .contains("Keys that differ: q", "missing on follower");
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
}
