package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.access.Secrets;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.Certificates;
import io.quorate.it.support.client.ClientCredentials;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.process.ProcessCluster;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes respond as described in the openapi.yaml that they serve. */
final class OpenApiIT {

  private static final String DESCRIPTION = "/openapi.yaml";
  private static final String KEY = "/v1/kv/key";
  private static final String BATCH = "/v1/batch";
  private static final String WRITES = "/v1/writes";
  private static final String ONE_DELETE = "[{\"op\":\"delete\",\"key\":\"key\"}]";
  private static final byte[] NOTHING = new byte[0];

  private static final Map<String, String> REQUIRED_QUERIES =
      Map.of(
          "POST /v1/switchover",
          "?to=nobody:1",
          "DELETE /v1/kv",
          "?prefix=key",
          "GET /v1/events",
          "?key=key",
          "HEAD /v1/events",
          "?key=key",
          "GET /v1/holders",
          "?key=key",
          "HEAD /v1/holders",
          "?key=key",
          "PATCH /v1/kv/{key}",
          "?ttl=1s");

  /** The bodies of the requests that need one, by path. */
  private static final Map<String, String> BODIES =
      Map.of("/v1/watch", "{}", BATCH, ONE_DELETE, WRITES, ONE_DELETE, "/v1/config", "{}");

  /** Described responses that no client can provoke at will. */
  private static final Set<String> NOT_PROVOKED =
      Set.of(
          // a delete or a list gets this status only when the disk is full
          "POST /v1/writes 507",
          "DELETE /v1/kv/{key} 507",
          "DELETE /v1/kv 507",
          // only after a restore: ClusterIdentityIT
          "GET /v1/kv/{key} 410",
          "HEAD /v1/kv/{key} 410",
          // more than sixteen digests at once, of large stores
          "GET /v1/digest 503",
          "HEAD /v1/digest 503",
          // more than sixteen scrapes at once
          "GET /metrics 503",
          "HEAD /metrics 503",
          // more than sixteen viewers at once
          "GET /v1/activity 503",
          "HEAD /v1/activity 503",
          "GET /v1/nodes 503",
          "HEAD /v1/nodes 503",
          "GET /v1/events 503",
          "HEAD /v1/events 503",
          // a node that still reads its disk: SlowDiskIT
          "GET /v1/status 503",
          "HEAD /v1/status 503",
          "HEAD /v1/watch 503",
          "GET /openapi.yaml 503",
          "HEAD /openapi.yaml 503",
          // a request that comes too late on a connection beyond MAX_CONNECTIONS
          "GET /livez 503",
          "HEAD /livez 503",
          // a promotion that times out at just that moment
          "POST /v1/promote 503",
          // the response is an endless stream: WatchIT
          "GET /v1/watch 200",
          // likewise: PageIT
          "GET /v1/figures 200",
          // more writes than the history holds: WatchTest
          "GET /v1/watch 410",
          "POST /v1/watch 410",
          // more watches than MAX_WATCHES: WatchTest
          "GET /v1/watch 503",
          "POST /v1/watch 503");

  private static final Vertx VERTX = Vertx.vertx();

  @RegisterExtension private final Nodes nodes = new Nodes();

  /** Method, path and status of each response. */
  private final Set<String> seen = new TreeSet<>();

  private final List<String> violations = new ArrayList<>();

