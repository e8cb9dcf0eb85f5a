package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.quorate.access.Secrets;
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
import io.quorate.client.http.Credentials;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Every call of the Java client. */
@Timeout(120)
final class ClientCallsTest {
  private static final String ODD_KEY = "../a b+%/?#\u00e9\n";

  @Test
  @Tag("slow")
  void everyCallWorksThroughAFollowersAddress() throws Exception {
    makeEveryCall(QuorateCluster.builder(3));
  }

  @Test
  @Tag("slow")
  void everyCallWorksWithTlsAndAToken(@TempDir Path directory) throws Exception {
    X509Bundle ca =
        new CertificateBuilder()
            .ecp256()
            .subject("CN=CA")
            .setIsCertificateAuthority(true)
            .buildSelfSigned();
    X509Bundle node =
        new CertificateBuilder()
            .ecp256()
            .subject("CN=node")
            .addSanIpAddress("127.0.0.1")
            .buildIssuedBy(ca);
    String token = Secrets.newToken();
    Map<String, String> files =
        Map.of(
            "TLS_CA", ca.getCertificatePEM(),
            "TLS_CERT", node.getCertificatePEM(),
            "TLS_KEY", node.getPrivateKeyPEM(),
            "AUTH_FILE", "test " + Secrets.hashed(token) + " admin\n");
    ClusterBuilder secured = QuorateCluster.builder(3);
    for (var file : files.entrySet()) {
      Path written = Files.writeString(directory.resolve(file.getKey()), file.getValue());
      secured = secured.variable(file.getKey(), written.toString());
    }
    assertThatThrownBy(secured::start).hasMessageContaining("ClusterBuilder.credentials");
    makeEveryCall(
        secured.credentials(Credentials.NONE.withCa(directory.resolve("TLS_CA")).withToken(token)));
  }

  private static void makeEveryCall(ClusterBuilder settings) throws Exception {
    try (QuorateCluster cluster = settings.variable("MAX_IDEMPOTENCY_KEYS", "20").start();
        QuorateClient client =
            QuorateClient.builder(cluster.followers().get(0).url())
                .credentials(settings.credentials)
                .timeout(Duration.ofMinutes(1))
                .build()) {
      values(client);
      listingsAndWatches(client);
      locks(client);
      pipelinedWrites(client);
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

  private static void pipelinedWrites(QuorateClient client) {
    var oversized = client.async().put("huge", new byte[8 << 20]);
    var puts =
        IntStream.range(0, 1_000)
            .mapToObj(i -> client.async().put("p" + i % 200, "round " + i / 200))
            .toList();
    puts.forEach(CompletableFuture::join);
    assertThat(client.async().page("p", "", 1_000, true).join().entries())
        .extracting(KeyValue::text)
        .hasSize(200)
        .containsOnly("round 4");
    assertThat(client.async().get("p0").join().orElseThrow().revision())
        .isEqualTo(puts.get(800).join().revision());
    assertThat(client.async().getFromFollower(ODD_KEY).join()).isEqualTo(client.get(ODD_KEY));
    assertThatThrownBy(oversized::join).hasCauseInstanceOf(RejectedException.class);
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
    await()
        .untilAsserted(
            () ->
                assertThat(all)
                    .extracting(List::size)
                    .containsExactly(700, 700, 700, 1000, 1000, 100));
    await().untilAsserted(() -> assertThat(one).extracting(List::size).containsExactly(1));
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
