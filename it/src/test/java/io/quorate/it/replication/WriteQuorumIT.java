package io.quorate.it.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.VersionedValue;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.RecordingWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A leader with five followers, two of which are paused. */
@Tag("tls")
final class WriteQuorumIT {

  private static final String KEY = "account/7";

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void clusterWithTwoOfFiveFollowersPausedConfirmsByThreeButNotByFour() {
    Cluster cluster = nodes.processes(ClusterPlan.of(5).with("LINK_TIMEOUT_MS", "3000"));
    NodeClient leader = cluster.leader().client();
    History history = new History();
    RecordingWriter writer = new RecordingWriter(leader, history);
    WriteResult before = writer.put(KEY, "before", "w=5");
    assertThat(before.status()).isEqualTo(200);
    cluster.follower(2).pause();
    cluster.follower(4).pause();

    WriteResult four = writer.put(KEY, "by four", "w=4&timeout=1s");
    assertThat(four.status()).isEqualTo(504);
    assertThat(four.outcome()).isEqualTo("unconfirmed");
    assertThat(four.acknowledged()).isEqualTo(3);
    assertThat(four.required()).isEqualTo(4);
    assertThat(four.location()).isEqualTo("/v1/writes/" + four.revision());
    assertHeldByTheThreeRunningFollowers(cluster, four);
    assertThat(leader.get(KEY, "consistency=confirmed"))
        .contains(new VersionedValue("before", before.epoch(), before.version()));

    assertThat(writer.put("other", "by three", "w=3").status()).isEqualTo(200);
    assertRefusedOnceTheLeaderKnows(cluster, writer);

    cluster.follower(2).resume();
    cluster.follower(4).resume();
    Eventually.asserted(
        () -> assertThat(report(leader, four).path("confirmed").asBoolean()).isTrue());
    assertThat(leader.get(KEY, "consistency=confirmed"))
        .contains(new VersionedValue("by four", four.epoch(), four.version()));
    Eventually.asserted(() -> assertThat(report(leader, four).path("acks").asInt()).isEqualTo(5));
    cluster.awaitStreaming();
    assertThat(writer.put("other", "by four again", "w=4").status()).isEqualTo(200);
    HistoryAssertions.assertConvergedAndConsistent(cluster, history);
  }

  /**
   * {@code /v1/writes} lists exactly the three running followers, and each of them returns the
   * write.
   */
  private static void assertHeldByTheThreeRunningFollowers(Cluster cluster, WriteResult write) {
    JsonNode report = report(cluster.leader().client(), write);
    assertThat(report.path("confirmed").asBoolean()).isFalse();
    assertThat(report.path("acks").asInt()).isEqualTo(3);
    assertThat(report.path("required").asInt()).isEqualTo(4);
    List<String> holders = new ArrayList<>();
    for (JsonNode follower : report.path("followers")) {
      if (follower.path("acknowledged").asBoolean()) {
        holders.add(follower.path("id").asText());
      }
    }
    List<NodeHandle> running =
        List.of(cluster.follower(1), cluster.follower(3), cluster.follower(5));
    assertThat(holders).containsExactlyElementsOf(running.stream().map(NodeHandle::id).toList());
    Optional<VersionedValue> written =
        Optional.of(new VersionedValue("by four", write.epoch(), write.version()));
    for (NodeHandle follower : running) {
      assertThat(follower.client().get(KEY, "consistency=local")).isEqualTo(written);
    }
    assertThat(cluster.leader().client().get(KEY, "consistency=local")).isEqualTo(written);
  }

  /**
   * A write with an unreachable quorum gets no version, and the response reports it as not applied.
   */
  private static void assertRefusedOnceTheLeaderKnows(Cluster cluster, RecordingWriter writer) {
    NodeClient leader = cluster.leader().client();
    cluster.awaitState(cluster.follower(2), "probing");
    cluster.awaitState(cluster.follower(4), "probing");
    long lastVersion = leader.status().path("last_version").asLong();
    WriteResult refused = writer.put("refused", "by four", "w=4");
    assertThat(refused.status()).isEqualTo(503);
    assertThat(refused.outcome()).isEqualTo("not_applied");
    assertThat(refused.version()).isZero();
    assertThat(leader.status().path("last_version").asLong()).isEqualTo(lastVersion);
    assertThat(leader.get("refused", "consistency=local")).isEmpty();
    assertThat(writer.put("other", "by three still", "w=3").status()).isEqualTo(200);
  }

  private static JsonNode report(NodeClient leader, WriteResult write) {
    return leader.writeReport(write.revision()).json();
  }
}
