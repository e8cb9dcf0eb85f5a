package io.quorate.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code .ci/run} on a machine that has only Docker. Fakes replace the programs that it starts. */
final class CiScriptIT {
  private static final String RUN = "env -i PATH=\"$PWD/bin\" CI=$strict checkout/.ci/run";

  private Shell shell;

  @BeforeEach
  void createMachine(@TempDir Path directory) {
    shell = new Shell(directory);
    shell.output(
        """
        mkdir -p bin checkout/.ci
        cp "$CHECKOUT/.ci/run" checkout/.ci
        for tool in bash date dirname id mkdir; do ln -s "$(command -v $tool)" bin; done
        for fake in bin/docker checkout/{mvnw,.ci/summary,.ci/leftovers}; do
          printf '#!/bin/sh\\necho "$0 $*"\\n' >$fake
          chmod +x $fake
        done
        """);
  }

  @Test
  void checksWithoutToolsAreListedAsSkippedButFailInCi() {
    assertThat(shell.output(RUN))
        .contains("verify -Pci,lint -Dit.docker=required", "skipped: the model check; install spin")
        .doesNotContain("it.browser", "quorate.releases");
    assertThat(shell.output(1, "strict=true; " + RUN))
        .endsWith("install chromium and chromedriver")
        .doesNotContain("verify");
  }

  @Test
  void failedBuildFailsTheRunAfterTheCleanup() {
    shell.output("echo '[ $3 != verify ] || exit 7' >>checkout/mvnw");

    assertThat(shell.output(7, RUN + " soak")).containsSubsequence("-Psoak,lint", "leftovers");
  }

  @Test
  void skippedTestFailsTheSummaryOnlyIfItsClassIsCited() {
    shell.output(
        """
        cd checkout
        cp "$CHECKOUT/.ci/summary" .ci
        mkdir -p it/target/failsafe-reports
        cat >it/target/failsafe-reports/TEST-disks.xml <<'XML'
        <testsuite name="disks" time="1" tests="2" errors="0" skipped="1" failures="0">
          <testcase name="restarts" classname="io.quorate.RestartIT"/>
          <testcase name="fills" classname="io.quorate.DiskIT$Full">
            <skipped/>
          </testcase>
        </testsuite>
        XML
        echo 'See `RestartIT` and `SlowDiskIT`.' >others.md
        echo 'See `DiskIT`.' >cites.md
        """);

    assertThat(shell.output("checkout/.ci/summary others.md"))
        .contains("skipped: io.quorate.DiskIT$Full.fills");
    assertThat(shell.output(1, "checkout/.ci/summary cites.md")).contains("cites.md cites DiskIT");
  }

  @Test
  void summaryListsTheTenSlowestClassesAndSteps() {
    shell.output(
        """
        cd checkout
        cp "$CHECKOUT/.ci/summary" .ci
        mkdir -p target it/target/failsafe-reports
        for n in 1 2 3 4 5 6 7 8 9 10 1,200; do
          echo "<testsuite name='it' time=\\"$n.5\\" tests=\\"1\\"/>" \\
            >it/target/failsafe-reports/TEST-io.quorate.Slow${n/,/}IT.xml
        done
        echo '25 the model check' >target/ci-steps
        """);

    assertThat(shell.output("checkout/.ci/summary"))
        .containsSubsequence("1200 Slow1200IT", "25 the model check", "10 Slow10IT", "3 Slow3IT")
        .doesNotContain("Slow2IT");
  }

  @Test
  void missingEngineIsReportedBeforeTheBuild() {
    assertThat(shell.output(1, "rm bin/docker; " + RUN))
        .startsWith("cannot reach a Docker engine")
        .hasLineCount(1);
  }
}
