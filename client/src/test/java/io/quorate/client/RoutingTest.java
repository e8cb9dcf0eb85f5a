package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.client.cluster.Router;
import io.quorate.client.http.Credentials;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Transport;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where requests and credentials go. */
@Timeout(60)
final class RoutingTest {
  private final FakeNode seed = new FakeNode();
  private final FakeNode other = new FakeNode();
  private final QuorateClient client =
      QuorateClient.builder(seed.url()).credentials(Credentials.NONE.withToken("secret")).build();

  @AfterEach
  void close() {
    client.close();
    seed.close();
    other.close();
  }

  private void seedFollowsOther() {
    seed.status =
        "'role':'follower','id':'b','cluster_id':'c','leader':'a','leader_url':'"
            + other.url()
            + "'";
  }

  @Test
  void writesGoToTheLeaderThatAFollowerNames() {
    seedFollowsOther();
    other.then(200, FakeNode.WRITTEN);
    client.put("k", "v");
    assertThat(seed.requests()).isEmpty();
    assertThat(other.requests().get(0).header("Authorization")).isEqualTo("Bearer secret");
  }

  @Test
  void followerForwardsIfAnotherClusterListensAtTheLeadersAddress() {
    seedFollowsOther();
    other.status = "'role':'leader','id':'a','cluster_id':'foreign'";
    seed.then(200, FakeNode.WRITTEN);
    client.put("k", "v");
    assertThat(seed.requests().get(0).header("Follower-Writes")).isEqualTo("forward");
    assertThat(other.requests()).isEmpty();
    assertThat(other.all)
        .isNotEmpty()
        .allMatch(request -> request.header("Authorization").isEmpty());
  }

  @Test
  void nodeWithTheLeadersIdButWithoutAClusterIdGetsNoToken() {
    seedFollowsOther();
    other.status = "'role':'leader','id':'a'";
    seed.then(200, FakeNode.WRITTEN);
    client.put("k", "v");
    assertThat(other.all)
        .isNotEmpty()
        .allMatch(request -> request.header("Authorization").isEmpty());
  }

  @Test
  void followerReadIsConfirmedIfOnlyTheLeaderResponds() {
    seed.then(200, "{'key':'k','epoch':1,'version':7,'value':'leader'}");
    client.getFromFollower("k");
    assertThat(seed.requests().get(0).target()).contains("consistency=confirmed");
  }

  @Test
  void statusComesThroughAFollowerIfItsLeaderIsOutOfReach() {
    seedFollowsOther();
    other.close();
    seed.then(200, "{'role':'leader','followers':[{'state':'probing','down_ms':12000}]}")
        .then(200, "{'role':'follower'}");
    assertThat(client.status().nodes().get(1).downtime())
        .contains(new ClusterStatus.Downtime(Duration.ofSeconds(12), true));
    assertThat(client.status().hasLeader()).as("if the follower does not forward").isFalse();
  }

  @Test
  void followerSendsItsOwnSnapshotOnlyIfItCannotGetTheLeaders() throws IOException {
    seedFollowsOther();
    other.close();
    seed.thenProblem(401, "").then(200, "application/octet-stream", "QUORSNAP");
    client.snapshot(OutputStream.nullOutputStream());
    assertThat(seed.requests())
        .extracting(FakeNode.Received::target)
        .containsExactly("/v1/snapshot?leader=true&timeout=1s", "/v1/snapshot");
  }