  @AfterAll
  static void closeValidator() {
    VERTX.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void everyResponseMatchesItsDescription() {
    // Only followers that redirect can give every response that is described.
    ProcessCluster cluster =
        nodes.processes(ClusterPlan.withDisks(2).everywhere("FOLLOWER_WRITES", "redirect"));
    ApiDescription described = descriptionOf(cluster.leader());
    assertThat(cluster.follower(1).client().request(DESCRIPTION).bytes())
        .isEqualTo(cluster.leader().client().request(DESCRIPTION).bytes());
    assertThat(described.violationsOfBodyExamples()).isEmpty();

    runExamples(described, cluster);
    provokeLimits(described, cluster.leader());
    provokeLeaderChanges(described, cluster);
    provokeLoneFollower(described);
    provokePendingWrites(described);
    provokeRefusals(described);

    assertThat(violations).isEmpty();
    Set<String> unseen = described.describedResponses();
    unseen.removeAll(seen);
    assertThat(unseen).as("described, and never seen").isEqualTo(new TreeSet<>(NOT_PROVOKED));
    System.out.println(seen.size() + " described responses seen");
  }

  private static ApiDescription descriptionOf(NodeHandle node) {
    Response served = node.client().request(DESCRIPTION);
    assertThat(served.status()).isEqualTo(200);
    assertThat(served.header("Content-Type")).isEqualTo("application/yaml");
    return ApiDescription.of(VERTX, served.text());
  }

  private void runExamples(ApiDescription described, ProcessCluster cluster) {
    List<ApiDescription.Example> examples = described.examples();
    assertThat(examples).hasSizeGreaterThan(50);
    for (ApiDescription.Example example : examples) {
      NodeHandle node = example.toFollower() ? cluster.follower(1) : cluster.leader();
      byte[] body = example.body().getBytes(StandardCharsets.UTF_8);
      DescribedExchange exchange =
          DescribedExchange.send(node, example.method(), example.target(), example.headers(), body);
      expect(described, exchange, example.status());
    }
    System.out.println(examples.size() + " examples");
  }

  private void provokeLimits(ApiDescription described, NodeHandle leader) {
    String longKey = "/v1/kv/" + "k".repeat(513);
    for (String method : List.of("PUT", "GET", "HEAD", "DELETE")) {
      expect(described, leader, method, longKey, NOTHING, 414);
    }
    expect(described, leader, "PATCH", longKey + "?ttl=1h", NOTHING, 414);
    expect(described, leader, "PUT", KEY, new byte[(1 << 20) + 1], 413);
    expect(described, leader, "DELETE", KEY, new byte[(1 << 20) + 1], 413);
    expect(described, leader, "POST", "/v1/watch", new byte[(512 << 10) + 1], 413);
    expect(described, leader, "POST", BATCH, new byte[(1 << 20) + 1], 413);
    expect(described, leader, "POST", WRITES, new byte[(1 << 20) + 1], 413);
    expect(described, leader, "PATCH", "/v1/config", new byte[(16 << 10) + 1], 413);
    byte[] binary = {(byte) 0xff, 0};
    expect(described, leader, "PUT", KEY, binary, 200);
    DescribedExchange read =
        DescribedExchange.send(leader, "GET", KEY, Map.of("Accept", "application/json"), NOTHING);
    expect(described, read, 200);
    assertThat(read.response().json().path("value_base64").asText()).isEqualTo("/wA=");
  }

  private void provokeLeaderChanges(ApiDescription described, ProcessCluster cluster) {
    NodeHandle first = cluster.leader();
    NodeHandle second = cluster.follower(1);
    expect(described, first, "POST", "/v1/switchover?to=" + second.id(), NOTHING, 200);
    cluster.ledBy(second).awaitStreaming();
    expect(described, first, "POST", "/v1/promote?timeout=10s", NOTHING, 200);
    cluster.awaitStreaming();
    expect(described, first, "POST", "/v1/members?remove=" + first.id(), NOTHING, 409);
    expect(described, first, "POST", "/v1/members?remove=" + second.id(), NOTHING, 200);
  }

  /** A follower that no leader ever contacted. */
  private void provokeLoneFollower(ApiDescription described) {
    NodeHandle alone = nodes.process("alone", Map.of("ROLE", "follower"));
    List<String> needLeader =
        List.of(
            KEY,
            "/v1/kv",
            "/v1/writes/1.1",
            "/v1/convergence",
            "/v1/arrivals",
            "/v1/usage",
            "/v1/config",
            "/v1/figures",
            "/v1/holders?key=key",
            "/v1/members",
            "/v1/snapshot",
            "/readyz");
    for (String method : List.of("GET", "HEAD")) {
      for (String path : needLeader) {
        expect(described, alone, method, path, NOTHING, 503);
      }
      for (String path : List.of("/v1/status", "/v1/digest", "/livez", "/metrics")) {
        expect(described, alone, method, path, NOTHING, 200);
      }
    }
    expect(described, alone, "PUT", KEY, NOTHING, 503);
    expect(described, alone, "DELETE", KEY, NOTHING, 503);
    expect(described, alone, "PATCH", KEY + "?ttl=1h", NOTHING, 503);
    expect(described, alone, "DELETE", "/v1/kv?prefix=k", NOTHING, 503);
    expect(described, putItem(alone, BATCH, "value"), 503);
    expect(described, putItem(alone, WRITES, "value"), 503);
    expect(described, alone, "POST", "/v1/switchover?to=nobody:1", NOTHING, 503);
    expect(described, alone, "POST", "/v1/members?remove=nobody:1", NOTHING, 503);
    expect(described, alone, "POST", "/v1/promote", NOTHING, 409);
    byte[] patch = "{}".getBytes(StandardCharsets.US_ASCII);
    Map<String, String> json = Map.of("Content-Type", "application/json");
    expect(described, DescribedExchange.send(alone, "PATCH", "/v1/config", json, patch), 503);
  }

  /** A leader with little capacity, whose follower gets each write a minute later. */
  private void provokePendingWrites(ApiDescription described) {
    ProcessCluster cluster =
        nodes.processes(
            ClusterPlan.of(1)
                .with("MIN_DELAY_MS", "60000")
                .with("MAX_DELAY_MS", "60000")
                .with("MAX_STORE_BYTES", "65536")
                .with("MAX_PENDING_BYTES", "8192"));
    NodeHandle leader = cluster.leader();
    // Without disks, the minimum write quorum cannot change.
    byte[] patch = "{\"min_write_quorum\":\"auto\"}".getBytes(StandardCharsets.US_ASCII);
    Map<String, String> json = Map.of("Content-Type", "application/json");
    expect(described, DescribedExchange.send(leader, "PATCH", "/v1/config", json, patch), 409);
    String soon = "?w=1&timeout=50ms";
    expect(described, leader, "PUT", KEY + soon, NOTHING, 504);
    expect(described, leader, "GET", "/v1/writes/1.1", NOTHING, 200);
    Map<String, String> ifAbsent = Map.of("If-None-Match", "*");
    expect(described, DescribedExchange.send(leader, "PUT", KEY + soon, ifAbsent, NOTHING), 503);
    expect(described, leader, "DELETE", KEY + soon, NOTHING, 504);
    expect(described, putItem(leader, BATCH + soon, "value"), 504);
    expect(described, putItem(leader, WRITES + soon, "value"), 504);
    expect(described, leader, "PUT", "/v1/kv/lease?w=0", new byte[200], 200);
    expect(described, leader, "PATCH", "/v1/kv/lease" + soon + "&ttl=1h", NOTHING, 504);
    expect(described, leader, "PUT", "/v1/kv/old?w=0", NOTHING, 200);
    expect(described, leader, "DELETE", "/v1/kv" + soon + "&prefix=old", NOTHING, 504);
    expect(described, putItem(leader, BATCH + "?w=0", "v".repeat(1 << 16)), 507);
    expect(described, leader, "GET", "/v1/status", NOTHING, 200);
    expect(described, leader, "GET", "/v1/convergence?timeout=50ms", NOTHING, 200);
    String follower = cluster.follower(1).id();
    expect(
        described,
        leader,
        "POST",
        "/v1/switchover?to=" + follower + "&timeout=100ms",
        NOTHING,
        409);
    untilStatus(described, leader, "PUT", "?w=0", new byte[4096], 507);
    untilStatus(described, leader, "PUT", "-empty?w=0", NOTHING, 507);
    untilStatus(described, leader, "PATCH", "-empty?w=0&ttl=1h", NOTHING, 507);
    untilStatus(described, leader, "DELETE", "?w=1&timeout=1ms", NOTHING, 429);
    untilStatus(described, leader, "PUT", "?w=1&timeout=1ms", new byte[100], 429);
    expect(described, putItem(leader, BATCH + "?w=1&timeout=1ms", "value"), 429);
    expect(described, putItem(leader, WRITES + "?w=1&timeout=1ms", "value"), 429);
    expect(described, leader, "PATCH", "/v1/kv/lease" + soon + "&ttl=1h", NOTHING, 429);
    expect(described, leader, "DELETE", "/v1/kv" + soon + "&prefix=key", NOTHING, 429);
  }

  /** A secured node rejects anonymous clients, and clients whose role is insufficient. */
  private void provokeRefusals(ApiDescription described) {
    String token = Secrets.newToken();
    Path clients = nodes.directory().resolve("clients");
    Certificates.write(clients, "one " + Secrets.hashed(token) + " metrics\n");
    NodeHandle secured =
        nodes.process(
            "closed", Map.of("AUTH_FILE", clients.toString(), "CLUSTER_TOKEN", Secrets.newToken()));
    for (String response : described.describedResponses()) {
      String[] parts = response.split(" ", 3);
      if (parts[2].equals("401") || parts[2].equals("403")) {
        ClientCredentials credentials =
            parts[2].equals("401") ? ClientCredentials.ANONYMOUS : new ClientCredentials("", token);
        String path = parts[1].replace("{key}", "key").replace("{token}", "1.1");
        String target = path + REQUIRED_QUERIES.getOrDefault(parts[0] + " " + parts[1], "");
        byte[] body = BODIES.getOrDefault(path, "").getBytes(StandardCharsets.US_ASCII);
        Map<String, String> json =
            body.length == 0 ? Map.of() : Map.of("Content-Type", "application/json");
        expect(
            described,
            DescribedExchange.send(secured, credentials, parts[0], target, json, body),
            Integer.parseInt(parts[2]));
      }
    }
  }

  private static DescribedExchange putItem(NodeHandle node, String target, String value) {
    String item = "[{\"op\":\"put\",\"key\":\"key\",\"value\":\"" + value + "\"}]";
    return DescribedExchange.send(
        node,
        "POST",
        target,
        Map.of("Content-Type", "application/json"),
        item.getBytes(StandardCharsets.US_ASCII));
  }

  /** Sends the request for one key after another, until the response has this status. */
  private void untilStatus(
      ApiDescription described,
      NodeHandle node,
      String method,
      String query,
      byte[] body,
      int status) {
    for (int number = 0; number < 200; number++) {
      DescribedExchange exchange =
          DescribedExchange.send(node, method, KEY + number + query, Map.of(), body);
      check(described, exchange);
      if (exchange.response().status() == status) {
        return;
      }
    }
    throw new AssertionError(method + " never got status " + status);
  }

  private void expect(
      ApiDescription described,
      NodeHandle node,
      String method,
      String target,
      byte[] body,
      int status) {
    expect(described, DescribedExchange.send(node, method, target, Map.of(), body), status);
  }

  private void expect(ApiDescription described, DescribedExchange exchange, int status) {
    assertThat(exchange.response().status()).as("%s", exchange).isEqualTo(status);
    check(described, exchange);
  }

  private void check(ApiDescription described, DescribedExchange exchange) {
    seen.add(exchange.summary());
    violations.addAll(described.violationsOf(exchange));
  }

  @Test
  void descriptionAvoidsWhatBreaksGeneratedClients() {
    String yaml = nodes.processes(ClusterPlan.of(0)).leader().client().request(DESCRIPTION).text();
    assertThat(yaml)
        .as("a body without a schema is left out")
        .doesNotContainPattern("(\\*'|octet-stream): \\{}");
    assertThat(yaml).as("a Java client does not compile").doesNotContain("const: true");
    assertThat(
            yaml.substring(
                yaml.indexOf("operationId: getKey"), yaml.indexOf("operationId: headKey")))
        .as("the client would take JSON for the bytes of the value")
        .containsSubsequence("application/json:", "application/octet-stream:");
    assertThat(SchemaTree.parse(yaml).closedResponseSchemas())
        .as("the client would refuse a field or a value of a later release")
        .isEmpty();
    assertThat(SchemaTree.parse(yaml.replace("x-extensible-", "")).closedResponseSchemas())
        .contains("#/components/schemas/Status/properties/role");
    assertThat(
            SchemaTree.parse(yaml.replace("additionalProperties: true", ""))
                .closedResponseSchemas())
        .contains("#/components/schemas/Problem", "#/components/schemas/NotApplied");
  }

  @Test
  void validatorFindsWrongDescriptions() {
    NodeHandle leader = nodes.processes(ClusterPlan.of(0)).leader();
    String right = leader.client().request(DESCRIPTION).text();
    DescribedExchange put =
        DescribedExchange.send(
            leader, "PUT", KEY + "?w=0", Map.of(), "value".getBytes(StandardCharsets.US_ASCII));
    DescribedExchange get = DescribedExchange.send(leader, "GET", KEY, Map.of(), NOTHING);
    DescribedExchange refused =
        DescribedExchange.send(leader, "PUT", KEY + "?w=9", Map.of(), NOTHING);
    DescribedExchange status =
        DescribedExchange.send(leader, "GET", "/v1/status", Map.of(), NOTHING);
    for (DescribedExchange exchange : List.of(put, get, refused, status)) {
      assertThat(ApiDescription.of(VERTX, right).violationsOf(exchange)).isEmpty();
    }

    assertFound("at #/key", put, right, "key: {type: string}", "key: {type: integer}");
    assertFound(
        "No response defined for status code 200",
        put,
        right,
        "'200': {$ref: '#/components/responses/Written'}",
        "");
    assertFound(
        "No response defined for status code 400",
        refused,
        right,
        "'400': {$ref: '#/components/responses/NotApplied'}",
        "");
    assertFound("applied", refused, right, "enum: [not_applied]", "enum: [applied]");
    assertFound("held_back", status, right, "        - held_back_by", "        - held_back");
    assertFound("role", status, right, "enum: [leader, follower]", "enum: [follower]");
    assertFound("may_lose", status, right, "may_lose: {type: string}", "");
    assertFound(
        "code", refused, right, "        code:\n          $ref", "        cause:\n          $ref");
    assertFound("X-Tag", put, right, "ETag: {$ref", "X-Tag: {$ref");
    assertFound("X-Content-Type-Options", get, right, "enum: [nosniff]", "enum: [sniff]");
    assertFound(
        "format of the response body", get, right, "application/octet-stream:\n", "text/plain:\n");
    assertFound(
        "quorum",
        put,
        right,
        "name: w\n      in: query\n",
        "name: quorum\n      in: query\n      required: true\n");
    assertFound("parameter w", put, right, "[0-9]+|majority|all", "[1-9]|majority|all");
    for (String broken : List.of("replies:\n", "tags:\n")) {
      assertThatThrownBy(() -> ApiDescription.of(VERTX, right.replace("responses:\n", broken)))
          .as(broken)
          .isInstanceOf(CompletionException.class);
    }
    assertThatThrownBy(
            () ->
                ApiDescription.of(VERTX, right.replace("parameters/timeout'", "parameters/time'")))
        .isInstanceOf(CompletionException.class);
  }

  private static void assertFound(
      String fault, DescribedExchange exchange, String right, String from, String to) {
    String wrong = right.replace(from, to);
    assertThat(wrong).as("with a fault in it").isNotEqualTo(right);
    assertThat(ApiDescription.of(VERTX, wrong).violationsOf(exchange))
        .as("'%s' in place of '%s'", to, from)
        .anySatisfy(found -> assertThat(found).contains(fault));
  }
}
