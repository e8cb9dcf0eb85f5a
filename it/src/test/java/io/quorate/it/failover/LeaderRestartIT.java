package io.quorate.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.ReadLoad;
import io.quorate.it.support.workload.RecordingWriter;
import io.quorate.it.support.workload.WriteLoad;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** When a leader without a disk begins to lead, and when it refuses to. */
@Tag("tls")
final class LeaderRestartIT {

  private static final int WRITES = 10;

  @RegisterExtension private final Nodes nodes = new Nodes();
  private final History history = new History();

  @Test
  void leaderRestartedEmptyRefusesToLeadAndNamesWhatFollowersHold() {
    Cluster cluster = nodes.processes(ClusterPlan.of(2).with("WRITE_QUORUM", "all"));
    NodeClient leader = cluster.leader().client();
    RecordingWriter writer = new RecordingWriter(leader, history);
    for (int key = 1; key <= WRITES; key++) {
      assertThat(writer.put("key-" + key, "kept", "").status()).isEqualTo(200);
    }
    cluster.leader().kill();
    cluster.leader().start();

    Eventually.asserted(
        () -> {
          Response readiness = leader.readiness();
          assertThat(readiness.status()).isEqualTo(503);
          for (NodeHandle follower : cluster.followers()) {
            assertThat(readiness.detail())
                .contains(follower.id() + " holds mutations through 1." + WRITES);
          }
        });
    WriteResult refused = writer.put("key-1", "of an empty leader", "w=0");
    assertThat(refused.status()).isEqualTo(503);
    assertThat(refused.outcome()).isEqualTo("not_applied");
    for (NodeHandle follower : cluster.followers()) {
      assertThat(follower.client().value("key-1", "consistency=local")).contains("kept");
      assertThat(follower.client().status().path("keys").asInt()).isEqualTo(WRITES);
    }
    HistoryAssertions.assertConsistent(cluster.followers(), history);

    cluster.followers().forEach(NodeHandle::kill);
    cluster.followers().forEach(NodeHandle::start);
    Eventually.asserted(() -> assertThat(leader.readiness().status()).isEqualTo(200));
    cluster.awaitStreaming();
    assertThat(leader.put("key-1", "begun anew", "").status()).isEqualTo(200);
    assertThat(leader.get("key-2", "")).isEqualTo(Optional.empty());
    Replicas.assertConverged(cluster);
  }

  @Test
  void followersHoldAllWritesConfirmedByBothAfterTheLeaderIsKilled() {
    Cluster cluster = nodes.processes(ClusterPlan.of(2));
    NodeHandle leader = cluster.leader();
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 20, 4, 2).withDeletes(20);
    try (WriteLoad load = WriteLoad.start(leader.client(), shape, history);
        ReadLoad readers = ReadLoad.start(cluster, shape, history)) {
      load.awaitConfirmed(300);
      readers.awaitReads(leader, 50);
      leader.kill();
      Eventually.asserted(
          () ->
              assertThat(load.failures())
                  .hasSizeGreaterThan(20)
                  .isSubsetOf(WriteResult.NO_RESPONSE, WriteResult.UNSENT)
                  .contains(WriteResult.UNSENT));
      cluster.followers().forEach(follower -> readers.awaitReads(follower, 50));
      load.stop();
      readers.stop();
    }
    // Not compared with each other: one may have a write that nobody confirmed.
    cluster
        .followers()
        .forEach(follower -> HistoryAssertions.assertConsistent(List.of(follower), history));
  }

  @Test
  void followerWithAnUnresolvableNameIsTreatedAsUnreachable() {
    String unresolvable = Access.scheme() + "follower-without-address.invalid:8080";
    Cluster cluster =
        nodes.processes(
            ClusterPlan.of(1).withUnstartedFollower(unresolvable).with("WRITE_QUORUM", "1"));
    NodeClient leader = cluster.leader().client();

    assertThat(leader.readiness().status()).isEqualTo(200);
    assertThat(leader.put("key", "by one", "w=1").status()).isEqualTo(200);
    WriteResult byTwo = leader.put("key", "by two", "w=2");
    assertThat(byTwo.status()).isEqualTo(503);
    assertThat(byTwo.outcome()).isEqualTo("not_applied");
    assertThat(leader.put("key", "by three", "w=3").status()).isEqualTo(400);
    assertThat(leader.status().path("followers")).hasSize(2);
    assertThat(leader.status().path("followers").path(1).path("url").asText())
        .isEqualTo(unresolvable);
    assertThat(leader.status().path("followers").path(1).path("state").asText())
        .isEqualTo("probing");
  }
}
