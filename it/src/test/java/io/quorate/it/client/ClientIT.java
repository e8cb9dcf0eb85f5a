package io.quorate.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.ClusterStatus;
import io.quorate.client.ConditionFailedException;
import io.quorate.client.Event;
import io.quorate.client.FencedLock;
import io.quorate.client.KeyValue;
import io.quorate.client.LockLostException;
import io.quorate.client.Operation;
import io.quorate.client.Page;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import io.quorate.client.RejectedException;
import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Eventually;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Every call of the Java client. */
@Tag("tls")
final class ClientIT {
  private static final String ODD_KEY = "../a b+%/?#\u00e9\n";

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  @Timeout(120)
  @Tag("smoke")
  void everyCallWorksThroughAFollowersAddress() throws Exception {
    Cluster cluster = nodes.processes(ClusterPlan.of(2).everywhere("MAX_IDEMPOTENCY_KEYS", "20"));
    try (QuorateClient client = Clients.of(cluster.follower(1))) {
      values(client);
      listingsAndWatches(client);
      locks(client);
      // More writes than the leader keeps idempotency keys for.
      IntStream.range(0, 100)
          .mapToObj(number -> client.async().increment("n" + number % 10, 2, Quorum.DEFAULT))
          .toList()
          .forEach(CompletableFuture::join);
      assertThat(client.list("n")).extracting(KeyValue::text).hasSize(10).containsOnly("20");
      ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
      assertThat(client.snapshot(snapshot)).isTrue();
      assertThat(snapshot.size()).isGreaterThan(1 << 20);
      assertThat(client.status().nodes())
          .extracting(ClusterStatus.Node::role)
          .containsExactly("leader", "follower", "follower");
    }
  }

  private static void values(QuorateClient client) {
    byte[] large = new byte[1 << 20];
    new SplittableRandom(1).nextBytes(large);
    var written =
        client.write(
            Operation.put(ODD_KEY, large).ifAbsent().ttl(Duration.ofHours(1)), Quorum.of(1));
    assertThat(client.getFromFollower(ODD_KEY).orElseThrow().value()).isEqualTo(large);
    assertThat(client.lookUp(written.revision()).orElseThrow().key()).isEqualTo(ODD_KEY);
    client.write(Operation.renew(ODD_KEY, Duration.ofDays(2)));
    assertThat(client.get(ODD_KEY).orElseThrow().expiresAt().orElseThrow())
        .isAfter(Instant.now().plus(Duration.ofDays(1)));
    assertThatThrownBy(() -> client.write(Operation.delete(ODD_KEY).ifMatch(written.revision())))
        .isInstanceOf(ConditionFailedException.class);
    assertThatThrownBy(() -> client.put("huge", new byte[8 << 20]))
        .isInstanceOfSatisfying(
            RejectedException.class, rejected -> assertThat(rejected.status()).isEqualTo(413));
  }

  private static void listingsAndWatches(QuorateClient client) {
    Page empty = client.page("k/", "", 10, true);
    for (int batch = 0; batch < 3; batch++) {
      client.batch(
          IntStream.range(batch * 700, batch * 700 + 700)
              .mapToObj(number -> Operation.put("k/" + number, "v"))
              .toList());
    }
    List<List<Event>> all = new CopyOnWriteArrayList<>();
    List<List<Event>> one = new CopyOnWriteArrayList<>();
    client.watch("k/", empty.revision(), all::add);
    client.watchKey("k/1", one::add);
    assertThat(client.listKeys("k/")).hasSize(2100);
    assertThat(client.deletePrefix("k/")).isEqualTo(2100);
    Eventually.asserted(
        () ->
            assertThat(all).extracting(List::size).containsExactly(700, 700, 700, 1000, 1000, 100));
    Eventually.asserted(() -> assertThat(one).extracting(List::size).containsExactly(1));
  }

  private static void locks(QuorateClient client) throws InterruptedException {
    Duration ttl = Duration.ofSeconds(30);
    assertThatThrownBy(() -> client.tryLock("lock", ttl, Duration.ZERO, Quorum.of(0)))
        .hasMessageContaining("w=0");
    FencedLock first = client.lock("lock", ttl);
    assertThat(client.tryLock("lock", ttl, Duration.ofMillis(100), Quorum.DEFAULT)).isEmpty();
    client.delete("lock");
    try (FencedLock second = client.lock("lock", ttl)) {
      assertThat(second.token()).isGreaterThan(first.token());
      second.write(Operation.put("guarded", "second"));
      assertThatThrownBy(() -> first.write(Operation.put("guarded", "first")))
          .isInstanceOf(LockLostException.class);
    }
    assertThat(client.get("guarded").orElseThrow().text()).isEqualTo("second");
    assertThat(client.get("lock")).isEmpty();
  }
}
