package io.quorate.http.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.access.Credentials;
import io.quorate.access.Credentials.Settings;
import io.quorate.access.Credentials.Tls;
import io.quorate.access.Role;
import io.quorate.access.Secrets;
import io.quorate.http.HttpServer;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.TestOptions;
import io.quorate.http.Wire;
import io.quorate.http.exchange.Permission;
import io.quorate.http.exchange.RoutePermissions;
import io.quorate.replication.api.Replica;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each route with each role and with none, from the same table as the node uses. */
final class RolesTest {

  private static final String CLUSTER = Secrets.newToken();

  /** Callers by their names, and their tokens. */
  private final Map<String, String> tokens = new TreeMap<>();

  @TempDir private Path directory = Path.of("");

  private Credentials credentials = Credentials.UNSECURED;
  private final TestLeader leader = new TestLeader(1);

  @BeforeEach
  void makeTokens() throws Exception {
    List<String> lines = new ArrayList<>();
    for (Role role : Role.values()) {
      if (role != Role.NONE) {
        addLine(lines, role.label(), role.label());
      }
    }
    addLine(lines, "reads-some", "read some/");
    addLine(lines, "writes-some", "write some/");
    tokens.put("node", CLUSTER);
    tokens.put("unknown", Secrets.newToken());
    Path accounts = Files.write(directory.resolve("auth"), lines);
    credentials =
        Credentials.read(new Settings(Tls.OFF, null, null, null, CLUSTER, null, accounts), null);
  }

  private void addLine(List<String> lines, String name, String rest) {
    String token = Secrets.newToken();
    tokens.put(name, token);
    lines.add(name + " " + Secrets.hashed(token) + " " + rest);
  }

  private ReceivedResponse call(
      Wire wire, String caller, String method, String target, String body) {
    String token = tokens.get(caller);
    return token == null
        ? wire.callWithBody(method, target, body)
        : wire.callWithBody(method, target, body, "Authorization: Bearer " + token);
  }

  private ReceivedResponse sendList(Wire wire, String list) {
    String authorization = "Authorization: Bearer " + tokens.get("writes-some");
    return wire.callWithBody("POST", "/v1/writes?w=0", list, authorization, "Idempotency-Key: id");
  }

  /** The status with which the caller must be refused; 0 if the caller is allowed. */
  private static int refusal(Permission needs, String caller) {
    boolean known = !caller.equals("nobody") && !caller.equals("unknown");
    Role role =
        switch (caller) {
          case "nobody", "unknown" -> Role.NONE;
          case "node" -> Role.ADMIN;
          case "reads-some" -> Role.READ;
          case "writes-some" -> Role.WRITE;
          default -> Role.parse(caller).orElseThrow();
        };
    boolean allowed =
        needs == Permission.NODE ? caller.equals("node") : role.compareTo(needs.role()) >= 0;
    boolean hasPrefix = caller.endsWith("-some");
    boolean outsidePrefix =
        hasPrefix
            && switch (needs.keys()) {
              case NONE, FOUND -> false;
              case ALL, IN_PATH, IN_QUERY -> true;
            };
    return allowed && !outsidePrefix ? 0 : known ? 403 : 401;
  }

  private void everyRouteIsOpenToItsRolesOnly(Replica replica) {
    var routes = HttpServer.routes(replica, TestOptions.withTestRoutes());
    List<String> callers = new ArrayList<>(tokens.keySet());
    callers.add("nobody");
    int checked = 0;
    for (Map.Entry<String, Map<String, Permission>> path : RoutePermissions.of(routes).entrySet()) {
      for (Map.Entry<String, Permission> route : path.getValue().entrySet()) {
        for (String caller : callers) {
          String method = route.getKey().equals("*") ? "GET" : route.getKey();
          String target = target(path.getKey());
          int refusal = refusal(route.getValue(), caller);
          Wire wire = new Wire(routes, TestOptions.withTestRoutes(), credentials);
          wire.send(Wire.request(method, target, "", authorization(caller)));
          List<ReceivedResponse> responses =
              ReceivedResponse.parse(completeResponse(wire), method.equals("HEAD"));
          int status = responses.isEmpty() ? 0 : responses.get(0).status();
          String what = caller + ": " + method + " " + target;
          if (refusal == 0) {
            assertThat(status).as(what).isNotIn(401, 403);
          } else {
            assertThat(status).as(what).isEqualTo(refusal);
            assertThat(responses.get(0).headers().containsKey("www-authenticate"))
                .as(what)
                .isEqualTo(refusal == 401);
          }
          wire.channel.close();
          checked++;
        }
      }
    }
    assertThat(checked).isGreaterThan(200);
  }

