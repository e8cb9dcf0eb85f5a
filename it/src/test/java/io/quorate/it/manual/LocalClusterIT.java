package io.quorate.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The blocks of several pages that operate the nodes of {@code quorate cluster}. */
final class LocalClusterIT {
  private static final String README = "README.md";
  private static final String BACKUPS = "docs/operate/backups.md";
  private static final String DEPLOY = "docs/operate/deploy.md";
  private static final String MEMBERSHIP = "docs/operate/membership.md";
  private static final String UPGRADE = "docs/operate/upgrade.md";

  private static final String KEYS = "kv=";
  private static final String BACKUP = "quorate backup backup";
  private static final String RESTORE = "new-data";
  private static final String CLUSTER = "quorate cluster";
  private static final String SWITCHOVER = "quorate switchover";

  @AutoClose private final Workstation workstation;
  private final Terminal terminal;

  LocalClusterIT(@TempDir Path directory) throws IOException {
    workstation = new Workstation(directory);
    terminal = workstation.open();
  }

  @Test
  @Runs(page = README, blocks = KEYS)
  @Runs(
      page = BACKUPS,
      blocks = {BACKUP, RESTORE})
  @Runs(page = DEPLOY, blocks = CLUSTER)
  @Runs(page = MEMBERSHIP)
  @Runs(page = UPGRADE, blocks = SWITCHOVER)
  void threeNodesAreOperatedAsPrinted() throws IOException {
    operate(3);
  }

  @Test
  @Tag("soak")
  @Timeout(600)
  void sixNodesAreOperatedAsPrinted() throws IOException {
    operate(6);
  }

  private void operate(int nodes) throws IOException {
    Terminal cluster = workstation.startCluster(ShellBlock.of(DEPLOY, CLUSTER), nodes);
    assertThat(terminal.run(ShellBlock.of(README, KEYS))).contains("}me{", "files/readme");
    terminal.run(ShellBlock.of(BACKUPS, BACKUP));
    moveLeadership();
    changeMembers(nodes);
    assertHasReadme(leader());

    cluster.close();
    restore(nodes);
  }

  private void moveLeadership() {
    terminal.run(ShellBlock.of(UPGRADE, SWITCHOVER));
    assertThat(leader().status().path("role").asText()).isEqualTo("leader");
  }

  /** The leader after the switchover. */
  private NodeClient leader() {
    return workstation.client(1);
  }

  private void changeMembers(int nodes) {
    ShellBlock add = ShellBlock.of(MEMBERSHIP, "--add");
    assertThat(terminal.attempt(add).status()).as("adding a node that does not run").isNotZero();
    assertThat(members()).hasSize(nodes);

    Terminal newNode = workstation.open();
    workstation.startNode(newNode, ShellBlock.of(MEMBERSHIP, "PORT=8086"), 6);
    terminal.run(add);
    terminal.run(ShellBlock.of(MEMBERSHIP, "--remove"));
    assertThat(members()).hasSize(nodes).contains(follower(6)).doesNotContain(follower(2));
    Eventually.asserted(
        () -> assertThat(workstation.client(2).readiness().status()).isEqualTo(503));

    try (Terminal spare = workstation.open()) {
      workstation.startNode(spare, ShellBlock.of(MEMBERSHIP, "SPARE_FOR"), 7);
      newNode.close();
      Eventually.asserted(
          Duration.ofMinutes(1),
          () ->
              assertThat(members())
                  .hasSize(nodes)
                  .contains(follower(7))
                  .doesNotContain(follower(6)));
      workstation.awaitReady(7);
      assertThat(workstation.client(7).value("files/readme", "consistency=local")).isPresent();
    }
  }

  private String follower(int lastDigit) {
    return "follower " + workstation.url(lastDigit);
  }

  /** The role and the URL of each member. */
  private List<String> members() {
    return leader().members().valueStream().map(LocalClusterIT::describe).toList();
  }

  private static String describe(JsonNode member) {
    return member.path("role").asText() + " " + member.path("url").asText();
  }

  private void restore(int nodes) throws IOException {
    ShellBlock restore = ShellBlock.of(BACKUPS, RESTORE);
    terminal.type("mv backup elsewhere");
    try (Terminal withoutBackup = workstation.withCluster(workstation.open(), nodes)) {
      assertThat(withoutBackup.attempt(restore).status()).as("without a backup").isNotZero();
    }
    terminal.type("mv elsewhere backup");

    workstation.startCluster(restore, nodes);
    assertHasReadme(workstation.client(0));
  }

  private void assertHasReadme(NodeClient node) throws IOException {
    String readme = Files.readString(workstation.file(README));
    Eventually.asserted(() -> assertThat(node.value("files/readme", "")).contains(readme));
  }
}
