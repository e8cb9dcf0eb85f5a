package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.process.FakeWallClock;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.util.Eventually;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A leader that started before its machine's wall clock was corrected. */
final class WallClockIT {

  private static final long DAYS = 1_000;
  private static final long LOCK_SECONDS = 6;
  private static final long LONG_TTL_MILLIS = TimeUnit.DAYS.toMillis(30);

  /** Nodes ignore small differences between their clocks. */
  private static final long CLOCK_ERROR_MILLIS = 1_000;

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void timeToLiveCountsFromTheWriteAfterTheClockIsSetForwardAndUnderNewLeaders() {
    correctClockAndChangeLeaders(-DAYS);
  }

  @Test
  @Tag("soak")
  void timeToLiveCountsFromTheWriteAfterTheClockIsSetBackAndUnderNewLeaders() {
    correctClockAndChangeLeaders(DAYS);
  }

  private void correctClockAndChangeLeaders(long wrongDays) {
    FakeWallClock clock = FakeWallClock.create(nodes.directory());
    clock.set(TimeUnit.DAYS.toSeconds(wrongDays));
    ProcessCluster cluster = nodes.processes(clock.applyToLeader(ClusterPlan.withDisks(2)));
    NodeClient first = cluster.leader().client();
    long writtenMillis = System.currentTimeMillis();
    assertThat(first.put("lasts", "value", "w=2&ttl=2592000s").status()).isEqualTo(200);
    clock.set(0);
    Eventually.asserted(() -> assertLongTtlIsIntact(cluster.leader(), writtenMillis));

    long lockedNanos = System.nanoTime();
    assertThat(first.put("lock", "value", "w=2&ttl=" + LOCK_SECONDS + "s").status()).isEqualTo(200);
    cluster.leader().kill();
    cluster.leader().start();
    cluster.awaitLeader().awaitStreaming();
    awaitExpiry(cluster.leader(), lockedNanos);
    assertLongTtlIsIntact(cluster.leader(), writtenMillis);

    lockedNanos = System.nanoTime();
    assertThat(first.put("lock", "value", "w=2&ttl=" + LOCK_SECONDS + "s").status()).isEqualTo(200);
    Leadership.promote(cluster, cluster.follower(1));
    awaitExpiry(cluster.follower(1), lockedNanos);
    assertLongTtlIsIntact(cluster.follower(1), writtenMillis);
  }

  /**
   * Clients see the time of expiry by the current clock. Delays of the write, and of nodes that
   * pass on the time, shift the expiry by no more than the time since the write began.
   */
  private static void assertLongTtlIsIntact(NodeHandle node, long writtenMillis) {
    JsonNode held = node.client().read("lasts", "consistency=confirmed").json();
    assertThat(held.path("value").asText()).isEqualTo("value");
    long elapsedMillis = System.currentTimeMillis() - writtenMillis;
    assertThat(held.path("expires_at_ms").asLong())
        .isCloseTo(writtenMillis + LONG_TTL_MILLIS, within(elapsedMillis + CLOCK_ERROR_MILLIS));
  }

  private static void awaitExpiry(NodeHandle node, long lockedNanos) {
    Eventually.asserted(() -> assertThat(node.client().get("lock", "consistency=local")).isEmpty());
    assertThat(System.nanoTime() - lockedNanos)
        .isGreaterThanOrEqualTo(TimeUnit.SECONDS.toNanos(LOCK_SECONDS));
  }
}