  @Test
  void refusedTokenIsReadAgain(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("token"), "old\n");
    seed.then(200, FakeNode.WRITTEN)
        .thenProblem(401, "not_applied")
        .then(200, FakeNode.WRITTEN)
        .thenProblem(401, "not_applied");
    try (QuorateClient rotating =
        QuorateClient.builder(seed.url())
            .credentials(Credentials.NONE.withTokenFile(file))
            .build()) {
      rotating.put("k", "v");
      Files.writeString(file, "new\n");
      rotating.async().put("k", "v").join();
      Files.delete(file);
      assertThatThrownBy(() -> rotating.put("k", "v")).isInstanceOf(RejectedException.class);
    }
    assertThat(seed.requests())
        .extracting(request -> request.header("Authorization"))
        .startsWith("Bearer old")
        .endsWith("Bearer new", "Bearer new", "Bearer new");
  }

  @Test
  void routeThatOutlastsARefusedTokenIsUsedOnlyAfterTheTokenIsRead() throws Exception {
    AtomicInteger reads = new AtomicInteger();
    Credentials credentials = Credentials.NONE.withTokenSource(() -> "t" + reads.incrementAndGet());
    try (Transport transport = new Transport(credentials)) {
      Router router = new Router(transport, List.of(NodeUrl.parse(seed.url())));
      router.leader(Duration.ofSeconds(10));
      int readsBefore = reads.get();
      credentials.expireToken();

      if (router.knownLeader() == null) {
        router.leader(Duration.ofSeconds(10));
      }

      assertThat(reads).hasValueGreaterThan(readsBefore);
    }
  }

  @Test
  void routeToAFollowerIsUnknownUntilARefusedTokenIsReadAgain() throws Exception {
    Credentials credentials = Credentials.NONE.withTokenSource(() -> "token");
    try (Transport transport = new Transport(credentials)) {
      Router router = new Router(transport, List.of(NodeUrl.parse(seed.url())));
      router.follower(Duration.ofSeconds(10));
      assertThat(router.knownFollower()).isNotNull();

      credentials.expireToken();

      // A refresh in the background may have read the token already.
      assertThat(router.knownFollower() == null || !credentials.awaitsToken()).isTrue();
    }
  }

  @Test
  void failureAndNewLeaderAreLoggedButNoRedirect() throws InterruptedException {
    BlockingQueue<String> messages = new LinkedBlockingQueue<>();
    Logger logger = Logger.getLogger("io.quorate.client");
    logger.setFilter(
        entry -> !entry.getMessage().contains(seed.url()) || messages.add(entry.getMessage()));
    try {
      seed.thenProblem(307, "not_applied")
          .then(200, FakeNode.WRITTEN)
          .thenProblem(503, "not_applied")
          .then(200, FakeNode.WRITTEN);
      client.put("k", "v");
      seed.status = "'role':'leader','epoch':2";
      client.put("k", "v");
      assertThat(List.of(messages.take(), messages.take()))
          .anyMatch(line -> line.contains("problem 503"))
          .anyMatch(line -> line.contains("epoch 2"));
    } finally {
      logger.setFilter(null);
    }
  }

  @Test
  void foreignPageInPlaceOfTheStatusPassesOnlyWhereANodeHasResponded() {
    seed.statusCode = 404;
    assertThatThrownBy(() -> client.put("k", "v")).hasMessageContaining("not a Quorate node");
    assertThat(seed.all).hasSize(1);

    seed.statusCode = 200;
    seed.then(200, FakeNode.WRITTEN).thenProblem(503, "not_applied").then(200, FakeNode.WRITTEN);
    client.put("k", "v");
    seed.statusCode = 404;
    int before = seed.all.size();
    var put = client.async().put("k", "v");
    await().until(() -> seed.all.size() > before + 2);
    seed.statusCode = 200;
    put.join();
  }

  @Test
  void leaderThatOnlyAFollowerHasNamedIsRemembered() {
    seedFollowsOther();
    other.statusCode = 503;
    seed.then(200, FakeNode.WRITTEN);
    other.then(200, FakeNode.WRITTEN);
    client.put("k", "v");
    seed.close();
    other.statusCode = 200;
    client.put("k", "v");
    assertThat(other.requests()).hasSize(1);
  }

  @Test
  void locationOfARedirectIsNeverUsed() {
    seed.location = other.url() + "/v1/kv/k";
    seed.then(307, "elsewhere").then(200, FakeNode.WRITTEN);
    client.put("k", "v");
    assertThat(other.all).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"url", "advertise_url"})
  void clientFailsOverToANodeThatItWasNotGiven(String field) {
    seed.status =
        "'role':'leader','id':'a','cluster_id':'c','followers':[{'id':'b','"
            + field
            + "':'"
            + other.url()
            + "'}]";
    seed.then(200, FakeNode.WRITTEN);
    other.then(200, FakeNode.WRITTEN);
    client.put("k", "v");
    seed.close();
    client.put("k", "v");
    assertThat(other.requests()).hasSize(1);
  }

  @Test
  void followerReadWaitsForOwnWritesOrTurnsToTheLeader() {
    seedFollowsOther();
    other
        .then(200, FakeNode.WRITTEN)
        .then(200, "{'key':'k','epoch':1,'version':7,'value':'leader'}");
    seed.then(200, "{'key':'k','epoch':1,'version':7,'value':'follower'}").thenProblem(504, "");
    client.put("k", "v");
    assertThat(client.getFromFollower("k").orElseThrow().text()).isEqualTo("follower");
    assertThat(client.getFromFollower("k").orElseThrow().text()).isEqualTo("leader");
    assertThat(seed.requests())
        .allMatch(request -> request.target().contains("consistency=local&min_version=1.7"));
  }
}
