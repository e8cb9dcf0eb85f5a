package io.quorate.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.process.Launcher;
import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jobs under {@code quorate lock}. */
@Timeout(180)
@EnabledOnOs(OS.LINUX)
final class LockIT {
  @RegisterExtension private final Nodes nodes = new Nodes();
  @TempDir private Path directory;
  private Installation quorate;
  private final List<Process> holders = new ArrayList<>();

  @BeforeEach
  void install() throws IOException {
    quorate = new Installation(directory);
    quorate.set("QUORATE_URL", nodes.processes(ClusterPlan.of(0)).leader().url());
  }

  @AfterEach
  void stop() {
    holders.forEach(Launcher::killTree);
  }

  /**
   * Starts the process group $HOLDER. Its script "worker" has these traps, and runs until "pid" is
   * deleted.
   */
  private Process hold(String arguments, String traps) throws IOException {
    Files.writeString(
        directory.resolve("worker"),
        traps + "; echo $$ >pid; while [ -e pid ]; do sleep 0.1; done");
    Process holder = Command.start(quorate.script("exec setsid quorate lock job " + arguments));
    holders.add(holder);
    quorate.set("HOLDER", Long.toString(holder.pid()));
    Eventually.asserted(() -> assertThat(directory.resolve("pid")).isNotEmptyFile());
    return holder;
  }

  @Test
  void jobGetsItsArgumentsAndPipes() {
    assertThat(quorate.output("quorate lock --ttl 1m job --wait 0s echo -h db1 -- --json").lines())
        .containsExactly("-h db1 -- --json");
    assertThat(quorate.output("quorate lock job -- cat <(echo a) - <<<b").lines())
        .containsExactly("a", "b");
    assertThat(quorate.status("quorate lock job /dev/null")).isEqualTo(127);
  }

  @ParameterizedTest
  @CsvSource({"quorate delete job, 6", "kill -STOP $HOLDER, 6", "kill -KILL -$HOLDER, 137"})
  void daemonOfAJobDoesNotOutliveTheLock(String fault, int status) throws Exception {
    Process holder =
        hold("--ttl 5s sh -c '(env -i setsid sh worker &); sleep 600'", "trap '' TERM");
    long pid = Long.parseLong(Files.readString(directory.resolve("pid")).strip());
    ProcessHandle daemon = ProcessHandle.of(pid).orElseThrow();

    quorate.output(fault);
    // A process that has ended, but has not been reaped, has no command.
    Eventually.asserted(() -> assertThat(daemon.info().command()).isEmpty());
    quorate.status("kill -CONT $HOLDER");
    assertThat(holder.waitFor()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({"0, 6", "42, 42"})
  void lossThatOnlyTheReleaseFindsFailsAJobThatHasSucceeded(int ownStatus, int status) {
    String job = "sh -c 'quorate put job rival; exit " + ownStatus + "'";
    assertThat(quorate.status("quorate lock --ttl 1h job " + job + " 2>errors")).isEqualTo(status);
    assertThat(directory.resolve("errors")).content().containsOnlyOnce("lost");
    assertThat(quorate.output("quorate get job")).startsWith("rival");
  }

  @Test
  void jobGetsEachSignalOnceAndDecidesTheStatus() throws Exception {
    Process holder =
        hold(
            "sh worker",
            "for s in USR1 USR2 ALRM TERM; do trap \"echo $s >>got\" $s; done; trap 'exit 42' EXIT");
    List<String> sent = new ArrayList<>();
    for (String signal : List.of("USR1 ", "TERM ", "ALRM -", "USR2 ")) {
      quorate.output("kill -" + signal + "$HOLDER");
      sent.add(signal.substring(0, signal.indexOf(' ')));
      Eventually.asserted(
          () -> assertThat(directory.resolve("got")).hasContent(String.join("\n", sent)));
    }
    quorate.output("quorate get job && rm pid");
    assertThat(holder.waitFor()).isEqualTo(42);
  }

  @Test
  void terminatedLockIsHeldUntilTheChildrenOfItsJobHaveStopped() throws Exception {
    Process holder = hold("sh -c 'sh worker; true'", "trap 'quorate get job >held; exit' TERM");
    quorate.output("kill $HOLDER");
    assertThat(holder.waitFor()).isEqualTo(143);
    assertThat(directory.resolve("held")).content().startsWith("lock ");
    assertThat(quorate.status("quorate get job")).isEqualTo(3);
  }
}
