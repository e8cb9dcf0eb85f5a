package io.quorate.it.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.process.ProcessNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** MIN_WRITE_QUORUM: at least that many followers hold each confirmed write. */
@Tag("soak")
final class MinWriteQuorumIT {

  private static final String MIN_QUORUM = "MIN_WRITE_QUORUM";
  private static final ClusterPlan PLAN =
      ClusterPlan.withDisks(2).everywhere(MIN_QUORUM, "2").with("WRITE_QUORUM", "2");

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void leaderRefusesWritesBelowTheMinimumAndADataDirectoryKeepsItsMinimum() {
    ProcessCluster cluster = nodes.processes(PLAN);
    NodeClient leader = cluster.leader().client();
    assertThat(leader.status().path("min_write_quorum").asInt()).isEqualTo(2);

    WriteResult below = leader.put("key", "by one", "w=1");
    assertThat(below.status()).isEqualTo(400);
    assertThat(below.outcome()).isEqualTo("not_applied");
    assertThat(leader.put("key", "by none", "w=0").status()).isEqualTo(200);
    assertThat(leader.put("key", "by both", "").status()).isEqualTo(200);

    ProcessNode follower = cluster.follower(1);
    follower.kill();
    ProcessNode other =
        nodes.unstarted(
            "other-floor", PLAN.everywhere(MIN_QUORUM, "1").variablesOfFollower(), follower.disk());
    other.spawn();
    assertThat(other.awaitExit()).isIn(1, 2);
    assertThat(other.printed().lines().filter(line -> line.contains(MIN_QUORUM)))
        .as(other.printed())
        .singleElement()
        .asString()
        .contains("1", "2");
    follower.start();
    cluster.awaitStreaming();
    Replicas.assertConverged(cluster);
  }

  @Test
  void leaderWithAMinimumOfTwoServesOnlyOnceBothFollowersEnterItsEpoch() {
    ProcessCluster cluster = nodes.processes(PLAN);
    NodeClient leader = cluster.leader().client();
    assertThat(leader.put("key", "by both", "").status()).isEqualTo(200);
    cluster.nodes().parallelStream().forEach(NodeHandle::kill);
    cluster.leader().start();
    cluster.follower(1).start();

    // The leader has enough votes, but one follower in its epoch is too few to confirm a write.
    WriteResult refused = leader.put("key", "by one", "w=2");
    assertThat(refused.status()).isEqualTo(503);
    assertThat(refused.outcome()).isEqualTo("not_applied");
    assertThat(leader.read("key", "consistency=confirmed").status()).isEqualTo(503);

    cluster.follower(2).start();
    cluster.awaitLeader().awaitStreaming();
    assertThat(leader.value("key", "consistency=confirmed")).contains("by both");
    Replicas.assertConverged(cluster);
  }
}
