package io.quorate.it.undo;

import static io.quorate.it.undo.LedgerClient.item;
import static io.quorate.it.undo.LedgerClient.putItem;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Revision;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.upgrade.ReleasedJars;
import io.quorate.it.upgrade.Releases;
import io.quorate.it.upgrade.Releases.Release;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** This release's commands with the last release's nodes, and the backup files of every release. */
@ExtendWith(ReleasedJars.class)
final class UndoAcrossReleasesIT {

  @RegisterExtension private final Nodes nodes = new Nodes();
  @RegisterExtension private final BackupProcesses backups = new BackupProcesses(nodes);

  @Test
  void nodesThatAreNotUpgradedAreBackedUpThroughAFailoverAndReverted() {
    Cluster cluster =
        Releases.start(
            nodes, Releases.LAST, Releases.LAST, ClusterPlan.withDisks(2).withElections());
    var ledger = new Ledger();
    var client = new LedgerClient(cluster.nodes(), ledger);
    client.put("config/a", "in the base");
    Path file = nodes.directory().resolve("ordinary.backup");
    cluster.awaitSettled().leader().client().snapshot(file);
    BackupFolder folder = backups.folder();
    backups.start(folder, cluster.nodes());
    folder.awaitBase();
    Revision good =
        client.batch(
            List.of(
                putItem("config/b", "in a batch"),
                item("add", "config/count").put("amount", 7),
                putItem("config/lease", "held").put("ttl", "1d"),
                putItem("config/attached", "held").put("lease", "config/lease")));

    cluster.awaitSettled().leader().kill();
    client.release("config/lease", List.of("config/attached"));
    client.batch(List.of(item("delete", "config/a"), putItem("config/b", "overwritten")));
    folder.awaitWrite(client.put("config/c", "new"));

    assertThat(folder.verify().path("gaps")).isEmpty();
    ledger
        .writes()
        .forEach(write -> ledger.assertStateAt(write.last(), folder.stateAt(write.last())));
    ledger.assertStateAt(
        good,
        States.exportedBy(
            Commands.runUnderOneLeader(cluster, "export", "--from", file, "--at", good)));
    Commands.runUnderOneLeader(
            cluster, "revert", "config/", "--from", folder.path(), "--at", good, "--yes")
        .printedWith(0);
    assertThat(States.servedBy(cluster.awaitLeader().leader()))
        .isEqualTo(ledger.revertedTo(good, "config/", ledger.stateAt(ledger.newest())));
  }

  /** The file was taken before an upgrade, and the accident happens after it. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "THIS")
  @Tag("soak")
  void backupFileOfAnEarlierReleaseIsContinuedWithTheNodesWrites(Release earlier) {
    ProcessNode node = Releases.node(nodes, "node", earlier, SingleNode.PLAN.nodeVariables());
    put(node, "config/a", "in the file");
    String inFile = put(node, "config/b", "in the file");
    Path file = nodes.directory().resolve("earlier.backup");
    node.client().snapshot(file);
    node.terminate();
    node.awaitExit();
    node.runFrom(Release.THIS.jar());
    node.start();
    String good = put(node, "config/b", "after the file");
    List<ProcessNode> cluster = List.of(node);
    Commands.run(cluster, "delete", "--prefix", "config/").printedWith(0);

    assertThat(States.exportedBy(Commands.offline("export", "--from", file, "--at", inFile)))
        .isEqualTo(state("in the file", "in the file"));
    assertThat(
            Commands.rows(Commands.run(cluster, "history", "config/b", "--from", file, "--json")))
        .extracting(row -> row.path("value").asText(row.required("event").asText()))
        .containsExactly("in the file", "after the file", "delete");
    Commands.run(cluster, "revert", "config/", "--from", file, "--at", good, "--yes")
        .printedWith(0);
    assertThat(States.servedBy(node)).isEqualTo(state("in the file", "after the file"));
  }

  private static Map<String, Value> state(String a, String b) {
    return Map.of("config/a", Value.plain(a), "config/b", Value.plain(b));
  }

  /** A write without a sequence, which the first releases do not know. Returns its revision. */
  private static String put(ProcessNode node, String key, String value) {
    Eventually.asserted(() -> assertThat(node.client().readiness().status()).isEqualTo(200));
    WriteResult result = node.client().put(key, value, "");
    assertThat(result.status()).as("%s", result).isEqualTo(200);
    return result.revision();
  }
}
