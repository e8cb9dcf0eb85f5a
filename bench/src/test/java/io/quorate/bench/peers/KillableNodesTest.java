package io.quorate.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.charts.json.Json;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class KillableNodesTest {
  @Test
  void recoveryNeedsStreamingFollowersAndFullFaultTolerance() {
    assertThat(threeNodesRecovered("streaming", 1)).isTrue();
    assertThat(threeNodesRecovered("streaming", 0)).isFalse();
    assertThat(threeNodesRecovered("connecting", 1)).isFalse();
  }

  private static boolean threeNodesRecovered(String state, int tolerated) {
    String json =
        "{\"followers\":[{\"state\":\"streaming\"},{\"state\":\""
            + state
            + "\"}],\"failures_tolerated\":"
            + tolerated
            + "}";
    JsonNode status = Json.parse(json.getBytes(StandardCharsets.UTF_8));
    return KillableNodes.showsFullRecovery(status, 3);
  }
}
