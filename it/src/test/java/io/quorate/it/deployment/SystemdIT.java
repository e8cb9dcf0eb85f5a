package io.quorate.it.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.cli.Installation;
import io.quorate.it.manual.Runs;
import io.quorate.it.manual.ShellBlock;
import io.quorate.it.manual.Terminal;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.PortBlock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The manual's procedures for systemd, on a secured cluster of three nodes. Each host is a folder,
 * and scripts stand in for {@code ssh} and {@code systemctl}. They run the shipped units' commands
 * with their variables, but without their sandbox.
 */
@Tag("soak")
@EnabledOnOs(OS.LINUX)
@Timeout(900)
final class SystemdIT {

  private static final String DEPLOY = "docs/operate/deploy.md";
  private static final String BACKUPS = "docs/operate/backups.md";
  private static final String UPGRADE = "docs/operate/upgrade.md";
  private static final Duration START_LIMIT = Duration.ofMinutes(2);

  private final int firstPort = PortBlock.next(10);

  /** As {@code init} names their folders. */
  private final List<String> hosts =
      IntStream.range(0, 3).mapToObj(host -> "127.0.0.1_" + (firstPort + host)).toList();

  @TempDir private Path directory;
  private Terminal terminal;

  @BeforeEach
  void openTerminal() throws IOException {
    Installation quorate = new Installation(directory);
    StandIns.install(directory.resolve("bin"), "ssh", "systemctl");
    quorate.set("HOSTS", directory.resolve("hosts").toString());
    quorate.set("ARCHIVES", Path.of("../cli/target").toAbsolutePath().toString());
    terminal = new Terminal(quorate.script("exec bash"));
    terminal
        .replacing("init node-1 node-2 node-3", "init " + String.join(" ", hosts).replace('_', ':'))
        .replacing("node-1 node-2 node-3", String.join(" ", hosts));
    for (String folder : List.of("/opt", "/etc", "/usr/local", "/var/lib")) {
      terminal.replacing(" " + folder, " $ROOT" + folder);
    }
    terminal.type("cp \"$ARCHIVES\"/quorate-*.tar.gz .");
  }

  @AfterEach
  void stopUnits() {
    try {
      terminal.enter("cat hosts/*/*.pid | xargs kill -9");
    } finally {
      terminal.close();
    }
  }

  private void logInTo(String host) {
    terminal.type("export ROOT=$HOSTS/" + host);
  }

  private String value(String key) {
    return terminal.type("quorate get --timeout 2m " + key).strip();
  }

  @Test
  @Runs(
      page = DEPLOY,
      blocks = {"tar -xzf", "quorate init node-1"})
  @Runs(page = UPGRADE, blocks = "systemctl stop")
  @Runs(
      page = BACKUPS,
      blocks = {
        "quorate-backup.timer",
        "enable --now quorate-continuous-backup",
        "--from /var/lib",
        "restore.sh"
      })
  void clusterKeepsItsDataAndStaysSecuredThroughUpgradeAndRestore() {
    for (String host : hosts) {
      logInTo(host);
      terminal.type("mkdir -p /opt /usr/local/bin /etc/systemd/system");
      terminal.run(ShellBlock.of(DEPLOY, "tar -xzf"));
    }
    terminal.run(ShellBlock.of(DEPLOY, "quorate init node-1"));
    upgrade();
    backUp();
    restore();

    assertThat(terminal.enter("QUORATE_TOKEN_FILE= quorate get hello").printed()).contains("token");
    terminal.type("systemctl stop quorate && rm /etc/quorate/node.env");
    terminal.type("PORT=" + (firstPort + 2) + " systemctl start quorate");
    Eventually.asserted(
        START_LIMIT,
        () ->
            assertThat(terminal.type("tail -n 1 $ROOT/quorate.service.log"))
                .contains("has the data of a secured cluster"));
  }

  private void upgrade() {
    terminal.runFailingEachStep(
        ShellBlock.of(UPGRADE, "systemctl stop"),
        List.of("tar", "systemctl", "ln", "cp"),
        failed -> assertThat(value("hello")).as("after %s", failed).isEqualTo("world"));
  }

  private void backUp() {
    terminal.type("quorate put config/name shop");
    terminal.type("env | grep ^QUORATE_ | tee /etc/quorate/backup.env");
    terminal.run(ShellBlock.of(BACKUPS, "quorate-backup.timer"));
    terminal.type("cp /var/lib/quorate-backup/*.snapshot backup");

    terminal.run(ShellBlock.of(BACKUPS, "enable --now quorate-continuous-backup"));
    Eventually.asserted(
        START_LIMIT,
        () -> terminal.type("quorate verify /var/lib/quorate-continuous-backup --max-age 1m"));
    terminal.type("moment=$(date -u +%FT%TZ -d '1 second') && sleep 2");
    terminal.type("quorate delete config/name");
    terminal.replacing("--at 10m", "--at $moment");
    assertThat(terminal.run(ShellBlock.of(BACKUPS, "--from /var/lib")))
        .contains("create\tconfig/name");
  }

  private void restore() {
    ShellBlock restore = ShellBlock.of(BACKUPS, "restore.sh");
    terminal.type("mv backup elsewhere");
    assertThat(terminal.attempt(restore).printed()).contains("nothing was changed");
    terminal.type("mv elsewhere backup && export FAILING_COMMAND=activate");
    Command interrupted = terminal.attempt(restore);
    assertThat(interrupted.printed()).contains("run it again");

    terminal.type("unset FAILING_COMMAND");
    terminal.run(restore);

    assertThat(value("config/name")).isEqualTo("shop");
    terminal.type("quorate verify /var/lib/quorate/.replaced-1");
    terminal.type("bash /opt/quorate/systemd/restore.sh --discard node-1 node-2 node-3");
    terminal.type("test ! -e /var/lib/quorate/.replaced-1");
  }
}
