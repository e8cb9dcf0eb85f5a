package io.quorate.it.strain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Eventually;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A leader whose own links are too narrow for its writes. */
final class NarrowLeaderIT {
  private static final int BYTES_PER_SECOND = 100_000;
  private static final String FOUR_SECONDS_OF_DATA = "v".repeat(4 * BYTES_PER_SECOND);

  @RegisterExtension private final Nodes nodes = new Nodes();
  @TempDir private Path directory = Path.of("");

  @Test
  void leaderStaysUntilAnOperatorSwitchesOverUnderLoad() {
    var throttles = new Throttles(directory);
    ProcessCluster cluster = start(throttles);
    ProcessNode narrow = cluster.leader();
    ProcessNode target = cluster.follower(1);
    throttles.narrowLinks(narrow, BYTES_PER_SECOND);
    AtomicBoolean writing = new AtomicBoolean(true);
    CompletableFuture<Void> load =
        CompletableFuture.runAsync(
            () -> {
              while (writing.get()) {
                narrow.client().put("load", FOUR_SECONDS_OF_DATA, "timeout=3s");
              }
            });
    try {
      Eventually.asserted(
          () ->
              assertThat(narrow.client().put("w0", FOUR_SECONDS_OF_DATA, "w=0").status())
                  .isEqualTo(200));
      Eventually.asserted(
          () -> assertThat(target.client().value("w0", "consistency=local")).isPresent());
      assertThat(narrow.printed()).doesNotContain("steps down");

      Response moved = narrow.client().switchover(target.id(), "timeout=60s");
      assertThat(moved.status()).as("%s", moved).isEqualTo(200);
    } finally {
      writing.set(false);
    }
    load.join();

    Eventually.asserted(
        () -> assertThat(target.client().put("after", "new", "").status()).isEqualTo(200));
    assertThat(target.client().value("w0", "consistency=confirmed")).isPresent();
  }

  private ProcessCluster start(Throttles throttles) {
    return nodes.processes(throttles.attach(ClusterPlan.withDisks(2).withElections()));
  }
}
