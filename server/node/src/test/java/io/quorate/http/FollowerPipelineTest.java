package io.quorate.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.Resources;
import io.quorate.http.exchange.HttpOptions;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a follower serves, and what it redirects to its leader. */
final class FollowerPipelineTest {

  private final TestFollower follower = new TestFollower();
  private final Wire wire = new Wire(follower);

  @Test
  void followerServesLocalReadsAndRedirectsConfirmedOnes() {
    assertThat(wire.call("GET", "/v1/kv/k?consistency=local").header("ETag")).isEqualTo("\"1.1\"");
    ReceivedResponse confirmed = wire.call("GET", "/v1/kv/k?consistency=confirmed");
    assertThat(confirmed.status()).isEqualTo(307);
    assertThat(confirmed.header("Location"))
        .isEqualTo("http://leader:8080/v1/kv/k?consistency=confirmed");
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /v1/kv/k",
    "HEAD, /v1/kv/k?timeout=1s",
    "GET, /v1/kv",
    "HEAD, /v1/kv?prefix=k",
    "GET, /v1/kv?count=true"
  })
  void readThatNamesNoConsistencyNeedsTheLeader(String method, String target) {
    assertThat(wire.call(method, target).header("Location"))
        .isEqualTo("http://leader:8080" + target);
    follower.node.leaderSearch.found = Optional.empty();
    assertThat(wire.call(method, target).status()).isEqualTo(503);
  }

  @Test
  void followerRefusesReadsUntilItHasCaughtUp() {
    follower.caughtUp = false;
    ReceivedResponse get = wire.call("GET", "/v1/kv/k?consistency=local");
    get.assertUnavailable();
  }

  @ParameterizedTest
  @CsvSource({
    "PUT, /v1/kv/a%20b?w=2",
    "DELETE, /v1/kv/k",
    "GET, /v1/writes/1.1",
    "GET, /v1/convergence?timeout=2s",
    "GET, /v1/config",
    "PATCH, /v1/config",
    "POST, /v1/switchover?to=f1"
  })
  void followerRedirectsRequestsThatOnlyTheLeaderCanServe(String method, String target) {
    ReceivedResponse sent = wire.call(method, target);
    assertThat(sent.status()).isEqualTo(307);
    assertThat(sent.header("Location")).isEqualTo("http://leader:8080" + target);
    assertThat(sent.header("Content-Type")).isEqualTo("application/problem+json");
    assertThat(sent.text().contains("\"outcome\":\"not_applied\""))
        .isEqualTo(!method.equals("GET"));
    follower.node.leaderSearch.found = Optional.empty();
    ReceivedResponse nowhere = wire.call(method, target);
    nowhere.assertUnavailable();
  }

  @Test
  void followerRedirectsClientsToTheLeadersProxy() {
    follower.node.leaderSearch.setLeader("https://kv.example/quorate");
    assertThat(wire.call("PUT", "/v1/kv/a%20b?w=2&timeout=1s").header("Location"))
        .isEqualTo("https://kv.example/quorate/v1/kv/a%20b?w=2&timeout=1s");
  }

  @Test
  void rawBytesOfATargetAreEncodedInTheLocation() {
    assertThat(wire.call("DELETE", "/v1/kv/\u00c3\u00a9").header("Location"))
        .isEqualTo("http://leader:8080/v1/kv/%C3%A9");
  }

  @Test
  void largePutIsRedirectedBeforeItsBodyIsSent() {
    wire.send(
        "PUT /v1/kv/k HTTP/1.1\r\nHost: a\r\nContent-Length: 9999\r\nExpect: 100-continue\r\n\r\n");
    assertThat(wire.response().status()).isEqualTo(307);
    assertThat(wire.isOpen()).isFalse();
  }

  @Test
  void redirectOfACompletePutKeepsTheConnectionOpen() {
    assertThat(wire.put("/v1/kv/k", "value").status()).isEqualTo(307);
    assertThat(wire.call("GET", "/v1/kv/k?consistency=local").text()).isEqualTo("v");
  }

  @Test
  void replicationReceivesItsPathAndWholeBody() {
    HttpOptions small = TestOptions.withMaxValueBytes(10);
    Wire link = new Wire(follower, small);
    ReceivedResponse response =
        link.callWithBody("POST", "/v1/replication/append", "x".repeat(100_000));
    assertThat(response.status()).isEqualTo(200);
    assertThat(response.text()).isEqualTo("append 100000");
    assertThat(response.header("Content-Type")).isEqualTo("application/octet-stream");
    assertThat(wire.call("GET", "/v1/replication/append").status()).isEqualTo(405);
  }

  @Test
  void statusOfAFollowerListsNoFollowers() {
    assertThat(wire.call("GET", "/v1/status").text())
        .isEqualTo(
            "{\"id\":\"f0\",\"role\":\"follower\",\"epoch\":0,\"leader\":null,"
                + "\"leader_url\":null,\"incarnation\":\"01\",\"release\":\""
                + Resources.version()
                + "\",\"transport\":\"nio\","
                + "\"replication_formats\":\"12-12\","
                + "\"last_version\":9,\"applied_version\":4,\"confirmed_version\":0,"
                + "\"held_back_by\":null,\"write_quorum\":null,\"min_delay_ms\":null,"
                + "\"max_delay_ms\":null,\"keys\":1,\"tombstones\":0,\"store_bytes\":0,\"store_limit_bytes\":1024,"
                + "\"last_agreement_ms\":null,\"comparison_reason\":null,\"uptime_ms\":5,\"watchers\":0,"
                + "\"arrivals\":{\"received\":0,\"out_of_order\":0,\"skipped\":0},"
                + "\"cluster_id\":null,\"sequenced_writes\":false,\"transactions\":true,\"write_lists\":true,"
                + "\"unclean\":false,\"granted_epoch\":3,\"min_write_quorum\":1,"
                + "\"min_write_quorum_mode\":\"fixed\",\"write_quorum_mode\":\"fixed\","
                + "\"lease_ms\":2000,\"failover\":\"manual\",\"durability\":{\"data_dir\":false,\"fsync\":\"none\",\"may_lose\":\"all"
                + " data of this node is lost when it stops\"},"
                + "\"log_bytes\":0,\"snapshot_version\":0,"
                + "\"access\":{\"tls\":\"off\",\"nodes_known\":false,\"clients_known\":false,"
                + "\"certificate_days_left\":null,\"problems\":[]},\"health\":[]}");
  }

  @Test
  void readinessAcceptsALimitOnTheLag() {
    assertThat(wire.call("GET", "/readyz").status()).isEqualTo(200);
    assertThat(wire.call("GET", "/readyz?max_lag=5").status()).isEqualTo(200);
    assertThat(wire.call("GET", "/readyz?max_lag=4").status()).isEqualTo(503);
    assertThat(wire.call("GET", "/readyz?max_lag=x").status()).isEqualTo(400);
  }

  @Test
  void failureReturnsAnInternalErrorWithoutItsTrace() {
    follower.node.digest = CompletableFuture.failedFuture(new IllegalStateException("planted"));
    ReceivedResponse failed = wire.call("GET", "/v1/digest");
    assertThat(failed.status()).isEqualTo(500);
    assertThat(failed.text()).doesNotContain("planted").doesNotContain("Exception");
    assertThat(wire.isOpen()).isFalse();
  }

  @Test
  void digestIsRefusedTemporarilyWhenTooManyRun() {
    follower.node.digest =
        CompletableFuture.failedFuture(new RejectedExecutionException("planted"));
    ReceivedResponse refused = wire.call("GET", "/v1/digest");
    assertThat(refused.status()).isEqualTo(503);
    assertThat(refused.header("Retry-After")).isNotEmpty();
    assertThat(wire.isOpen()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"404, nope", "400, not a valid request"})
  void unreadableReplicationRequestGetsAProblem(int status, String detail) {
    follower.node.replicationStatus = status;
    ReceivedResponse refused = wire.callWithBody("POST", "/v1/replication/nope", "x");
    refused.assertNotApplied(status);
    assertThat(refused.text()).contains(detail);
    assertThat(wire.isOpen()).isTrue();
  }

  @Test
  void refusalOfALeadershipUsesTheReplicationFormat() {
    follower.node.replicationStatus = 409;
    ReceivedResponse refused = wire.callWithBody("POST", "/v1/replication/append", "x");
    assertThat(refused.status()).isEqualTo(409);
    assertThat(refused.header("Content-Type")).isEqualTo("application/octet-stream");
    assertThat(refused.text()).isEqualTo("append 1");
  }

  @Test
  void pipelinedAppendsAreNotReadFarAheadOfTheDisk() {
    TestFollower slow = new TestFollower();
    TestNode node = slow.node;
    node.persisted = new CompletableFuture<>();
    Wire link = new Wire(slow);
    link.send(Wire.request("POST", "/v1/replication/append", "x".repeat(600 << 10)).repeat(6));
    assertThat(node.replications).isEqualTo(4);

    node.persisted.complete(null);
    link.runTasks();
    assertThat(link.responses()).hasSize(6);
  }
}
