package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.Watcher;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The contract of the HTTP API: one test per rule, named after the rule, with plain requests to one
 * leader and two followers. Faults, delay and crashes have tests of their own.
 */
@Tag("smoke")
@Tag("tls")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ContractIT {

  private static final String KEY = "/v1/kv/row";

  private static final List<NodeHandle> SHARED = new ArrayList<>();

  /** For tests that need a cluster of their own. */
  @RegisterExtension private final Nodes nodes = new Nodes();

  private final HttpClient http = Access.client().build();
  private final ProcessCluster cluster =
      ProcessCluster.start(ClusterPlan.of(2), Path.of("target", "nodes", "contract"), SHARED::add);

  @BeforeAll
  void awaitStreaming() {
    cluster.awaitStreaming();
  }

  @AfterAll
  static void stopCluster() {
    SHARED.forEach(NodeHandle::destroy);
  }

  @Test
  void putReturnsVersionAndAcknowledgements() {
    Response written = put(KEY + "?w=2&timeout=5s", "value");
    assertThat(written.status()).isEqualTo(200);
    JsonNode json = written.json();
    assertThat(json.path("key").asText()).isEqualTo("row");
    assertThat(json.path("acks").asInt()).isGreaterThanOrEqualTo(2);
    assertThat(json.path("required").asInt()).isEqualTo(2);
    assertThat(written.header("ETag")).isEqualTo('"' + revision(json) + '"');
  }

  @Test
  void deleteSucceedsWhetherOrNotTheKeyExists() {
    long before = put(KEY, "value").json().path("version").asLong();
    for (int again = 1; again <= 2; again++) {
      Response deleted = send(leader(), "DELETE", KEY, "");
      assertThat(deleted.status()).isEqualTo(200);
      assertThat(deleted.json().path("version").asLong()).isEqualTo(before + again);
      assertThat(send(leader(), "GET", KEY, "").status()).isEqualTo(404);
    }
  }

  @Test
  void getReturnsAValueAsBytesOrJson() {
    String revision = revision(put(KEY, "värde").json());
    Response bytes = send(leader(), "GET", KEY, "");
    assertThat(bytes.text()).isEqualTo("värde");
    assertThat(bytes.header("ETag")).isEqualTo('"' + revision + '"');
    assertThat(bytes.header("Content-Type")).isEqualTo("application/octet-stream");
    assertThat(bytes.header("X-Content-Type-Options")).isEqualTo("nosniff");
    JsonNode json = send(leader(), "GET", KEY, "", "Accept", "application/json").json();
    assertThat(json.path("key").asText()).isEqualTo("row");
    assertThat(json.path("value").asText()).isEqualTo("värde");
    assertThat(revision(json)).isEqualTo(revision);
  }

  @Test
  void jsonEncodesAValueThatIsNotUtf8InBase64() throws Exception {
    HttpRequest.Builder request =
        Access.request(leader() + KEY).PUT(BodyPublishers.ofByteArray(new byte[] {(byte) 0xff, 0}));
    assertThat(exchange(request).status()).isEqualTo(200);
    JsonNode json = send(leader(), "GET", KEY, "", "Accept", "application/json").json();
    assertThat(json.path("value_base64").asText()).isEqualTo("/wA=");
    assertThat(json.has("value")).isFalse();
  }

  @Test
  void headReturnsHeadersWithoutABody() {
    String revision = revision(put(KEY, "value").json());
    Response head = send(leader(), "HEAD", KEY, "");
    assertThat(head.status()).isEqualTo(200);
    assertThat(head.header("ETag")).isEqualTo('"' + revision + '"');
    assertThat(head.header("Content-Length")).isEqualTo("5");
    assertThat(head.text()).isEmpty();
  }

  @Test
  void listReturnsKeysInPages() {
    for (String key : List.of("page/b", "page/a", "page/c")) {
      put("/v1/kv/" + key, "value");
    }
    JsonNode first = json(leader(), "/v1/kv?prefix=page/&limit=2");
    assertThat(keys(first)).containsExactly("page/a", "page/b");
    assertThat(first.path("next").asText()).isEqualTo("page/b");
    JsonNode second = json(leader(), "/v1/kv?prefix=page/&limit=2&after=page/b");
    assertThat(keys(second)).containsExactly("page/c");
    assertThat(second.path("next").isNull()).isTrue();
  }

  @Test
  void keyMayContainSlashesAndIsPercentDecoded() {
    assertThat(put("/v1/kv/a/b%20c%C3%A9", "value").json().path("key").asText())
        .isEqualTo("a/b cé");
  }

  @Test
  void writeQuorumIsANumberAutoMajorityOrAll() {
    assertThat(put(KEY + "?w=0", "v").json().path("required").asInt()).isZero();
    assertThat(put(KEY + "?w=auto", "v").json().path("required").asInt()).isEqualTo(1);
    assertThat(put(KEY + "?w=majority", "v").json().path("required").asInt()).isEqualTo(2);
    assertThat(put(KEY + "?w=all", "v").json().path("required").asInt()).isEqualTo(2);
    assertThat(put(KEY, "v").json().path("required").asInt()).isEqualTo(2);
  }

  @Test
  void timeoutNeedsAUnit() {
    assertThat(put(KEY + "?timeout=5000ms", "v").status()).isEqualTo(200);
    assertThat(put(KEY + "?timeout=5s", "v").status()).isEqualTo(200);
    assertRefused(put(KEY + "?timeout=5", "v"), 400);
  }

  @Test
  void refusedWritesLeaveNoGapsInVersions() {
    long before = put(KEY, "v").json().path("version").asLong();
    assertRefused(send(leader(), "PUT", KEY, "v", "If-None-Match", "*"), 412);
    assertRefused(put(KEY + "?w=3", "v"), 400);
    assertThat(put("/v1/kv/other", "v").json().path("version").asLong()).isEqualTo(before + 1);
  }

  @Test
  void writesHonorIfMatchAndIfNoneMatch() {
    String tag = put(KEY, "one").header("ETag");
    Response updated = send(leader(), "PUT", KEY, "two", "If-Match", tag);
    assertThat(updated.status()).isEqualTo(200);
    Response stale = send(leader(), "PUT", KEY, "three", "If-Match", tag);
    assertRefused(stale, 412);
    assertThat(stale.header("ETag")).isEqualTo(updated.header("ETag"));
    assertRefused(send(leader(), "DELETE", KEY, "", "If-None-Match", updated.header("ETag")), 412);
    assertThat(send(leader(), "GET", KEY, "").text()).isEqualTo("two");
  }

  @Test
  void batchWritesAllItemsOrNone() {
    String batch =
        """
        [{"op": "put", "key": "batch-a", "value": "VALUE"},
         {"op": "put", "key": "batch-b", "value": "b", "if_none_match": "*"}]""";
    assertThat(send(leader(), "POST", "/v1/batch", batch.replace("VALUE", "one")).status())
        .isEqualTo(200);
    assertRefused(send(leader(), "POST", "/v1/batch", batch.replace("VALUE", "two")), 412);
    assertThat(send(leader(), "GET", "/v1/kv/batch-a", "").text()).isEqualTo("one");
  }

  @Test
  void retryWithAnIdempotencyKeyGetsTheFirstResult() {
    Response first = send(leader(), "PUT", KEY, "once", "Idempotency-Key", "contract");
    put(KEY, "newer");
    Response retry = send(leader(), "PUT", KEY, "once", "Idempotency-Key", "contract");
    assertThat(retry.header("Idempotency-Replayed")).isEqualTo("true");
    assertThat(retry.header("ETag")).isEqualTo(first.header("ETag"));
    assertThat(send(leader(), "GET", KEY, "").text()).isEqualTo("newer");
  }

  @Test
  void watchAtAFollowerReportsAValueAndItsExpiry() {
    try (Watcher watcher = new Watcher(List.of(cluster.follower(1)), cluster.follower(1))) {
      assertThat(put("/v1/kv/key-expiring?ttl=100ms", "value").status()).isEqualTo(200);
      Eventually.asserted(
          () ->
              assertThat(watcher.events())
                  .filteredOn(event -> event.key().equals("key-expiring"))
                  .extracting(event -> event.value() == null ? "deleted" : event.value())
                  .containsExactly("value", "deleted"));
    }
    assertThat(send(leader(), "GET", "/v1/kv/key-expiring", "").status()).isEqualTo(404);
  }

  @Test
  void readsHonorIfNoneMatch() {
    String tag = put(KEY, "value").header("ETag");
    Response unchanged = send(leader(), "GET", KEY, "", "If-None-Match", tag);
    assertThat(unchanged.status()).isEqualTo(304);
    assertThat(unchanged.text()).isEmpty();
    put(KEY, "value");
    assertThat(send(leader(), "GET", KEY, "", "If-None-Match", tag).status()).isEqualTo(200);
  }

  @Test
  void followerForwardsConfirmedReadsToTheLeader() {
    String revision = revision(put(KEY, "value").json());
    for (String query : List.of("", "?consistency=confirmed")) {
      Response read = send(follower(), "GET", KEY + query, "");
      assertThat(read.header("ETag")).isEqualTo('"' + revision + '"');
    }
    String local = KEY + "?consistency=local&min_version=" + revision;
    assertThat(send(follower(), "GET", local, "").text()).isEqualTo("value");
    assertThat(send(leader(), "GET", KEY + "?consistency=some", "").status()).isEqualTo(400);
  }

  @Test
  void minVersionMakesOwnWritesReadableOnAnyNode() {
    for (int write = 0; write < 20; write++) {
      String revision = revision(put(KEY + "?w=0", "value " + write).json());
      for (String node : List.of(leader(), follower())) {
        Response read = send(node, "GET", KEY + "?min_version=" + revision, "");
        assertThat(read.text()).isEqualTo("value " + write);
      }
    }
    String ahead = "?timeout=50ms&min_version=999999.1";
    assertThat(send(follower(), "GET", KEY + ahead, "").status()).isEqualTo(504);
  }

  @Test
  void leaderRefusesImpossibleQuorumsInvalidKeysAndOversizedValues() {
    assertRefused(put(KEY + "?w=3", "v"), 400);
    assertRefused(put(KEY + "?w=-1", "v"), 400);
    assertRefused(put("/v1/kv/%ff", "v"), 400);
    assertRefused(put("/v1/kv/" + "k".repeat(513), "v"), 414);
    assertRefused(put(KEY, "v".repeat((1 << 20) + 1)), 413);
    assertThat(put("/v1/kv/" + "k".repeat(512), "v".repeat(1 << 20)).status()).isEqualTo(200);
  }

  @Test
  void followerForwardsWritesToTheLeader() {
    assertThat(send(follower(), "PUT", KEY + "?w=1", "forwarded").status()).isEqualTo(200);
    assertThat(send(leader(), "GET", KEY, "").text()).isEqualTo("forwarded");
  }

  @Test
  void unconfirmedWriteIsReportedUntilItsQuorumReturns() {
    ProcessCluster own = nodes.processes(ClusterPlan.of(2).with("LINK_TIMEOUT_MS", "4000"));
    String leader = own.leader().url();
    own.follower(1).pause();
    Response late = send(leader, "PUT", KEY + "?w=2&timeout=2s", "value");
    assertThat(late.status()).isEqualTo(504);
    JsonNode problem = late.json();
    assertThat(problem.path("outcome").asText()).isEqualTo("unconfirmed");
    assertThat(problem.path("acked").asInt()).isEqualTo(1);
    assertThat(problem.path("required").asInt()).isEqualTo(2);
    assertThat(late.header("Location")).isEqualTo("/v1/writes/" + revision(problem));
    JsonNode status = json(leader, "/v1/status");
    assertThat(status.path("held_back_by").path("version")).isEqualTo(problem.path("version"));
    JsonNode report = json(leader, late.header("Location"));
    assertThat(report.path("confirmed").asBoolean()).isFalse();
    assertThat(report.path("acks").asInt()).isEqualTo(1);
    assertThat(report.path("followers")).hasSize(2);
    Eventually.asserted(
        () -> {
          Response refused = send(leader, "PUT", KEY + "?w=2&timeout=200ms", "value");
          assertRefused(refused, 503);
          assertThat(refused.header("Retry-After")).isNotEmpty();
        });
    own.follower(1).resume();
    Eventually.asserted(
        () ->
            assertThat(json(leader, late.header("Location")).path("confirmed").asBoolean())
                .isTrue());
  }

  @Test
  void leaderRefusesTooManyWaitingWrites() {
    ProcessCluster own =
        nodes.processes(
            ClusterPlan.of(1)
                .with("MAX_WAITING_WRITES", "1")
                .with("MIN_DELAY_MS", "1500")
                .with("MAX_DELAY_MS", "1500"));
    String key = own.leader().url() + KEY + "?w=1";
    var first =
        http.sendAsync(
            Access.request(key).PUT(BodyPublishers.ofString("one")).build(),
            HttpResponse.BodyHandlers.ofString());
    Eventually.asserted(
        () ->
            assertThat(json(own.leader().url(), "/v1/status").path("last_version").asLong())
                .isOne());
    Eventually.asserted(
        () -> {
          Response refused = send(own.leader().url(), "PUT", KEY + "?w=1&timeout=1ms", "other");
          assertRefused(refused, 429);
          assertThat(refused.header("Retry-After")).isNotEmpty();
        });
    assertThat(first.join().statusCode()).isEqualTo(200);
  }

  @Test
  void writeReportExistsOnlyForAKnownWrite() {
    assertThat(send(leader(), "GET", "/v1/writes/1.999999", "").status()).isEqualTo(404);
    String revision = revision(put(KEY, "value").json());
    JsonNode report = json(leader(), "/v1/writes/" + revision);
    assertThat(report.path("key").asText()).isEqualTo("row");
    assertThat(report.path("confirmed").asBoolean()).isTrue();
    assertThat(revision(report)).isEqualTo(revision);
  }

  @Test
  void statusDescribesLeaderAndFollowers() {
    put(KEY, "value");
    List<String> both =
        List.of(
            "id",
            "role",
            "epoch",
            "leader",
            "incarnation",
            "transport",
            "last_version",
            "applied_version",
            "confirmed_version",
            "held_back_by",
            "write_quorum",
            "min_delay_ms",
            "max_delay_ms",
            "keys",
            "tombstones",
            "uptime_ms");
    JsonNode leader = json(leader(), "/v1/status");
    assertThat(both).allMatch(leader::has);
    assertThat(leader.path("role").asText()).isEqualTo("leader");
    List<String> each =
        List.of(
            "id", "url", "state", "acknowledged_version", "lag", "in_flight", "last_contact_ms");
    assertThat(leader.path("followers"))
        .hasSize(2)
        .allSatisfy(follower -> assertThat(each).allMatch(follower::has));
    JsonNode follower = json(follower(), "/v1/status");
    assertThat(both).allMatch(follower::has);
    assertThat(follower.path("role").asText()).isEqualTo("follower");
    assertThat(follower.path("leader")).isEqualTo(leader.path("id"));
  }

  @Test
  void nodesWithEqualDataHaveEqualDigests() {
    put(KEY + "?w=all", "value");
    assertThat(json(leader(), "/v1/convergence?timeout=5s").path("converged").asBoolean()).isTrue();
    JsonNode leader = json(leader(), "/v1/digest");
    JsonNode follower = json(follower(), "/v1/digest");
    assertThat(leader.path("digest").asText()).hasSizeGreaterThanOrEqualTo(32);
    for (String field : List.of("applied_version", "last_version", "keys", "digest")) {
      assertThat(follower.path(field)).as(field).isEqualTo(leader.path(field));
    }
  }

  @Test
  void convergenceComparesAllFollowers() {
    JsonNode json = json(leader(), "/v1/convergence?timeout=5s");
    assertThat(json.path("converged").asBoolean()).isTrue();
    assertThat(List.of("version", "epoch", "keys", "digest", "differences", "reason"))
        .allMatch(json::has);
    assertThat(json.path("followers"))
        .hasSize(2)
        .allMatch(follower -> follower.path("equal").asBoolean());
  }

  @Test
  void configIsPatchedAtomically() {
    JsonNode before = json(leader(), "/v1/config");
    assertThat(List.of("write_quorum", "min_delay_ms", "max_delay_ms", "write_timeout_ms"))
        .allMatch(before::has);
    String half = "{\"write_quorum\": 1, \"min_delay_ms\": -1}";
    assertThat(send(leader(), "PATCH", "/v1/config", half).status()).isEqualTo(400);
    assertThat(json(leader(), "/v1/config")).isEqualTo(before);
    assertThat(send(leader(), "PATCH", "/v1/config", "{\"write_quorum\": 1}").status())
        .isEqualTo(200);
    assertThat(put(KEY, "v").json().path("required").asInt()).isEqualTo(1);
    String back = "{\"write_quorum\": " + before.path("write_quorum").asInt() + "}";
    assertThat(send(leader(), "PATCH", "/v1/config", back).status()).isEqualTo(200);
  }

  @Test
  void runningNodesAreLiveAndReady() {
    for (String node : List.of(leader(), follower())) {
      assertThat(send(node, "GET", "/livez", "").status()).isEqualTo(200);
      assertThat(send(node, "GET", "/readyz", "").status()).isEqualTo(200);
      Eventually.asserted(
          () -> assertThat(send(node, "GET", "/readyz?max_lag=0", "").status()).isEqualTo(200));
    }
  }

  @Test
  void metricsArePrometheusText() {
    Response metrics = send(leader(), "GET", "/metrics", "");
    assertThat(metrics.status()).isEqualTo(200);
    assertThat(metrics.header("Content-Type")).startsWith("text/plain");
    assertThat(metrics.text()).contains("# TYPE quorate_");
  }

  private String leader() {
    return cluster.leader().url();
  }

  private String follower() {
    return cluster.follower(1).url();
  }

  private Response put(String path, String value) {
    return send(leader(), "PUT", path, value);
  }

  private JsonNode json(String node, String path) {
    Response response = send(node, "GET", path, "");
    assertThat(response.status()).as(path).isEqualTo(200);
    return response.json();
  }

  private Response send(String node, String method, String path, String body, String... headers) {
    HttpRequest.Builder request =
        Access.request(node + path).method(method, BodyPublishers.ofString(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return exchange(request);
  }

  private Response exchange(HttpRequest.Builder request) {
    try {
      return new Response(http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray()));
    } catch (IOException noResponse) {
      throw new AssertionError(request.build() + " got no response", noResponse);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new AssertionError(interrupted);
    }
  }

  private static void assertRefused(Response response, int status) {
    assertThat(response.status()).as(response.text()).isEqualTo(status);
    assertThat(response.header("Content-Type")).isEqualTo("application/problem+json");
    assertThat(response.json().path("outcome").asText()).isEqualTo("not_applied");
    assertThat(response.json().path("code").asText()).isNotEmpty();
  }

  private static String revision(JsonNode json) {
    return json.path("epoch").asLong() + "." + json.path("version").asLong();
  }

  private static List<String> keys(JsonNode page) {
    List<String> keys = new ArrayList<>();
    page.path("keys").forEach(item -> keys.add(item.path("key").asText()));
    return keys;
  }
}