  private static String target(String route) {
    if (route.equals("/v1/watch")) {
      return route + "?prefix=some/";
    }
    return route.endsWith("/v1/kv/") ? "/v1/kv/key" : route;
  }

  private String[] authorization(String caller) {
    String token = tokens.get(caller);
    return token == null ? new String[0] : new String[] {"Authorization: Bearer " + token};
  }

  /**
   * The received bytes, with an empty 200 substituted for a streaming response, which may never
   * end.
   */
  private static byte[] completeResponse(Wire wire) {
    byte[] bytes = wire.received();
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    return text.contains("text/event-stream") || text.contains("transfer-encoding")
        ? "HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1)
        : bytes;
  }

  @Test
  void everyRouteOfALeaderIsOpenToItsRolesOnly() {
    everyRouteIsOpenToItsRolesOnly(leader);
  }

  @Test
  void everyRouteOfAFollowerIsOpenToItsRolesOnly() {
    everyRouteIsOpenToItsRolesOnly(new TestFollower());
  }

  @Test
  void aRefusedBearerTokenMakesNoBrowserPromptForALogin() {
    assertThat(rawRefusal(authorization("unknown")))
        .contains("Bearer realm")
        .doesNotContain("Basic realm");
    assertThat(rawRefusal()).contains("Bearer realm", "Basic realm");
    assertThat(rawRefusal("Authorization: Basic YTpi")).contains("Basic realm");
  }

  private String rawRefusal(String... headers) {
    var options = TestOptions.withTestRoutes();
    Wire wire = new Wire(HttpServer.routes(leader, options), options, credentials);
    wire.send(Wire.request("GET", "/v1/kv/key", "", headers));
    String response = new String(wire.received(), StandardCharsets.ISO_8859_1);
    wire.channel.close();
    return response;
  }

  /** The table of docs/operate/access.md. To change it, copy the rows that this test expects. */
  @Test
  void documentationListsWhatEachRouteNeeds() throws IOException {
    var leading = RoutePermissions.of(HttpServer.routes(leader, TestOptions.withTestRoutes()));
    assertThat(
            RoutePermissions.of(
                HttpServer.routes(new TestFollower(), TestOptions.withTestRoutes())))
        .isEqualTo(leading);
    List<String> rows = new ArrayList<>();
    leading.forEach(
        (path, methods) -> {
          Map<String, Permission> changing = new TreeMap<>(methods);
          changing.keySet().removeAll(Set.of("GET", "HEAD", "*"));
          rows.add(
              "| `"
                  + path
                  + "` | "
                  + describe(methods.getOrDefault("GET", methods.get("*")))
                  + " | "
                  + String.join(", ", changing.keySet())
                  + " | "
                  + describe(changing.values().stream().findFirst().orElse(null))
                  + " |");
          assertThat(changing.values().stream().distinct().toList()).hasSizeLessThan(2);
        });
    assertThat(
            Files.readAllLines(Path.of("../../docs/operate/access.md")).stream()
                .filter(line -> line.startsWith("| `/"))
                .toList())
        .isEqualTo(rows.stream().map(row -> row.replace("|  ", "| ")).toList());
  }

  private static String describe(@Nullable Permission needs) {
    if (needs == null) {
      return "";
    }
    return switch (needs) {
      case NOTHING -> "anybody";
      case NODE -> "another node";
      case READ_ALL -> "`read`, all keys";
      case METRICS,
          READ_KEY,
          READ_KEYS,
          READ_FOUND_KEY,
          WRITE_KEY,
          WRITE_KEYS,
          WRITE_FOUND_KEYS,
          ADMIN ->
          "`" + needs.role().label() + "`";
    };
  }

  private Wire secured() {
    return new Wire(
        HttpServer.routes(leader, TestOptions.withTestRoutes()),
        TestOptions.withTestRoutes(),
        credentials);
  }

