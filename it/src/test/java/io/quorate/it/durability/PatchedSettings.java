package io.quorate.it.durability;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Eventually;

/** Changes the settings that leaders inherit, and checks that later leaders use them. */
final class PatchedSettings {

  private int writeQuorum;
  private int maxDelayMillis;

  /** Gives each setting a value that differs from its current one, until the leader returns 200. */
  void change(Cluster cluster) {
    JsonNode before = settings(cluster.leader());
    writeQuorum = (before.path("write_quorum").asInt() + 1) % cluster.nodes().size();
    maxDelayMillis = maxDelayMillis % 3 + 1;
    String patch = "{\"write_quorum\":" + writeQuorum + ",\"max_delay_ms\":" + maxDelayMillis + "}";
    Eventually.asserted(
        () -> {
          Response response = cluster.leader().client().patchConfig(patch);
          assertThat(response.status()).as("%s: %s", patch, response).isEqualTo(200);
        });
  }

  void assertUsedBy(NodeHandle leader) {
    JsonNode settings = settings(leader);
    assertThat(settings.path("write_quorum").asInt(-1))
        .as("quorum of %s", leader.name())
        .isEqualTo(writeQuorum);
    assertThat(settings.path("max_delay_ms").asInt(-1))
        .as("delay of %s", leader.name())
        .isEqualTo(maxDelayMillis);
  }

  private static JsonNode settings(NodeHandle leader) {
    return leader.client().request("/v1/config").json();
  }
}
