package io.quorate.it.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.process.Launcher;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.PortBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A secured cluster from the archive and the output of {@code init} alone. */
@Timeout(300)
final class InitIT {

  /** What systemd does for the unit, with a data directory inside the test's. */
  private static final String UNIT =
      """
      set -ae
      ROLE=leader CONFIGURATION_DIRECTORY=$PWD/etc-$n CREDENTIALS_DIRECTORY=$PWD/credentials-$n
      mkdir -p etc-$n credentials-$n
      cp quorate-cluster/127.0.0.1_*$n/* etc-$n
      mv etc-$n/key.pem credentials-$n
      . etc-$n/node.env
      DATA_DIR=data-$n JAVA_TOOL_OPTIONS='-Xmx256m -Xshare:auto' exec quorate node >$n.log 2>&1
      """;

  @TempDir private Path directory;
  private Installation quorate;

  /** A last digit completes it to the address of a free port. */
  private final String hostPrefix = "127.0.0.1:" + (PortBlock.next(10) / 10);

  private final List<Process> nodes = new ArrayList<>();

  @BeforeEach
  void unpack() throws IOException {
    quorate = new Installation(directory);
    quorate.set("H", hostPrefix);
  }

  @AfterEach
  void stopNodes() {
    nodes.forEach(Launcher::killTree);
    nodes.forEach(node -> node.onExit().join());
  }

  private void start(int node) {
    nodes.add(Command.start(quorate.script("n=" + node + "\n" + UNIT)));
  }

  private String asAdministrator(String script) {
    return quorate.output("set -e; . quorate-cluster/admin/env; " + script);
  }

  private void awaitLog(int node, String text) {
    Eventually.asserted(
        () -> assertThat(directory.resolve(node + ".log")).content(UTF_8).contains(text));
  }

  @Test
  @Tag("soak")
  void clusterStartsRenewsAndReplacesANodeWhichARestoreReports() {
    quorate.output("quorate init ${H}0 ${H}1 ${H}2");
    List.of(0, 1, 2).forEach(this::start);
    assertThat(asAdministrator("quorate put k v --w 2 --timeout 60s; quorate get k")).endsWith("v");
    assertThat(asAdministrator("! QUORATE_TOKEN_FILE= quorate get k")).contains("token");

    quorate.output("quorate init --renew ${H}0 && cp quorate-cluster/*0/cert.pem etc-0");
    awaitLog(0, "reloaded; the new content is in effect");

    String url = "https://" + hostPrefix;
    assertThat(quorate.output("quorate init ${H}3")).contains("members --add " + url + 3);
    start(3);
    Eventually.asserted(
        () -> asAdministrator("quorate members --add https://${H}3 --remove ${H}2"));
    asAdministrator("quorate backup backup");
    stopNodes();

    String difference = "adds " + url + "2 and lacks " + url + "3";
    assertThat(
            quorate.output(
                "rm -r data-0; quorate restore backup --data-dir data-0 --config etc-0/node.env"))
        .contains("members were " + url + "0," + url + "1," + url + "3", difference);
    start(0);
    awaitLog(0, difference);
    assertThat(
            quorate.output(
                "CLUSTER_URLS=https://${H}3,https://${H}1,https://${H}0 quorate restore backup --data-dir other"))
        .doesNotContain("differs");
  }

  @Test
  void certificatesScriptWritesOnlyCertificates() throws IOException {
    Path script = quorate.home().resolve("certificates");
    quorate.set("SCRIPT", Files.copy(Path.of("../docker/certificates"), script).toString());
    assertThat(quorate.output("sh \"$SCRIPT\" pki a,192.0.2.1 && find pki -type f").lines())
        .containsExactlyInAnyOrder(
            "pki/.gitignore",
            "pki/ca.pem",
            "pki/ca.key",
            "pki/a/cert.pem",
            "pki/a/key.pem",
            "pki/a/names");
  }
}
