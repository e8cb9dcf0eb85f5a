package io.quorate.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.json.JsonValue;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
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
    JsonValue status = JsonValue.parseObject(json.getBytes(StandardCharsets.UTF_8));
    return KillableNodes.showsFullRecovery(Objects.requireNonNull(status), 3);
  }
}
