package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.ConditionFailedException;
import io.quorate.client.Event;
import io.quorate.client.KeyValue;
import io.quorate.client.Lease;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import io.quorate.client.Revision;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The Java client's leases, on real nodes. */
@Timeout(120)
final class ClientLeasesTest {

  @Test
  @Tag("slow")
  void fullLeaseOfLongKeysOutlastsItsLeaderAndEndsInOneWrite() throws Exception {
    ClusterBuilder smallest =
        QuorateCluster.builder(3)
            .variable("MAX_VALUE_BYTES", "100")
            .variable("SEGMENT_BYTES", "2097352");
    try (QuorateCluster cluster = smallest.start()) {
      QuorateClient client = cluster.client();
      Lease lease = client.lease("lease", Duration.ofHours(1), Quorum.ALL);
      IntStream.range(1_000, 2_000)
          .mapToObj(i -> client.async().write(Operation.put("k".repeat(508) + i, "v").lease(lease)))
          .toList()
          .forEach(CompletableFuture::join);
      cluster.restartLeader();
      cluster.awaitReady();
      assertThat(client.list("k"))
          .hasSize(1_000)
          .allSatisfy(entry -> assertThat(entry.lease()).contains("lease"));
      CompletableFuture<List<Event>> first = new CompletableFuture<>();
      client.watch("k", first::complete);
      lease.close();
      assertThat(first.get()).hasSize(1_000);
      assertThat(client.list("")).isEmpty();
      Operation late = Operation.put("late", "").lease(lease).ifAbsent();
      assertThatThrownBy(() -> client.write(late))
          .isInstanceOfSatisfying(
              ConditionFailedException.class,
              failed -> assertThat(failed.isLeaseMissing()).isTrue());
    }
  }

  @Test
  @Tag("slow")
  void leaseWithGraceOutlastsAnOutageLongerThanItsTimeToLive() throws Exception {
    try (QuorateCluster cluster = QuorateCluster.start(3)) {
      QuorateClient client = cluster.client();
      Duration ttl = Duration.ofSeconds(3);
      Duration grace = Duration.ofMinutes(1);
      Lease lease = client.lease("lease", ttl, grace, Quorum.AUTO);
      Revision attached = lease.put("key", "value").revision();
      client.write(Operation.put("strict", "").ttl(ttl), Quorum.AUTO);

      List<QuorateNode> lost = List.of(cluster.leader(), cluster.followers().get(0));
      lost.forEach(QuorateNode::kill);
      Thread.sleep(ttl.plusMillis(500).toMillis());
      assertThat(lease.isAlive()).isFalse();
      assertThat(lease.ended()).isNotDone();

      lost.get(1).start();
      while (!lease.isAlive() && !lease.ended().isDone()) {
        Thread.sleep(10);
      }
      assertThat(lease.ended()).isNotDone();
      assertThat(client.get("key").orElseThrow().revision()).isEqualTo(attached);
      assertThat(client.get("lease").orElseThrow().grace()).contains(grace);
      assertThat(client.get("strict")).isEmpty();
    }
  }

  @Test
  @Tag("slow")
  void renewalsKeepKeysUnchangedUntilAnotherClientDeletesTheLease() throws Exception {
    try (QuorateCluster cluster = QuorateCluster.start(1)) {
      QuorateClient client = cluster.client();
      Duration ttl = Duration.ofSeconds(4);
      Lease lease = client.lease("lease", ttl);
      Revision attached = lease.put("key", "value").revision();
      Revision timer = client.write(Operation.put("timer", "").ttl(ttl)).revision();
      CompletableFuture<List<Event>> expiry = new CompletableFuture<>();
      client.watchKey("timer", timer, expiry::complete);
      expiry.get();
      assertThat(client.get("key").orElseThrow().revision()).isEqualTo(attached);
      assertThatThrownBy(() -> client.lease("lease", ttl))
          .isInstanceOf(ConditionFailedException.class);

      client.delete("lease");
      Lease next = client.lease("lease", Duration.ofHours(1));
      lease.ended().get();
      lease.close();
      assertThat(client.list("")).extracting(KeyValue::key).containsExactly(next.key());
    }
  }
}
