package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.cli.Installation;
import io.quorate.it.manual.Terminal;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Command;
import io.quorate.log.offline.Verify;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code docker/restore} on two folders, with bad backups, failing steps and kills. */
@EnabledOnOs(OS.LINUX)
@Timeout(600)
final class RestoreScriptIT {

  private static final List<String> NODES = List.of("leader", "follower-1");
  private static final String RESTORE = "bash \"$CHECKOUT/docker/restore\" ";
  private static final String REPLACE_DATA =
      "DATA_DIR=volumes/leader bash \"$QUORATE_HOME/lib/replace-data\" ";

  /** What a node would start with. */
  private enum Data {
    OLD,
    RESTORED,
    REFUSED
  }

  @RegisterExtension private final Nodes nodes = new Nodes();
  @TempDir private Path directory;
  private Terminal terminal;

  /** The backup has one entry, and the nodes' data has two. */
  @BeforeEach
  void createBackupAndVolumes() throws IOException {
    NodeClient source = nodes.processes(ClusterPlan.of(0)).leader().client();
    assertThat(source.put("first", "value", "").status()).isEqualTo(200);
    source.snapshot(directory.resolve("backup"));
    assertThat(source.put("second", "value", "").status()).isEqualTo(200);
    source.snapshot(directory.resolve("current"));

    Installation quorate = new Installation(directory);
    StandIns.install(directory.resolve("bin"), "docker");
    quorate.set("QUORATE_HOME", quorate.home().toString());
    quorate.set("CHECKOUT", Path.of("..").toAbsolutePath().toString());
    terminal = new Terminal(quorate.script("exec bash"));
    terminal.type("quorate restore current --data-dir old && echo {} >old/rollback-1.jsonl");
    resetVolumes();
  }

  @AfterEach
  void closeTerminal() {
    terminal.close();
  }

  private void resetVolumes() {
    terminal.type("rm -rf volumes calls && mkdir volumes");
    NODES.forEach(node -> terminal.type("cp -a old volumes/" + node));
  }

  private Data dataOf(String node) throws IOException {
    String found = Verify.of(directory.resolve("volumes").resolve(node)).text();
    if (found.contains("has an unfinished restore")) {
      return Data.REFUSED;
    }
    assertThat(found).containsPattern("snapshot of [12] entries");
    return found.contains("snapshot of 2 entries") ? Data.OLD : Data.RESTORED;
  }

  private void assertRestoredWithOldFilesKept(String node) throws IOException {
    assertThat(dataOf(node)).isEqualTo(Data.RESTORED);
    terminal.type("diff -r -x lock old volumes/" + node + "/.replaced-1");
  }

  private void assertRefused(String command, String cause) {
    Command refused = terminal.enter(command);
    assertThat(refused.status()).as(refused.printed()).isNotZero();
    assertThat(refused.printed()).contains(cause);
    NODES.forEach(node -> terminal.type("diff -r old volumes/" + node));
    assertThat(terminal.enter("cat calls").printed()).doesNotContain("compose stop");
  }

  @Test
  void unusableBackupStopsNoNodeAndChangesNoFile() {
    terminal.type(": >empty && head -c -1 backup >truncated && seq 1000 >text");
    assertRefused(RESTORE + "missing", "cannot read the file");
    assertRefused(RESTORE + "old", "cannot read the file");
    for (String file : List.of("empty", "truncated", "text")) {
      assertRefused(RESTORE + file, "nothing was restored");
    }
    assertRefused("FAILING_CALL=$(($(wc -l <calls) + 2)) " + RESTORE + "--at 10m", "that moment");
    assertRefused("MIN_WRITE_QUORUM=2 " + RESTORE + "backup", "needs MIN_WRITE_QUORUM=1");
    assertRefused("CLUSTER_URLS=http://other:1 " + RESTORE + "backup", "--allow-other-members");

    for (String mark : List.of("warn", "refuse")) {
      terminal.type("echo " + mark + " | tee old/secured volumes/{leader,follower-1}/secured");
      assertRefused(RESTORE + "backup", "has no AUTH_FILE");
    }
    terminal.type(
        "AUTH_FILE=clients CLUSTER_URLS=http://other:1 "
            + RESTORE
            + "--allow-other-members backup");
    assertThat(directory.resolve("volumes/leader/secured")).hasContent("refuse");
  }

  @Test
  @Tag("soak")
  void nodeStartsWithOldDataRestoredDataOrNotAtAllWhereverItsScriptIsKilled() throws IOException {
    terminal.type(REPLACE_DATA + "stage <backup && mv volumes/leader/.restored staged");
    terminal.type("echo \"set -T; trap '((--commands)) || kill -9 \\$\\$' DEBUG\" >killer");
    String stage = "rm -rf volumes/leader/.restored && cp -a staged volumes/leader/.restored && ";
    String setAside = REPLACE_DATA + "set-aside && ";
    for (String steps : List.of("%s set-aside", setAside + "%s activate")) {
      int commands = 0;
      int status;
      do {
        resetVolumes();
        String killed = "commands=" + ++commands + " BASH_ENV=killer " + REPLACE_DATA;
        status = terminal.enter(stage + steps.replace("%s", killed)).status();

        assertThat(status).isIn(0, 128 + 9);
        if (dataOf("leader") == Data.REFUSED) {
          assertThat(terminal.enter(RESTORE + "--discard").printed()).contains("was interrupted");
        }
        terminal.type(stage + setAside + REPLACE_DATA + "activate");
        assertRestoredWithOldFilesKept("leader");
      } while (status != 0);
      assertThat(commands).isGreaterThan(20);
    }
  }

  @Test
  @Tag("soak")
  void restoreCanBeRepeatedWhicheverCallOfDockerFails() throws IOException {
    int call = 1;
    while (terminal.enter("FAILING_CALL=" + call + " " + RESTORE + "backup").status() != 0) {
      assertThat(Stream.of(dataOf("leader"), dataOf("follower-1")))
          .as("after call %d has failed", call)
          .satisfiesAnyOf(
              data -> assertThat(data).noneMatch(Data.OLD::equals),
              data -> assertThat(data).noneMatch(Data.RESTORED::equals));
      terminal.type(RESTORE + "backup");
      for (String node : NODES) {
        assertRestoredWithOldFilesKept(node);
      }
      resetVolumes();
      call++;
    }
    assertThat(directory.resolve("calls")).content().hasLineCount(call - 1).contains("compose up");

    terminal.type(RESTORE + "--discard");
    assertThat(directory.resolve("volumes/leader/.replaced-1")).doesNotExist();
    assertThat(dataOf("leader")).isEqualTo(Data.RESTORED);
  }
}
