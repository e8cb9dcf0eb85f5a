package io.quorate.it.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Eventually;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Something deletes the data directories of running nodes. */
final class DeletedFilesIT {
  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  @Timeout(120)
  void leaderStepsDownAndABackupOutlastsTheLossOfAllFiles(@TempDir Path directory) {
    ProcessCluster cluster = nodes.processes(ClusterPlan.withDisks(2).withElections());
    cluster.awaitStreaming();
    NodeHandle first = cluster.leader();
    first.client().put("before", "kept", "w=all");

    delete(first);
    awaitNoticed(first);
    NodeHandle second = cluster.awaitLeader().leader();
    assertThat(second).isNotEqualTo(first);
    Eventually.asserted(
        () -> assertThat(second.client().put("after", "kept", "", "once").status()).isEqualTo(200));

    cluster.followers().forEach(DeletedFilesIT::delete);
    cluster.followers().forEach(DeletedFilesIT::awaitNoticed);
    Response refused = second.client().put("late", "lost", "", "late");
    assertThat(refused.status()).as("%s", refused).isIn(503, 507);
    Path backup = directory.resolve("backup");
    Eventually.asserted(() -> first.client().snapshot(directory.resolve("older")));
    Eventually.asserted(() -> second.client().snapshot(backup));
    assertThat(backup)
        .content(StandardCharsets.ISO_8859_1)
        .contains("before", "after")
        .doesNotContain("late");
    assertThat(cluster.nodes()).allMatch(NodeHandle::isRunning);
  }

  private static void delete(NodeHandle node) {
    ((ProcessNode) node).disk().wipe();
  }

  private static void awaitNoticed(NodeHandle node) {
    Eventually.asserted(
        () -> {
          Response readiness = node.client().readiness();
          assertThat(readiness.status()).isEqualTo(503);
          assertThat(node.client().status().path("durability").path("data_dir").asBoolean(true))
              .isFalse();
          assertThat(node.printed()).contains("was deleted from");
        });
  }
}