  @Test
  void readerMaySendOnlyBatchesThatReadWithinItsPrefix() {
    Wire wire = secured();
    String get = "[{\"op\":\"get\",\"key\":\"some/a\"}]";
    assertThat(call(wire, "reads-some", "POST", "/v1/batch", get).status()).isEqualTo(200);
    assertBound(call(wire, "reads-some", "POST", "/v1/batch", get.replace("some/", "")));
    for (String op : List.of("\"delete\"", "\"add\",\"amount\":0", "\"put\",\"value\":\"\"")) {
      String writing = get.replace("]", ",{\"key\":\"some/b\",\"op\":" + op + "}]");
      call(wire, "reads-some", "POST", "/v1/batch", writing).assertNotApplied(403);
      assertBound(call(wire, "writes-some", "POST", "/v1/batch", writing.replace("some/a", "a")));
    }
    assertThat(leader.lastVersion()).isZero();
  }

  @Test
  void listOfWritesSkipsKeysOutsideThePrefix() {
    String list = "[{\"op\":\"delete\",\"key\":\"a\"},{\"op\":\"delete\",\"key\":\"some/a\"}]";

    ReceivedResponse response = call(secured(), "writes-some", "POST", "/v1/writes?w=0", list);

    assertThat(response.text())
        .contains("\"versions\":[null,1]")
        .contains("\"errors\":[{\"item\":1,\"code\":\"skipped\"}]");
    assertThat(leader.lastVersion()).isEqualTo(1);
  }

  @Test
  void itemOutsideThePrefixDoesNotMakeOtherContentARetry() {
    Wire wire = secured();
    String list = "[{\"op\":\"delete\",\"key\":\"some/a\"},{\"op\":\"delete\",\"key\":\"some/b\"}]";
    assertThat(sendList(wire, list).status()).isEqualTo(200);

    assertThat(sendList(wire, list.replace("some/b", "b")).status()).isEqualTo(422);
  }

  @Test
  void prefixBoundsKeysListsWatchesAndBatchesAlike() {
    Wire wire = secured();
    String item = "{\"op\":\"put\",\"value\":\"v\",\"key\":";
    assertThat(call(wire, "writes-some", "PUT", "/v1/kv/some/a?w=0", "v").status()).isEqualTo(200);
    assertThat(call(wire, "writes-some", "PUT", "/v1/kv/som%65/b?w=0", "v").status())
        .isEqualTo(200);
    assertThat(call(wire, "reads-some", "GET", "/v1/kv/some/a", "").text()).isEqualTo("v");
    assertThat(call(wire, "reads-some", "GET", "/v1/kv?prefix=some/", "").status()).isEqualTo(200);
    assertThat(
            call(wire, "writes-some", "POST", "/v1/batch?w=0", "[" + item + "\"some/c\"}]")
                .status())
        .isEqualTo(200);
    for (String target : List.of("/v1/kv", "/v1/kv?prefix=so", "/v1/watch?prefix=other/")) {
      assertBound(call(wire, "reads-some", "GET", target, ""));
    }
    String list = "{\"keys\":[\"some/a\"],\"prefixes\":[\"some/\"]}";
    String dryRun = "/v1/watch?dry_run=true";
    assertThat(call(wire, "reads-some", "POST", dryRun, list).status()).isEqualTo(200);
    assertBound(call(wire, "reads-some", "POST", dryRun, list.replace("some/a", "somewhere")));
    assertBound(call(wire, "reads-some", "POST", "/v1/watch", list.replace("some/\"", "\"")));
    assertBound(call(wire, "writes-some", "PUT", "/v1/kv/somewhere", "v"));
    assertBound(
        call(
            wire,
            "writes-some",
            "POST",
            "/v1/batch?w=0",
            "[" + item + "\"some/d\"}," + item + "\"other\"}]"));
    assertThat(call(wire, "read", "GET", "/v1/kv/some/d", "").status()).isEqualTo(404);
  }

  @Test
  void prefixAlsoBoundsTheLease() {
    Wire wire = secured();
    call(wire, "write", "PUT", "/v1/kv/other?w=0&ttl=1h", "");
    call(wire, "write", "PUT", "/v1/kv/some/lease?w=0&ttl=1h", "");
    assertThat(call(wire, "writes-some", "PUT", "/v1/kv/some/a?w=0&lease=some/lease", "").status())
        .isEqualTo(200);
    assertBound(call(wire, "writes-some", "PUT", "/v1/kv/some/a?w=0&lease=other", ""));
    String batch = "[{'op':'put','key':'some/a','value':'','lease':'other'}]".replace('\'', '"');
    assertBound(call(wire, "writes-some", "POST", "/v1/batch?w=0", batch));
  }

