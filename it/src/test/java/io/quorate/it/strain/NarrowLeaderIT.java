package io.quorate.it.strain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Eventually;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A leader whose followers all lag steps down only if the links between those are wider. */
final class NarrowLeaderIT {
  private static final String STEPS_DOWN = "its links are too narrow";
  private static final int BYTES_PER_SECOND = 100_000;
  private static final String TEN_SECONDS_OF_DATA = "v".repeat(10 * BYTES_PER_SECOND);

  @RegisterExtension private final Nodes nodes = new Nodes();
  @TempDir private Path directory = Path.of("");

  @Test
  void leaderWithNarrowLinksIsReplacedAndCatchesUpLater() {
    var throttles = new Throttles(directory);
    ProcessCluster cluster = start(throttles);
    ProcessNode narrow = cluster.leader();
    assertThat(narrow.client().put("before", "kept", "").status()).isEqualTo(200);

    throttles.narrowLinks(narrow, BYTES_PER_SECOND / 2);
    Eventually.asserted(
        () -> {
          narrow.client().put("large", TEN_SECONDS_OF_DATA, "");
          assertThat(narrow.printed()).contains(STEPS_DOWN);
        });

    NodeClient other = cluster.follower(1).client().forwarding();
    Eventually.asserted(() -> assertThat(other.put("after", "new", "").status()).isEqualTo(200));
    assertThat(other.value("before", "consistency=confirmed")).contains("kept");
    throttles.liftAll();
    Eventually.asserted(() -> assertThat(narrow.client().value("after", "")).contains("new"));
  }

  @Test
  void leaderStaysIfAllLinksAreNarrow() {
    var throttles = new Throttles(directory);
    ProcessCluster cluster = start(throttles);
    NodeClient leader = cluster.leader().client();
    throttles.narrowLinks(cluster.follower(1), BYTES_PER_SECOND);
    throttles.narrowLinks(cluster.follower(2), BYTES_PER_SECOND);

    Eventually.asserted(
        () -> {
          leader.put("large", TEN_SECONDS_OF_DATA, "");
          assertThat(cluster.leader().printed()).contains("is not clearly wider");
        });
    throttles.liftAll();
    Eventually.asserted(() -> assertThat(leader.put("small", "v", "").status()).isEqualTo(200));

    assertThat(cluster.leader().printed()).doesNotContain(STEPS_DOWN);
  }

  private ProcessCluster start(Throttles throttles) {
    return nodes.processes(throttles.attach(ClusterPlan.withDisks(2).withElections()));
  }
}
