package io.quorate.it.undo;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Revision;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.util.CommandRun;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Writes that reach the backup, and that a failover then loses. The ledger never has them. */
final class LostWritesIT {

  private static final String LOST = "only on the leader";

  /** The leader accepts writes although its followers fall behind. */
  private static final ClusterPlan PLAN =
      ClusterPlan.withDisks(2).everywhere("LINK_TIMEOUT_MS", "120000");

  @RegisterExtension private final Nodes nodes = new Nodes();
  @RegisterExtension private final BackupProcesses backups = new BackupProcesses(nodes);
  private final Ledger ledger = new Ledger();

  @Test
  void noStateHasTheUnconfirmedWriteOfALeadersSnapshot() {
    Cluster cluster = nodes.processes(PLAN);
    LedgerClient client = new LedgerClient(cluster.nodes(), ledger);
    Revision confirmed = client.put("key", "confirmed");
    holdBackWrites(cluster);
    WriteResult lost = cluster.leader().client().put("key", LOST, "w=1&timeout=10ms");
    assertThat(lost.outcome()).as("%s", lost).isEqualTo("unconfirmed");

    BackupFolder folder = backups.folder();
    backups.start(folder, cluster.nodes());
    Eventually.asserted(
        () -> assertThat(folder.files("*.unfinished")).anyMatch(LostWritesIT::hasLostValue));
    assertNoStateHasTheLostValue(folder, confirmed, lost.revision());
    failOver(cluster);
    Revision after = client.put("other", "after the failover");

    folder.awaitWrite(after);
    ledger.assertStateAt(after, States.servedBy(cluster.follower(1)));
    ledger.assertStateAt(after, folder.stateAt(after));
    assertNoStateHasTheLostValue(folder, confirmed, lost.revision(), folder.awaitBase());
    assertThat(folder.files("*.base")).isNotEmpty().noneMatch(LostWritesIT::hasLostValue);
  }

  @Test
  void writeWithoutAQuorumIsInNoStateAfterTheFailoverThatLostIt() {
    Cluster cluster = nodes.processes(PLAN);
    LedgerClient client = new LedgerClient(cluster.nodes(), ledger);
    BackupFolder folder = backups.folder();
    backups.start(folder, cluster.nodes());
    folder.awaitBase();
    Revision before = client.put("key", "confirmed");
    holdBackWrites(cluster);
    WriteResult lost = cluster.leader().client().put("key", LOST, "w=0");
    assertThat(lost.status()).as("%s", lost).isEqualTo(200);
    folder.awaitWrite(Revision.parse(lost.revision()));
    assertThat(folder.newestState()).containsEntry("key", Value.plain(LOST));

    failOver(cluster);
    Revision after = client.put("other", "after the failover");
    Revision last = client.put("other", "later still");

    folder.awaitWrite(last);
    ledger.assertStateAt(last, States.servedBy(cluster.follower(1)));
    ledger.assertStateAt(last, folder.newestState());
    ledger.assertStateAt(before, folder.stateAt(before));
    assertNoStateHasTheLostValue(folder, after, last);
  }

  /** Delays this leader's writes by a minute. Heartbeats are not delayed, so it still serves. */
  private static void holdBackWrites(Cluster cluster) {
    String delays =
        cluster.followers().stream()
            .map(node -> "\"" + node.id() + "\":{\"min_delay_ms\":60000,\"max_delay_ms\":60000}")
            .collect(joining(","));
    Response patched = cluster.leader().client().patchConfig("{\"followers\":{" + delays + "}}");
    assertThat(patched.status()).as("%s", patched).isEqualTo(200);
  }

  private static void failOver(Cluster cluster) {
    cluster.leader().kill();
    Leadership.promote(cluster, cluster.follower(1));
  }

  /** The folder may refuse these moments, but must not have the lost value at any of them. */
  private static void assertNoStateHasTheLostValue(BackupFolder folder, Object... moments) {
    for (Object moment : moments) {
      CommandRun export = folder.export(moment);
      assertThat(export.exitStatus()).as("%s", export).isIn(0, 1);
      assertThat(export.out()).as("the state at %s", moment).doesNotContain(LOST);
    }
  }

  private static boolean hasLostValue(Path file) {
    return Unchecked.get(() -> Files.readString(file, ISO_8859_1)).contains(LOST);
  }
}
