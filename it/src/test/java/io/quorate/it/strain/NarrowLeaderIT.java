package io.quorate.it.strain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.process.ProcessCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A leader whose own links are too narrow for its writes. */
final class NarrowLeaderIT {
  private static final int BYTES_PER_SECOND = 100_000;
  private static final String TEN_SECONDS_OF_DATA = "v".repeat(10 * BYTES_PER_SECOND);

  @RegisterExtension private final Nodes nodes = new Nodes();
  @TempDir private Path directory = Path.of("");

  @Test
  void leaderStays() {
    var throttles = new Throttles(directory);
    ProcessCluster cluster = start(throttles);
    NodeClient leader = cluster.leader().client();
    throttles.narrowLinks(cluster.leader(), BYTES_PER_SECOND / 2);

    assertThat(leader.put("large", TEN_SECONDS_OF_DATA, "timeout=60s").status()).isEqualTo(200);

    assertThat(cluster.leader().printed()).doesNotContain("steps down");
  }

  private ProcessCluster start(Throttles throttles) {
    return nodes.processes(throttles.attach(ClusterPlan.withDisks(2).withElections()));
  }
}
