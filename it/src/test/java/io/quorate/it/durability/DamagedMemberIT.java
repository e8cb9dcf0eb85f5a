package io.quorate.it.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.RecordingWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Members that start with a bad byte in their log. */
@Tag("tls")
final class DamagedMemberIT {

  private static final String VALUE = "the value that goes bad";

  @RegisterExtension private final Nodes nodes = new Nodes();

  private final History history = new History();

  @Test
  void damagedNodeIsRefilledOnlyWhileItsClusterHasALeader() throws IOException {
    ProcessCluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    ProcessNode leader = cluster.leader();
    ProcessNode follower = cluster.follower(1);
    RecordingWriter writer = new RecordingWriter(leader.client(), history);
    assertThat(writer.put("key", VALUE, "w=2").status()).isEqualTo(200);
    assertThat(writer.put("later", "intact", "w=2").status()).isEqualTo(200);
    Eventually.asserted(
        () -> assertThat(follower.client().status().hasNonNull("cluster_id")).isTrue());

    follower.kill();
    assertRefilled(cluster, follower, follower.disk().damage(VALUE).file());

    leader.kill();
    Path file = leader.disk().damage(VALUE).file();
    leader.spawn();
    assertThat(leader.awaitExit()).isEqualTo(1);
    assertThat(leader.printedSinceStart())
        .contains("does not start: " + file.getFileName() + ", byte ", "no leader of its cluster");

    assertRefilled(Leadership.promote(cluster, cluster.follower(2)), leader, file);
  }

  private void assertRefilled(Cluster cluster, ProcessNode node, Path file) throws IOException {
    Path before = Files.copy(file, nodes.directory().resolve(node.name() + ".segment"));
    node.start();
    Eventually.asserted(() -> assertThat(node.client().readiness().status()).isEqualTo(200));
    cluster.awaitStreaming();

    HistoryAssertions.assertConvergedAndConsistent(cluster, history);
    Path aside = file.resolveSibling("damaged-1");
    assertThat(Files.mismatch(before, aside.resolve(file.getFileName()))).isEqualTo(-1);
    assertThat(node.printedSinceStart()).contains("set aside in " + aside);
    assertThat(node.client().request("/metrics").text()).contains("quorate_damaged_directories 1");
    Files.delete(before);
  }
}
