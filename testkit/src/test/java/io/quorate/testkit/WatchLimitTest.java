package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.client.QuorateClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class WatchLimitTest {
  @Test
  @Tag("slow")
  void clusterHoldsAsManyWatchesAsItsNodesTogether() {
    try (QuorateCluster cluster = QuorateCluster.builder(3).variable("MAX_WATCHES", "1").start()) {
      QuorateClient client = cluster.client();
      List<String> seen = new CopyOnWriteArrayList<>();
      for (int watch = 0; watch < 3; watch++) {
        client.put("k" + watch, "before");
        client.watchKey("k" + watch, events -> seen.add(events.get(0).entry().text()));
      }
      for (int watch = 0; watch < 3; watch++) {
        client.put("k" + watch, "after");
      }
      await().atMost(Duration.ofMinutes(1)).until(() -> seen.size() >= 3);
      assertThat(seen).containsExactly("after", "after", "after");
    }
  }
}
