package io.quorate.it.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.VersionedValue;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.RecordingWriter;
import io.quorate.loadgen.history.Violation.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the convergence check reports for replicas that differ. */
@Tag("tls")
final class ConvergenceIT {

  private static final int KEYS = 50;
  private static final String ALTERED = "key-17";

  @RegisterExtension private final Nodes nodes = new Nodes();
  private final History history = new History();

  @ParameterizedTest
  @ValueSource(strings = {"byte", "version"})
  void convergenceCheckNamesTheKeyAlteredOnAFollower(String what) {
    Cluster cluster = filledCluster();
    HistoryAssertions.assertConvergedAndConsistent(cluster, history);
    NodeHandle altered = cluster.follower(2);
    VersionedValue before = altered.client().get(ALTERED, "consistency=local").orElseThrow();
    altered.client().alter(ALTERED, what);
    assertThat(altered.client().get(ALTERED, "consistency=local"))
        .isPresent()
        .get()
        .isNotEqualTo(before);

    assertThat(altered.client().get(ALTERED, "")).as("a plain read").contains(before);
    assertThatThrownBy(() -> Replicas.assertContents(cluster, Map.of(ALTERED, Optional.of(before))))
        .hasMessageContaining("contents of " + altered.name());

    JsonNode result = cluster.leader().client().convergence("5s");

    assertThat(result.path("converged").toString()).as("%s", result).isEqualTo("false");
    assertThat(result.path("reason").asText()).isNotEmpty();
    assertThat(result.path("differences")).as("%s", result).hasSize(1);
    assertThat(result.path("differences").path(0).path("key").asText()).isEqualTo(ALTERED);
    JsonNode versions = result.path("differences").path(0).path("versions");
    assertThat(versions.path(cluster.leader().id()).asText())
        .isEqualTo(before.epoch() + "." + before.version());
    assertThat(versions.path(altered.id()).asText())
        .isEqualTo(before.epoch() + "." + (before.version() + (what.equals("version") ? 1 : 0)));
    assertThat(equal(result, cluster.follower(1))).isEqualTo("true");
    assertThat(equal(result, altered)).isEqualTo("false");

    assertThat(altered.client().readiness().status()).isEqualTo(503);
    JsonNode status = cluster.leader().client().status();
    String problems = status.path("health").toString();
    assertThat(problems).contains(altered.id() + " differs from the majority");
    assertThat(problems.contains(ALTERED))
        .as("keys are named only if every client may read them: %s", problems)
        .isNotEqualTo(status.path("access").path("clients_known").asBoolean());
    assertThatThrownBy(() -> HistoryAssertions.assertConsistent(cluster, history))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(Promise.WRITTEN + ": ")
        .hasMessageContaining(Promise.CONVERGED + ": ")
        .hasMessageContaining(altered.name())
        .hasMessageContaining(ALTERED + " = ")
        .hasMessageNotContaining("key-16");
  }

  @Test
  void unreachableFollowerMakesTheConvergenceCheckInconclusive() {
    Cluster cluster = filledCluster();
    NodeHandle killed = cluster.follower(1);
    killed.kill();

    JsonNode result = cluster.leader().client().convergence("300ms");

    assertThat(result.path("converged").toString()).as("%s", result).isEqualTo("null");
    assertThat(result.path("reason").asText()).contains(killed.id());
    assertThat(equal(result, killed)).isEqualTo("null");
    HistoryAssertions.assertConsistent(List.of(cluster.leader(), cluster.follower(2)), history);
  }

  private Cluster filledCluster() {
    Cluster cluster = nodes.processes(ClusterPlan.of(2));
    RecordingWriter writer = new RecordingWriter(cluster.leader().client(), history);
    for (int key = 0; key < KEYS; key++) {
      String value = "value " + key;
      assertThat(writer.put("key-" + key, value, "w=2").status()).isEqualTo(200);
    }
    return cluster;
  }

  private static String equal(JsonNode result, NodeHandle follower) {
    for (JsonNode compared : result.path("followers")) {
      if (compared.path("id").asText().equals(follower.id())) {
        return compared.path("equal").toString();
      }
    }
    throw new AssertionError(follower.name() + " is not named in " + result);
  }
}
