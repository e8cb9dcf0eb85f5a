package io.quorate.it.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.client.Revision;
import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.process.ProcessNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One folder, and the clusters that come after the one whose backup it holds. */
@Tag("tls")
final class RestoredClusterIT {

  @RegisterExtension private final Nodes nodes = new Nodes();
  @RegisterExtension private final BackupProcesses backups = new BackupProcesses(nodes);

  @Test
  void backupGoesOnAfterARestoreInPlaceWithoutMixingTheTimes() {
    ProcessCluster cluster = nodes.processes(ClusterPlan.withDisks(2).withElections());
    BackupFolder folder = backups.folder();
    BackupProcess backup = backups.start(folder, cluster.nodes());
    folder.awaitBase();
    var abandoned = new Ledger();
    var client = new LedgerClient(cluster.nodes(), abandoned);
    client.put("kept", "from the start");
    Revision chosen = client.put("deleted", "by accident");
    var continued = new Ledger();
    abandoned.writes().forEach(continued::add);
    client.delete("deleted");
    // The abandoned time has a later epoch than the state that is restored.
    failOver(cluster);
    client.put("abandoned", "after the accident");
    folder.awaitWrite(abandoned.newest());

    List<ProcessNode> members = List.of(cluster.leader(), cluster.follower(1), cluster.follower(2));
    members.forEach(NodeHandle::destroy);
    for (ProcessNode node : members) {
      node.wipe();
      assertThat(folder.restore(chosen, node.disk().path())).isEqualTo(chosen);
    }
    members.forEach(ProcessNode::spawn);
    members.forEach(ProcessNode::awaitListening);

    Cluster restored = cluster.awaitSettled();
    continued.assertStateAt(chosen, States.servedBy(restored.leader()));
    backup.awaitEvent("gap");
    var laterClient = new LedgerClient(members, continued);
    Revision first = laterClient.put("kept", "after the restore");
    assertThat(first.epoch()).isGreaterThan(abandoned.newest().epoch());
    folder.awaitWrite(first);
    Revision second = laterClient.put("new", "after the restore");
    folder.awaitWrite(second);
    Replicas.assertConvergedUnderAnyLeader(restored);

    JsonNode report = folder.verify();
    assertThat(report.required("gaps")).as("%s", report).hasSize(1);
    continued.assertStateAt(second, folder.stateAt(second));
    continued.assertStateAt(second, folder.newestState());
    abandoned.assertStateAt(chosen, folder.stateAt(chosen));
    abandoned.assertStateAt(abandoned.newest(), folder.stateAt(abandoned.newest()));
  }

  private static void failOver(Cluster cluster) {
    cluster.awaitSettled().leader().kill();
    cluster.awaitLeader();
  }

  /** The new cluster has the old one's address and revisions, so only its ID tells them apart. */
  @Test
  void unrelatedClusterIsRefusedByARunningBackupAndByANewOne() {
    ProcessNode node = nodes.unstarted("node", SingleNode.PLAN);
    node.start();
    BackupFolder folder = backups.folder();
    BackupProcess running = backups.start(folder, List.of(node));
    folder.awaitBase();
    Revision own = new LedgerClient(List.of(node), new Ledger()).put("key", "own");
    folder.awaitWrite(own);

    node.kill();
    node.wipe();
    node.start();
    var stranger = new LedgerClient(List.of(node), new Ledger());
    stranger.put("key", "unrelated");
    stranger.put("another", "unrelated");

    assertThat(running.awaitExit()).isEqualTo(1);
    BackupProcess restarted = backups.start(folder, List.of(node));
    assertThat(restarted.awaitExit()).isEqualTo(1);
    assertThat(restarted.printed()).contains(Leadership.clusterId(node));
    assertThat(folder.newestState()).isEqualTo(Map.of("key", Value.plain("own")));
  }
}
