package io.quorate.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.ExitStatus;
import io.quorate.it.Nodes;
import io.quorate.it.support.process.DiskDirectory;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.CommandRun;
import io.quorate.it.support.util.Eventually;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Follows the page on disaster recovery, and checks what each step keeps and loses. The disasters
 * also show whether the rebuild of a node spares the last copy of a write.
 */
public final class DisasterRunbook {
  public static final String PAGE = "docs/operate/disaster-recovery.md";

  /** The node that the page promotes. */
  private static final int SURVIVOR = 2;

  /** A node that is missing in the forced promotion, and later returns with its disk. */
  private static final int RETURNING = 1;

  private static final String ON_ALL = "on-all-nodes";
  private static final String MISSED = "missed-by-the-survivor";
  private static final String AFTERWARDS = "after-the-promotion";
  private static final String ROLLBACK_FILES = "glob:**/rollback-*.jsonl";

  private final OperatedCluster cluster;
  private final Nodes spareMachines;
  private final Terminal terminal;
  private final List<Integer> others;

  /**
   * The cluster must have automatic failover.
   *
   * @param spareMachines runs the single nodes on which backups are restored
   */
  public DisasterRunbook(OperatedCluster cluster, Nodes spareMachines) {
    this.cluster = cluster;
    this.spareMachines = spareMachines;
    this.terminal = cluster.open();
    this.others = cluster.nodes().stream().filter(node -> node != SURVIVOR).toList();
  }

  public void follow() {
    assertThat(terminal.run(block("quorate status"))).contains("serving");
    loseTheQuorum();
    backUpTheSurvivor();
    forceAPromotion();
    bringBackTheOtherSide();
    rebuildWithEachStepFailing();
    loseAllOtherDisks();

    terminal.run(block("before-restore"));
    assertThat(keysIn("before-restore.snapshot")).containsExactly(AFTERWARDS, ON_ALL);
  }

  private void loseTheQuorum() {
    cluster.put(0, ON_ALL, "w=all");
    cluster.kill(SURVIVOR);
    cluster.put(0, MISSED, "w=" + (cluster.size() - 2));
    others.forEach(cluster::kill);
    cluster.start(SURVIVOR);

    int majority = cluster.size() / 2 + 1;
    awaitStatus("the election needs " + majority + " voters with intact data, and can reach 1");
  }

  private void backUpTheSurvivor() {
    terminal.run(block("survivor.snapshot"));

    assertThat(keysIn("survivor.snapshot")).containsExactly(ON_ALL);
  }

  private void forceAPromotion() {
    List<Integer> replaced = others.stream().filter(node -> node != RETURNING).toList();
    replaceDisks(replaced);

    terminal.run(block("--force"));

    cluster.awaitReady(replaced);
    cluster.put(SURVIVOR, AFTERWARDS, "");
    assertThat(keysOnSurvivor()).containsExactly(AFTERWARDS, ON_ALL);
    assertThat(cluster.client(SURVIVOR).status().path("unclean").asBoolean()).isTrue();
  }

  /** The stopped node has the earlier epoch of a split brain. */
  private void bringBackTheOtherSide() {
    terminal.replacing("/var/lib/quorate", "'" + cluster.dataOf(RETURNING) + "'");
    terminal.run(block("stopped-side"));
    assertThat(keysIn("stopped-side.snapshot")).containsExactly(MISSED, ON_ALL);

    cluster.start(RETURNING);

    cluster.awaitReady(cluster.nodes());
    assertThat(cluster.client(RETURNING).status().path("health").toString())
        .contains("writes_rolled_back");
    assertThat(cluster.dataOf(RETURNING)).isDirectoryContaining(ROLLBACK_FILES);
    assertThat(keysOnSurvivor()).containsExactly(AFTERWARDS, ON_ALL);
  }

  private void rebuildWithEachStepFailing() {
    cluster.createFile(RETURNING, "old");
    cluster.createFile(RETURNING, ".hidden");

    cluster
        .openForRebuildOf(RETURNING)
        .runFailingEachStep(
            cluster.rebuild(),
            List.of("ssh", "docker", "quorate"),
            failedCall -> {
              // Only this step comes after the deletion.
              if (!failedCall.startsWith("docker compose start")) {
                assertThat(cluster.dataOf(RETURNING).resolve("old")).as(failedCall).exists();
              }
              assertThat(keysOnSurvivor()).containsExactly(AFTERWARDS, ON_ALL);
            });

    cluster.start(RETURNING);
    cluster.awaitReady(cluster.nodes());
    Path rebuilt = cluster.dataOf(RETURNING);
    assertThat(rebuilt.resolve("old")).doesNotExist();
    assertThat(rebuilt.resolve(".hidden")).exists();
    assertThat(rebuilt).isDirectoryContaining(ROLLBACK_FILES);
    assertThat(cluster.client(RETURNING).value(AFTERWARDS, "consistency=local")).isPresent();
  }

  private void loseAllOtherDisks() {
    others.forEach(cluster::kill);
    replaceDisks(others);
    awaitStatus("has no data", "lease_expired");

    Command rebuild = cluster.openForRebuildOf(SURVIVOR).attempt(cluster.rebuild());
    assertThat(rebuild.status()).as("a rebuild of the last copy").isNotZero();
    assertThat(rebuild.printed()).contains("found no leader");

    cluster.start(SURVIVOR);
    awaitStatus("the election needs");
    terminal.run(block("--force"));

    cluster.awaitReady(cluster.nodes());
    assertThat(keysOnSurvivor()).containsExactly(AFTERWARDS, ON_ALL);
  }

  private void replaceDisks(List<Integer> stopped) {
    stopped.forEach(cluster::wipe);
    stopped.forEach(cluster::start);
  }

  private void awaitStatus(String... symptoms) {
    Eventually.asserted(
        () ->
            assertThat(terminal.attempt(block("quorate status")).printed())
                .contains("found no leader")
                .contains(symptoms));
  }

  private List<String> keysOnSurvivor() {
    return cluster.client(SURVIVOR).keys();
  }

  /** The keys of a node that is restored from this file in the terminal's directory. */
  private List<String> keysIn(String backup) {
    Path file = Path.of(terminal.type("pwd").strip(), backup);
    Path data = spareMachines.directory().resolve(backup + ".disk");
    CommandRun.of(Map.of(), "restore", file.toString(), "--data-dir", data.toString())
        .printedWith(ExitStatus.OK);
    // The node waits for one read lease before it serves.
    Map<String, String> variables = Map.of("ROLE", "leader", "LEASE_MS", "500");
    ProcessNode node = spareMachines.unstarted(backup, variables, new DiskDirectory(data));
    node.start();
    Eventually.asserted(() -> assertThat(node.client().readiness().status()).isEqualTo(200));
    List<String> keys = node.client().keys();
    node.kill();
    return keys;
  }

  private static ShellBlock block(String text) {
    return ShellBlock.of(PAGE, text);
  }
}
