package io.quorate.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.command.process.Launcher;
import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Jars;
import io.quorate.it.support.util.PortBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The command line, as installed from the archive. */
@Timeout(180)
final class ArchiveIT {
  @RegisterExtension private final Nodes nodes = new Nodes();
  @TempDir private Path directory;
  private Installation quorate;
  private final List<Process> background = new ArrayList<>();

  @BeforeEach
  void unpack() throws IOException {
    quorate = new Installation(directory);
  }

  @AfterEach
  void stop() {
    background.forEach(Launcher::killTree);
  }

  private Process start(String script, String log) {
    Process process =
        Command.start(quorate.script(script).redirectOutput(directory.resolve(log).toFile()));
    background.add(process);
    return process;
  }

  private Cluster startCluster() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2).withElections());
    quorate.set(
        "QUORATE_URL",
        cluster.nodes().stream().map(NodeHandle::url).collect(Collectors.joining(",")));
    return cluster;
  }

  @Test
  void archivesHaveOneFolderAndNameTheirVersion() throws IOException {
    try (ZipFile zip =
        new ZipFile(Installation.ARCHIVES.resolve(Installation.NAME + ".zip").toFile())) {
      assertThat(zip.stream().map(ZipEntry::getName))
          .allMatch(name -> name.startsWith(Installation.NAME + "/"))
          .anyMatch(name -> name.endsWith("/bin/quorate.cmd"))
          .anyMatch(name -> name.endsWith("/quorate.service"));
    }
    assertThat(quorate.output("quorate --version").strip())
        .matches("quorate " + Jars.VERSION + " \\(commit ([0-9a-f]{7,}|unknown)\\)");
    quorate.set("COMPLETION", quorate.home().resolve("completion/quorate.bash").toString());
    String complete =
        ". \"$COMPLETION\"; COMP_WORDS=(quorate %s) COMP_CWORD=%s; _quorate; echo ${COMPREPLY[@]}";
    assertThat(quorate.output(String.format(Locale.ROOT, complete, "sw", 1)))
        .contains("switchover sweep");
    assertThat(quorate.output(String.format(Locale.ROOT, complete, "put --if", 2)))
        .contains("--if-absent --if-match");
    for (String command : List.of("node", "sweep", "play", "members", "backup")) {
      assertThat(quorate.output("quorate " + command + " --help"))
          .startsWith("Usage: quorate " + command);
    }
  }

  @Test
  @Tag("smoke")
  void archiveRunsAClusterAndItsKeysAreBytes() {
    int port = PortBlock.next(10);
    start("exec quorate cluster --followers 2 --port " + port, "cluster.log");
    quorate.set("QUORATE_URL", "http://127.0.0.1:" + (port + 1));
    quorate.output(
        """
     set -e
     head -c 100000 /dev/urandom >value
     quorate put --timeout 2m --w all $'caf\\xc3\\xa9/ @x' <value
     quorate get $'caf\\xc3\\xa9/ @x' | cmp - value
     [ "$(quorate list)" = $'caf\\xc3\\xa9/ @x' ]
     """);
  }

  @Test
  @Tag("tls")
  @Tag("soak")
  void commandsReportTheirOutcomeInTheExitStatus() {
    Cluster cluster = startCluster();
    String revision = quorate.output("quorate put a/1 @one --if-absent --ttl 1h").strip();
    assertThat(quorate.status("quorate put a/1 again --if-absent")).isEqualTo(4);
    quorate.output("quorate put a/1 $'two\\nlines' --ttl keep --if-match " + revision);
    assertThat(quorate.output("quorate get a/1 --json"))
        .contains("\"value\":\"two\\nlines\"", "expires_at_ms");
    assertThat(quorate.output("quorate incr a/2; quorate incr a/2 -5").lines())
        .containsExactly("1", "-4");
    assertThat(quorate.status("quorate incr a/1")).isEqualTo(1);
    assertThat(quorate.output("quorate list a/ --values").lines())
        .containsExactly("a/1\ttwo\\nlines", "a/2\t-4");
    assertThat(quorate.output("quorate backup saved && quorate verify saved"))
        .contains("saved and verified", "a snapshot");
    assertThat(quorate.output("quorate delete --prefix a/")).contains("deleted 2 keys");
    assertThat(quorate.status("quorate get a/1")).isEqualTo(3);
    assertThat(quorate.status("quorate put k v --w 9")).isEqualTo(2);
    assertThat(quorate.output("quorate status"))
        .contains(cluster.follower(2).id(), "streaming", "1 more node may fail");
    cluster.leader().client().patchConfig("{\"min_delay_ms\":10000,\"max_delay_ms\":10000}");
    assertThat(quorate.status("quorate put k v --timeout 4s")).isEqualTo(5);
  }

  @Test
  @Tag("soak")
  void scheduledBackupTakesOnlyJavaHomeFromTheNode() {
    assumeTrue(OS.LINUX.isCurrentOs(), "systemd needs Linux");
    Path units = quorate.home().resolve("systemd");
    assertThat(units.resolve("quorate-backup.service"))
        .content()
        .contains("LoadCredential=node.env:/etc/quorate/node.env");
    quorate.set("UNITS", units.toString());
    quorate.set("QUORATE_URL", nodes.processes(ClusterPlan.of(0)).leader().url());

    quorate.output(
        """
        set -e
        ln -s /bin/false bin/java
        ln -s "$JAVA_HOME" 'my java'
        printf '%s\r\n' JAVA_HOME=/old " JAVA_HOME='$PWD/my java'" '#JAVA_HOME=/next' JAVA_TOOL_OPTIONS=-Xnode >node.env
        unset JAVA_HOME
        CREDENTIALS_DIRECTORY=$PWD BACKUP_DIR=. NAME=quorate KEEP=7 bash "$UNITS/backup.sh"
        """);

    assertThat(directory).isDirectoryContaining("glob:**/quorate-*.snapshot");
  }

  /** An upgrade replaces the unit, and must not stop a node whose security was turned off. */
  @Test
  void unitLeavesUnsecuredStartToTheSettingsOfTheNode() {
    assertThat(quorate.home().resolve("systemd/quorate.service"))
        .content()
        .contains("EnvironmentFile=")
        .doesNotContain("UNSECURED_START");
  }

  @Test
  void unitOfTheContinuousBackupRefusesACommentAfterItsFolder() {
    quorate.set("SCRIPT", quorate.home().resolve("systemd/backup.sh").toString());
    quorate.set("BACKUP_DIR", "backups # on the share");

    assertThat(quorate.output("KEEP_FOR=7d bash \"$SCRIPT\" --follow 2>&1; [ $? = 2 ]"))
        .contains("put the comment on a line of its own");
  }

  @Test
  void unitOfTheContinuousBackupRunsUntilItIsStopped() throws IOException, InterruptedException {
    assumeTrue(OS.LINUX.isCurrentOs(), "systemd needs Linux");
    Path unit = quorate.home().resolve("systemd/quorate-continuous-backup.service");
    Files.createSymbolicLink(directory.resolve("home"), quorate.home());
    quorate.set("QUORATE_URL", nodes.processes(ClusterPlan.of(0)).leader().url());
    String script =
        Files.readAllLines(unit).stream()
            .filter(line -> line.startsWith("Environment=") || line.startsWith("ExecStart="))
            .sorted()
            .collect(Collectors.joining("\n"))
            .replace("Environment=", "export ")
            .replace("ExecStart=", "exec ")
            .replace("/opt/quorate", "home")
            .replace("%S", ".");

    Process backup = start(script, "backup.log");
    Eventually.asserted(
        () -> assertThat(directory.resolve("backup.log")).content().contains("saved a base"));
    backup.destroy();

    assertThat(directory.resolve("quorate-continuous-backup"))
        .isDirectoryContaining("glob:**.base");
    assertThat(unit).content().contains("SuccessExitStatus=" + backup.waitFor() + "\n");
  }

  @Test
  @Tag("soak")
  void watchAndLockOutlastAFailover() throws InterruptedException {
    Cluster cluster = startCluster();
    start("exec quorate watch k --after 0.0", "watch.log");
    Process holder =
        start(
            "exec quorate lock job -- sh -c 'echo $QUORATE_FENCING_TOKEN $LC_ALL; until [ -e end ]; do sleep 0.1; done; exit 42'",
            "lock.log");
    quorate.output("quorate put k before");
    Eventually.asserted(
        () -> assertThat(directory.resolve("watch.log")).content().contains("before"));
    Eventually.asserted(
        () -> assertThat(directory.resolve("lock.log")).content().matches("[0-9]+ C\n"));

    cluster.leader().kill();
    quorate.output("quorate put k after --timeout 1m");
    assertThat(quorate.status("quorate lock job --wait 0s -- true")).isEqualTo(4);
    quorate.output("touch end");
    assertThat(holder.waitFor()).isEqualTo(42);
    assertThat(quorate.status("quorate get job")).isEqualTo(3);
    Eventually.asserted(
        () ->
            assertThat(directory.resolve("watch.log"))
                .content()
                .matches("\\S+\tput\tk\tbefore\n\\S+\tput\tk\tafter\n"));
  }
}