  @Test
  void waitingWriteNeedsTheSameRoleAndPrefix() {
    Wire wire = secured();
    String wait = "?wait=1h&if_none_match=*";
    assertBound(call(wire, "writes-some", "PUT", "/v1/kv/other" + wait, ""));
    assertBound(call(wire, "writes-some", "PUT", "/v1/kv/some/a" + wait + "&lease=other", ""));
    String batch =
        "[{'op':'check','key':'other','if_match':'*'},{'op':'delete','key':'some/a'}]"
            .replace('\'', '"');
    assertBound(call(wire, "writes-some", "POST", "/v1/batch?wait=1h", batch));
    call(wire, "read", "POST", "/v1/batch?wait=1h", batch).assertNotApplied(403);
  }

  private static void assertBound(ReceivedResponse refused) {
    assertThat(refused.status()).isEqualTo(403);
    assertThat(refused.text()).contains("may only use keys that begin with some/");
  }

  @Test
  void refusalIsTheSameWhetherOrNotAKeyExists() {
    Wire wire = secured();
    call(wire, "write", "PUT", "/v1/kv/there?w=0", "v");
    String there = call(wire, "reads-some", "GET", "/v1/kv/there", "").text();
    assertThat(call(wire, "reads-some", "GET", "/v1/kv/other", "").text()).isEqualTo(there);
    assertThat(call(wire, "metrics", "GET", "/v1/kv/there", "").text())
        .contains("this needs the role read, and metrics has metrics");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "X-Slow: path"})
  void eachRequestOfAConnectionHasItsOwnToken(String field) {
    Wire wire = secured();
    String write = "Authorization: Bearer " + tokens.get("write");
    String read = "Authorization: Bearer " + tokens.get("read");
    String more = field.isEmpty() ? "Accept: */*" : field;
    wire.send(
        Wire.request("DELETE", "/v1/kv/k?w=0", "", write, more)
            + Wire.request("DELETE", "/v1/kv/k?w=0", "", read, more)
            + Wire.request("DELETE", "/v1/kv/k?w=0", "", more)
            + Wire.request("DELETE", "/v1/kv/k?w=0", "", write, more)
            + Wire.request("GET", "/v1/kv/k", "", read, more));
    assertThat(wire.responses())
        .extracting(ReceivedResponse::status)
        .containsExactly(200, 403, 401, 200, 404);
  }

  @Test
  void duplicateAuthorizationHeadersAreRefused() {
    String[] both = {
      "Authorization: Bearer " + tokens.get("admin"), "Authorization: Bearer " + tokens.get("read")
    };
    assertThat(secured().call("GET", "/v1/kv/k", both).status()).isEqualTo(401);
  }

  @Test
  void anonymousCallersSeeOnlyWhetherANodeIsReady() {
    Wire wire = secured();
    assertThat(call(wire, "nobody", "GET", "/readyz", "").text()).isEqualTo("{\"status\":\"ok\"}");
    assertThat(call(wire, "metrics", "GET", "/readyz", "").text()).contains("problems");
  }

  @Test
  void prefixOfATokenCoversWatchedAndDeletedKeys() {
    for (String target :
        List.of("HEAD /v1/watch?key=", "HEAD /v1/watch?prefix=", "DELETE /v1/kv?prefix=")) {
      String[] parts = target.split(" ", 2);
      String token = "Authorization: Bearer " + tokens.get("writes-some");
      assertThat(secured().call(parts[0], parts[1] + "some/a", token).status())
          .as(target)
          .isEqualTo(200);
      assertThat(secured().call(parts[0], parts[1] + "other", token).status())
          .as(target)
          .isEqualTo(403);
    }
  }

  @Test
  void crossOriginPageCannotWriteWithABrowsersLogin() {
    Wire wire = secured();
    String admin = "Authorization: Bearer " + tokens.get("admin");
    String[] own = {admin, "Origin: http://n0"};
    String[] foreign = {admin, "Origin: http://elsewhere.example"};
    assertThat(wire.callWithBody("PATCH", "/v1/config", "{}", own).status()).isEqualTo(200);
    String[] proxied = {admin, "Origin: https://front.example", "Sec-Fetch-Site: same-origin"};
    assertThat(wire.callWithBody("PATCH", "/v1/config", "{}", proxied).status()).isEqualTo(200);
    assertThat(wire.call("GET", "/v1/config", foreign).status()).isEqualTo(200);
    assertThat(wire.callWithBody("PATCH", "/v1/config", "{}", foreign).status()).isEqualTo(403);
  }
}
