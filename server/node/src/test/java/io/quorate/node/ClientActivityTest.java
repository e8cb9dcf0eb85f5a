package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorate.access.Client;
import io.quorate.access.Secrets;
import io.quorate.client.http.JsonObject;
import io.quorate.http.access.AuditLog;
import io.quorate.http.text.ClientJson;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Activity, holders and audited writes, on a secured leader and its forwarding follower. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
final class ClientActivityTest {
  private static final Logger AUDIT = (Logger) LoggerFactory.getLogger(AuditLog.class);
  private static final Map<String, String> ROLES =
      Map.of(
          "admin",
          "admin",
          "shop",
          "write shop/",
          "ann",
          "write",
          "bob",
          "write",
          "counted",
          "write");

  private final LocalNodes nodes = new LocalNodes();
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          lines.add(event.getFormattedMessage());
        }
      };
  private String leader = "";
  private String follower = "";

  @BeforeAll
  void start(@TempDir Path files) throws Exception {
    appender.start();
    AUDIT.addAppender(appender);
    AUDIT.setLevel(Level.INFO);
    List<String> accounts = new ArrayList<>();
    ROLES.forEach(
        (name, role) -> accounts.add(name + " " + Secrets.hashed(token(name)) + " " + role));
    nodes
        .set("AUTH_FILE", Files.write(files.resolve("clients"), accounts).toString())
        .set("CLUSTER_TOKEN", Secrets.newToken())
        .set("AUDIT_PREFIXES", "audited/, two%20words/")
        .set("EVENT_LOOPS", "2")
        .set("FAILOVER", "manual")
        .set("LINK_TIMEOUT_MS", "30000")
        .set("FSYNC", "never")
        .set("SEGMENT_BYTES", "8388608");
    follower =
        nodes.start("ROLE", "follower", "DATA_DIR", files.resolve("second").toString()).url();

    leader =
        nodes
            .start(
                "ROLE",
                "leader",
                "FOLLOWER_URLS",
                follower,
                "DATA_DIR",
                files.resolve("first").toString())
            .url();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () ->
                send("admin", follower, "POST /v1/writes?w=1", items("put ready")).statusCode()
                        == 200
                    && nodes.get(follower + "/readyz").statusCode() == 200);
  }

  @BeforeEach
  void startSampling() throws Exception {
    get("admin", "/v1/activity");
    lines.clear();
  }

  @AfterAll
  void stop() {
    AUDIT.detachAppender(appender);
    AUDIT.setLevel(null);
    nodes.close();
  }

  private static String token(String name) {
    return "quorate_token_of_" + name;
  }

  private HttpResponse<String> send(
      String name, String node, String request, String body, String... fields) throws Exception {
    String[] line = request.split(" ", 2);
    String[] headers =
        Stream.concat(Stream.of("Authorization", "Bearer " + token(name)), Stream.of(fields))
            .toArray(String[]::new);
    return nodes.send(line[0], node + line[1], body, headers);
  }

  private JsonObject expect(int status, String name, String request, String body, String... fields)
      throws Exception {
    HttpResponse<String> response = send(name, follower, request, body, fields);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    return JsonObject.parse(response.body().getBytes(StandardCharsets.UTF_8));
  }

  private JsonObject get(String name, String target) throws Exception {
    return expect(200, name, "GET " + target, "");
  }

  /** A batch or a list of items such as "put key". */
  private static String items(String... items) {
    Map<String, String> arguments = Map.of("put", ",\"value\":\"secret\"", "add", ",\"amount\":1");
    return Stream.of(items)
        .map(item -> item.split(" ", 2))
        .map(
            item ->
                "{\"op\":\""
                    + item[0]
                    + "\",\"key\":\""
                    + item[1]
                    + '"'
                    + arguments.getOrDefault(item[0], "")
                    + "}")
        .collect(Collectors.joining(",", "[", "]"));
  }

  private static JsonObject field(JsonObject parent, String name) {
    return Objects.requireNonNull(parent.getObject(name), name);
  }

  private static String client(JsonObject row) {
    return ClientJson.read(row).map(Client::toString).orElse("hidden");
  }

  private static List<String> describe(List<JsonObject> rows) {
    return rows.stream().map(row -> row.getString("key") + " by " + client(row)).toList();
  }

  private static List<String> keys(JsonObject report, String direction) {
    return describe(field(report, direction).getObjects("keys"));
  }

  @Test
  void keysOfEveryKindOfRequestAreCounted() throws Exception {
    expect(200, "ann", "PUT /v1/kv/kind/put", "v");
    expect(200, "ann", "POST /v1/writes", items("put kind/listed", "put kind/listed"));
    expect(200, "bob", "POST /v1/batch", items("get kind/got", "add kind/added"));
    expect(404, "bob", "GET /v1/kv/kind/absent", "");
    get("ann", "/v1/kv?prefix=kind/");

    JsonObject report = get("admin", "/v1/activity?prefix=kind/");
    assertThat(keys(report, "writes"))
        .containsExactly(
            "kind/listed by ann at 127.0.0.1",
            "kind/added by bob at 127.0.0.1",
            "kind/put by ann at 127.0.0.1");
    assertThat(keys(report, "reads"))
        .containsExactlyInAnyOrder(
            "kind/got by bob at 127.0.0.1",
            "kind/absent by bob at 127.0.0.1",
            "kind/ by ann at 127.0.0.1");
    assertThat(report.getObjects("refused")).isEmpty();
  }

  @Test
  void watchCountsAsAReadAndItsEventsAsBytes() throws Exception {
    try (Socket watch =
        new Socket(InetAddress.getLoopbackAddress(), URI.create(follower).getPort())) {
      String request =
          "GET /v1/watch?prefix=feed/&from=0.0 HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer "
              + token("bob")
              + "\r\n\r\n";
      watch.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      expect(200, "ann", "PUT /v1/kv/feed/1", "v");

      await()
          .untilAsserted(
              () -> {
                // The leader merges the follower's report.
                String body = send("admin", leader, "GET /v1/activity?prefix=feed/", "").body();
                JsonObject report = JsonObject.parse(body.getBytes(StandardCharsets.UTF_8));
                assertThat(keys(report, "reads")).containsExactly("feed/ by bob at 127.0.0.1");
                assertThat(keys(report, "watch_bytes"))
                    .containsExactly("feed/ by bob at 127.0.0.1");
              });
    }
  }

  @Test
  void forwardedRequestCountsOnce() throws Exception {
    expect(412, "counted", "PUT /v1/kv/once?if_match=*", "v");

    List<JsonObject> refused = get("counted", "/v1/activity").getObjects("refused");
    assertThat(describe(refused)).containsExactly("once by counted at 127.0.0.1");
    assertThat(refused.get(0).getLong("count", 0)).isEqualTo(1);
    assertThat(refused.get(0).getString("node")).endsWith(":" + URI.create(leader).getPort());
    assertThat(keys(get("admin", "/v1/activity?prefix=once&local=true"), "writes")).isEmpty();
  }

  @Test
  void waitsAreNeitherSlowNorRefused() throws Exception {
    expect(200, "ann", "PUT /v1/kv/awaited", "v");
    expect(412, "bob", "PUT /v1/kv/awaited?cas=0&wait=50ms", "v");

    JsonObject report = get("admin", "/v1/activity?prefix=awaited");
    assertThat(describe(report.getObjects("slowest"))).containsOnly("awaited by ann at 127.0.0.1");
    assertThat(report.getObjects("refused")).isEmpty();
  }

  @Test
  void restrictedTokenSeesNeitherOtherClientsNorOtherKeys() throws Exception {
    expect(200, "ann", "PUT /v1/kv/private?ttl=1h", "v");
    expect(200, "ann", "PUT /v1/kv/shop/a?lease=private", "v");
    expect(403, "shop", "GET /v1/kv/private", "");
    expect(403, "shop", "GET /v1/activity?prefix=private", "");
    expect(403, "shop", "GET /v1/holders?key=private", "");

    for (String request : List.of("GET /v1/activity", "GET /v1/holders?key=shop/a")) {
      assertThat(send("shop", follower, request, "").body())
          .contains("shop/a", "\"restricted\":true")
          .doesNotContain("private", "\"ann\"");
    }
  }

  @Test
  void holderOfALeaseIsItsLastRenewer() throws Exception {
    expect(200, "ann", "PUT /v1/kv/lease?ttl=1h", "v");
    expect(200, "ann", "PUT /v1/kv/attached?lease=lease", "v");
    expect(200, "bob", "PATCH /v1/kv/lease?ttl=1h", "");

    assertThat(client(field(get("admin", "/v1/holders?key=attached"), "holder")))
        .isEqualTo("bob at 127.0.0.1");
    assertThat(get("admin", "/v1/holders?key=lease").getLong("attached_keys", 0)).isEqualTo(1);
    assertThat(get("admin", "/v1/holders?key=lease").getStrings("attached"))
        .containsExactly("attached");
    assertThat(get("admin", "/v1/holders?key=none").getBoolean("held", true)).isFalse();
  }

  @Test
  void waitersAreListedInOrderAndBecomeHolders() throws Exception {
    String acquire = "PUT /v1/kv/lock?cas=0&ttl=1h&wait=1m";
    String report = "/v1/holders?key=lock";
    expect(200, "admin", acquire, "v");
    Map<String, FutureTask<JsonObject>> waits = new LinkedHashMap<>();
    for (String name : List.of("bob", "ann")) {
      var wait = new FutureTask<>(() -> expect(200, name, acquire, "v"));
      waits.put(name, wait);
      new Thread(wait).start();
      await().until(() -> get("admin", report).getLong("waiting", 0) == waits.size());
    }

    assertThat(get("admin", report).getObjects("waiters"))
        .map(ClientActivityTest::client)
        .containsExactly("bob at 127.0.0.1", "ann at 127.0.0.1");
    assertThat(get("ann", report).getObjects("waiters"))
        .map(ClientActivityTest::client)
        .containsExactly("hidden", "ann at 127.0.0.1");
    for (var wait : waits.entrySet()) {
      expect(200, "admin", "DELETE /v1/kv/lock", "");
      wait.getValue().get();
      assertThat(client(field(get("admin", report), "holder"))).startsWith(wait.getKey());
    }
  }

  @Test
  void everyKindOfWriteIsAuditedOnce() throws Exception {
    for (int attempt = 0; attempt < 2; attempt++) {
      expect(200, "ann", "PUT /v1/kv/audited/lease?ttl=1h", "secret", "Idempotency-Key", "one");
    }
    expect(412, "ann", "PUT /v1/kv/audited/lease?cas=0", "secret");
    expect(200, "ann", "PATCH /v1/kv/audited/lease?ttl=1h", "");
    expect(200, "ann", "PUT /v1/kv/audited/a?lease=audited/lease", "secret");
    expect(200, "bob", "DELETE /v1/kv/audited/lease", "");
    expect(200, "ann", "POST /v1/batch", items("get audited/a", "add audited/b", "put other"));
    expect(200, "ann", "POST /v1/writes", items("put other", "put two words/c"));
    expect(200, "bob", "DELETE /v1/kv?prefix=aud", "");
    expect(200, "ann", "PUT /v1/kv/audited/d?ttl=1ms", "secret");
    await().until(() -> lines.stream().anyMatch(line -> line.contains("expire")));

    assertThat(lines)
        .noneMatch(line -> line.contains("secret"))
        .filteredOn(line -> line.contains("revision"))
        .map(line -> line.replaceFirst(": revision [0-9]+\\.[0-9]+$", ""))
        .containsExactly(
            "ann at 127.0.0.1: put audited/lease",
            "ann at 127.0.0.1: renew audited/lease",
            "ann at 127.0.0.1: put audited/a",
            "bob at 127.0.0.1: revoke audited/a",
            "bob at 127.0.0.1: delete audited/lease",
            "ann at 127.0.0.1: add audited/b",
            "ann at 127.0.0.1: put two%20words/c",
            "bob at 127.0.0.1: delete_prefix audited/b",
            "ann at 127.0.0.1: put audited/d",
            "the leader: expire audited/d");
  }

  @Test
  void clientCannotNameAnotherAddress() throws Exception {
    send("ann", leader, "DELETE /v1/kv/audited/x", "", "Quorate-Forwarded", "192.0.2.7");

    assertThat(lines).singleElement().asString().startsWith("ann via 127.0.0.1: delete audited/x");
  }
}
