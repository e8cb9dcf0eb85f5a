package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.util.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Retried requests are applied once, whatever happened in between. */
final class IdempotencyIT {

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void retryAfterStatus504KeepsItsVersionAndIsConfirmedOnceTheQuorumReturns() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    NodeClient leader = cluster.leader().client();
    cluster.follower(2).pause();
    Response first = leader.put("key", "value", "w=2&timeout=200ms", "order-1");
    assertThat(first.status()).as("%s", first).isEqualTo(504);
    assertThat(leader.put("key", "newer", "w=1").status()).isEqualTo(200);
    Response second = leader.put("key", "value", "w=2&timeout=200ms", "order-1");
    assertThat(second.status()).as("%s", second).isEqualTo(504);
    assertThat(second.header("Location")).isEqualTo(first.header("Location"));

    cluster.follower(2).resume();
    Response third = leader.put("key", "value", "w=2&timeout=20s", "order-1");

    assertThat(third.status()).as("%s", third).isEqualTo(200);
    assertThat("/v1/writes/" + WriteResult.of(third).revision())
        .isEqualTo(first.header("Location"));
    assertThat(third.header("Idempotency-Replayed")).isEqualTo("true");
    assertThat(leader.value("key", "")).contains("newer");
    Replicas.assertConverged(cluster);
  }

  @Test
  void retryAtTheNextLeaderReturnsTheOriginalVersion() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    Response first = cluster.leader().client().put("key", "value", "w=1", "order-2");
    assertThat(first.status()).isEqualTo(200);
    cluster.leader().kill();
    Cluster current = Leadership.promote(cluster, cluster.follower(1));
    NodeClient next = current.leader().client();
    long epoch = Leadership.epochOf(current.leader());

    Response again = next.put("key", "value", "w=1", "order-2");

    assertThat(again.status()).as("%s", again).isEqualTo(200);
    assertThat(again.header("ETag")).isEqualTo(first.header("ETag"));
    assertThat(WriteResult.of(again).epoch()).isLessThan(epoch);
    assertThat(again.header("Idempotency-Replayed")).isEqualTo("true");
    Response other = next.put("key", "other", "w=1", "order-2");
    assertThat(other.status()).as("%s", other).isEqualTo(422);
    assertThat(WriteResult.of(other).revision()).isEqualTo(WriteResult.of(first).revision());
    assertThat(WriteResult.of(other).outcome()).isEqualTo("not_applied");
    assertThat(next.value("key", "")).contains("value");
  }

  /** The next leader has only one of its two followers. */
  @Test
  void retryGetsTheFirstResultAlthoughItsQuorumIsOutOfReach() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    Response first = cluster.leader().client().put("key", "value", "w=2", "order-4");
    assertThat(first.status()).isEqualTo(200);
    cluster.leader().kill();
    NodeClient next = Leadership.promote(cluster, cluster.follower(1)).leader().client();

    Response again = next.put("key", "value", "w=2", "order-4");
    assertThat(again.status()).as("%s", again).isEqualTo(200);
    assertThat(again.header("ETag")).isEqualTo(first.header("ETag"));
    assertThat(again.json().path("acks").asInt()).isEqualTo(2);
    assertThat(next.put("key", "value", "w=3", "order-4").header("ETag"))
        .isEqualTo(first.header("ETag"));
    assertThat(next.put("key", "value", "w=3", "order-5").status()).isEqualTo(400);
  }

  @Test
  void idempotencyKeyExpires() {
    Cluster cluster = nodes.processes(ClusterPlan.of(1).everywhere("IDEMPOTENCY_MS", "2000"));
    NodeClient leader = cluster.leader().client();
    Response first = leader.put("key", "value", "w=1", "order-3");
    assertThat(leader.put("key", "value", "w=1", "order-3").header("ETag"))
        .isEqualTo(first.header("ETag"));
    Eventually.asserted(
        () -> assertThat(leader.put("key", "other", "w=1", "order-3").status()).isEqualTo(200));
    assertThat(leader.get("key", "").orElseThrow().version())
        .isEqualTo(WriteResult.of(first).version() + 1);
  }
}
