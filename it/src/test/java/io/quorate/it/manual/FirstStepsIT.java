package io.quorate.it.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Jars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The blocks that build the project in a clone of the last commit, and those that measure. */
@Tag("soak")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
final class FirstStepsIT {
  private static final String README = "README.md";
  private static final String INSTALL = "docs/start/install.md";
  private static final String CHOOSING = "docs/start/choosing.md";

  private static final String BUILD = "tar -xzf";
  private static final String CLUSTER = "quorate cluster &";
  private static final String SWEEP = "--lab-experiment";
  private static final String NODE = "quorate node";
  private static final String ONE_NODE = "--followers 0";

  @AutoClose private final Workstation workstation;

  FirstStepsIT(@TempDir Path directory) throws IOException {
    workstation = new Workstation(directory);
  }

  @Test
  @Runs(
      page = INSTALL,
      blocks = {BUILD, CLUSTER})
  void installedClusterOutlivesItsLeader() throws IOException {
    Terminal terminal = workstation.withCluster(terminalInClone(), 6);
    assertThat(terminal.run(ShellBlock.of(INSTALL, BUILD)))
        .contains("quorate " + Jars.VERSION + " (");

    // As in the workstation, no training of a class cache may outlive the test.
    terminal.type("touch ~/quorate-" + Jars.VERSION + "/lib/quorate.jar.cache");
    terminal.type("export XDG_CACHE_HOME=/dev/null");
    StringBuilder screen = new StringBuilder(terminal.run(ShellBlock.of(INSTALL, CLUSTER)));
    assertThat(screen).containsPattern("(?m)^hello");

    // The cluster prints its summary from the background.
    Eventually.asserted(() -> assertThat(screen.append(terminal.type("true"))).contains("Ctrl-C"));
    String leader = screen.toString().split("processes +", 2)[1].split(" ", 2)[0];
    terminal.type("kill -9 " + leader);
    terminal.type("quorate put greeting again --timeout 1m");
    assertThat(terminal.type("quorate get greeting")).contains("again");
    terminal.type("kill %1");
  }

  @Test
  @Runs(page = README, blocks = SWEEP)
  void labExperimentLeavesAReport() throws IOException {
    Terminal terminal = terminalInClone();

    terminal.run(ShellBlock.of(README, SWEEP));

    terminal.type("test -s out/sweep-*/report.html");
  }

  @Test
  @Runs(
      page = INSTALL,
      blocks = {NODE, ONE_NODE})
  void singleNodeConfirmsWrites() {
    Terminal node = workstation.open().replacing("ROLE=", "PORT=" + workstation.port(1) + " ROLE=");
    workstation.startNode(node, ShellBlock.of(INSTALL, NODE), 1);
    workstation
        .open()
        .replacing(ONE_NODE, ONE_NODE + " --port " + workstation.port(0))
        .start(ShellBlock.of(INSTALL, ONE_NODE), printed -> assertThat(printed).contains("Ctrl-C"));

    for (int lastDigit = 0; lastDigit <= 1; lastDigit++) {
      workstation.awaitReady(lastDigit);
      assertThat(workstation.client(lastDigit).put("key", "value", "").status()).isEqualTo(200);
    }
  }

  @Test
  @Runs(page = CHOOSING)
  void chooseRecommendsAQuorumOrNamesTheRequirementToRelax() {
    String printed = workstation.open().run(ShellBlock.of(CHOOSING, "quorate choose"));

    assertThat(printed).containsPattern("choose w=\\d, MIN_WRITE_QUORUM=\\d|relax one requirement");
  }

  /** Maven needs this process's environment and home, so only the archive goes elsewhere. */
  private Terminal terminalInClone() throws IOException {
    Path clone = workstation.file("clone");
    String root = ShellBlock.ROOT.toString();
    assumeTrue(
        Command.succeeds(new ProcessBuilder("git", "clone", "--quiet", root, clone.toString())),
        "the sources are not a Git clone");
    ProcessBuilder bash = new ProcessBuilder("bash").directory(clone.toFile());
    bash.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return workstation
        .open(bash)
        .replacing("~", Files.createDirectory(workstation.file("home")).toString());
  }
}
