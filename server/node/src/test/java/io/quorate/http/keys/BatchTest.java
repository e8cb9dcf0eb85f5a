package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.TestLimits;
import io.quorate.http.HttpServer;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.TestOptions;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.RequestKind;
import io.quorate.http.exchange.RequestOutcome;
import io.quorate.http.exchange.Routes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** POST of several puts and deletes at once. */
final class BatchTest {

  private static final String BATCH = "/v1/batch";
  private static final String TWO =
      "[{\"op\":\"put\",\"key\":\"a\",\"value\":\"1\"},{\"op\":\"put\",\"key\":\"b\",\"value\":\"2\"}]";

  private final TestLeader leader = new TestLeader(5);
  private final Wire wire = new Wire(leader);

  private ReceivedResponse batch(String body) {
    return wire.callWithBody("POST", BATCH, body);
  }

  /** Single quotes stand for double ones. */
  private ReceivedResponse quoted(String body) {
    return batch(body.replace('\'', '"'));
  }

  private void assertRefused(ReceivedResponse refused, String detail) {
    refused.assertNotApplied(400);
    assertThat(refused.text()).contains("\"detail\":\"" + detail);
    assertThat(leader.lastVersion()).isZero();
  }

  @Test
  void itemsGetConsecutiveVersionsAndTheLastIsTheEtag() {
    wire.put("/v1/kv/c", "v");
    ReceivedResponse written =
        quoted(
            "[{'op':'put','key':'a','value':'one'},{'value_base64':'/wA=','key':'b/b','op':'put'},"
                + "{'op':'delete','key':'c'}]");
    assertThat(written.status()).isEqualTo(200);
    assertThat(written.header("Content-Type")).isEqualTo("application/json");
    assertThat(written.header("ETag")).isEqualTo("\"1.4\"");
    assertThat(written.text())
        .isEqualTo(
            "{\"epoch\":1,\"version\":4,\"acks\":3,\"required\":3,\"writes\":["
                + "{\"key\":\"a\",\"version\":2},{\"key\":\"b/b\",\"version\":3},"
                + "{\"key\":\"c\",\"version\":4}]}");
    assertThat(wire.call("GET", "/v1/kv/a").text()).isEqualTo("one");
    assertThat(wire.call("GET", "/v1/kv/b/b?min_version=1.4").body()).containsExactly(0xff, 0);
    assertThat(wire.call("GET", "/v1/kv/c").status()).isEqualTo(404);
  }

  @Test
  void valuesAreUtf8AndMayBeEmpty() {
    String body =
        "[{'op':'put','key':'\\u00e9','value':'\u00fc\\ud83d\\ude00'},{'op':'put','key':'e','value':''}]";
    byte[] bytes = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    assertThat(batch(new String(bytes, StandardCharsets.ISO_8859_1)).status()).isEqualTo(200);
    assertThat(new String(wire.call("GET", "/v1/kv/%C3%A9").body(), StandardCharsets.UTF_8))
        .isEqualTo("\u00fc\ud83d\ude00");
    assertThat(wire.call("GET", "/v1/kv/e").text()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/w==", "/w", "/x==", "/x"})
  void base64MayOmitItsPadding(String text) {
    assertThat(quoted("[{'op':'put','key':'a','value_base64':'" + text + "'}]").status())
        .isEqualTo(200);
    assertThat(wire.call("GET", "/v1/kv/a").body()).containsExactly(0xff);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"_w==", "/w=", "/w===", "/w== ", " /w==", "/w\\n==", "/", "/w==/w==", "="})
  void malformedBase64IsRefused(String text) {
    ReceivedResponse refused = quoted("[{'op':'put','key':'a','value_base64':'" + text + "'}]");
    refused.assertNotApplied(400);
    assertThat(refused.text()).contains("item 1: value_base64 is not Base64");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{}                                             | the body is not a JSON list",
        "x                                              | the body is not a JSON list: Unrecognized",
        "[]                                             | the list is empty",
        "[OK] 1                                         | the body continues after the JSON list",
        "[OK                                            | item 1: the body is not a JSON list: Unexp",
        "[OK,1]                                         | item 2: it is not a JSON object",
        "[OK,{'op':'move','key':'b'}]                   | item 2: op=move: op takes put, delete, add, get or check",
        "[OK,{'key':'b','value':'v'}]                   | item 2: op is missing",
        "[OK,{'op':1,'key':'b'}]                        | item 2: op takes a string",
        "[OK,{'op':'delete'}]                           | item 2: key is missing",
        "[OK,{'op':'delete','key':''}]                  | item 2: key has 0 bytes",
        "[OK,{'op':'delete','key':'\\ud800'}]           | item 2: key has half of a surrogate pair",
        "[OK,{'op':'delete','key':'a'}]                 | item 2: its key is also that of item 1",
        "[OK,{'op':'delete','op':'put'}]                | item 2: the body is not a JSON list: Dupl",
        "[OK,{'op':'delete','key':'b','value':'v'}]     | item 2: a delete takes no value",
        "[OK,{'op':'delete','key':'b','ttl':'1s'}]      | item 2: a delete takes no ttl",
        "[OK,{'op':'put','key':'b'}]                    | item 2: a put takes value or value_base64",
        "[OK,{'op':'put','key':'b','value':null}]       | item 2: value takes a string",
        "[OK,{'op':'put','key':'b','value':{'v':[]}}]   | item 2: value takes a string",
        "[OK,{'op':'put','key':'b','value':'\\udc00'}]  | item 2: value has half of a surrogate pair",
        "[OK,{'op':'put','key':'b','value_base64':'?'}] | item 2: value_base64 is not Base64",
        "[OK,{'op':'put','key':'b','value':'','value_base64':''}] | item 2: the item has value and value_base64",
        "[OK,{'op':'put','key':'b','value':'','ttl':'0s'}] | item 2: ttl=0s: ttl takes keep, or a number",
        "[OK,{'op':'put','key':'b','val':''}]           | item 2: val is not a field of an item",
        "[OK,{'op':'delete','key':'b','if_match':'b'}]  | item 2: if_match: it takes",
        "[OK,{'op':'delete','key':'b','if_match':[]}]   | item 2: if_match: it takes",
        "[OK,{'op':'delete','key':'b','if_match':['*']}] | item 2: if_match: it takes",
        "[OK,{'op':'delete','key':'b','if_match':['1.1',[]]}] | item 2: if_match: it takes",
        "[OK,{'op':'delete','key':'b','if_none_match':1.1}] | item 2: if_none_match: it takes",
      })
  void invalidItemFailsTheBatchAndIsNamed(String body, String detail) {
    String ok = "{'op':'put','key':'a','value':'v'}";
    assertRefused(quoted(body.replace("OK", ok)), detail);
  }

  @Test
  void emptyBodyIsRefused() {
    assertRefused(batch(""), "the body is not a JSON list");
  }

  @Test
  void keyOver512BytesIsRefused() {
    String body = "[{'op':'delete','key':'" + "k".repeat(513) + "'}]";
    assertRefused(quoted(body), "item 1: key has 513 bytes");
  }

  @Test
  void batchIsLimitedToAThousandItems() {
    assertThat(quoted(deletes(1000)).status()).isEqualTo(200);
    assertThat(leader.lastVersion()).isEqualTo(1000);
    ReceivedResponse refused = quoted(deletes(1001));
    refused.assertNotApplied(400);
    assertThat(refused.text()).contains("more than 1000 items");
    assertThat(leader.lastVersion()).isEqualTo(1000);
  }

  /** The body's first bytes resemble a byte order that no encoding has. */
  @Test
  void bodyInAnotherEncodingIsRefused() {
    for (String path : List.of("POST " + BATCH, "PATCH /v1/config")) {
      String method = path.substring(0, path.indexOf(' '));
      ReceivedResponse refused =
          wire.callWithBody(method, path.substring(method.length() + 1), "\u0000[\u0000\u0000");
      assertThat(refused.status()).as(path).isEqualTo(400);
      assertThat(refused.text()).contains("it is not UTF-8");
    }
    assertThat(leader.lastVersion()).isZero();
  }

  private static String deletes(int count) {
    return IntStream.range(0, count)
        .mapToObj(number -> "{'op':'delete','key':'" + number + "'}")
        .collect(Collectors.joining(",", "[", "]"));
  }

  @Test
  void bodyAboveTheValueLimitIsRefused() {
    HttpOptions small = TestOptions.withMaxValueBytes(100);
    new Wire(leader, small)
        .callWithBody("POST", BATCH, TWO + " ".repeat(100))
        .assertNotApplied(413);
    assertThat(leader.lastVersion()).isZero();
  }

  /** The items are larger in the log than in JSON. */
  @Test
  void batchAboveTheValueLimitInTheLogIsRefused() {
    HttpOptions small = TestOptions.withMaxValueBytes(30_000);
    Wire tight = new Wire(leader, small);
    String body = deletes(1000).replace('\'', '"');
    assertThat(body.length()).isLessThan(30_000);
    ReceivedResponse refused = tight.callWithBody("POST", BATCH, body);
    refused.assertNotApplied(413);
    assertThat(refused.text()).contains("the batch has 38890 bytes", "up to 34096");
    assertThat(leader.lastVersion()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"w=6", "timeout=2", "w=1&w=1"})
  void invalidWriteParametersAreRefused(String query) {
    assertRefused(wire.callWithBody("POST", BATCH + "?" + query, TWO), query.substring(0, 1));
  }

  @Test
  void conditionsInHeaderFieldsAreRefused() {
    assertRefused(
        wire.callWithBody("POST", BATCH, TWO, "If-Match: *"),
        "If-Match: this condition is not supported");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'if_match':'*'",
        "'if_match':'1.1'",
        "'if_match':'\\\"1.1\\\"'",
        "'if_match':['1.7','1.1']",
        "'if_match':['\\\"1.7\\\"','\\\"1.1\\\"']",
        "'if_none_match':'1.7'",
        "'if_none_match':['1.7','1.8'],'if_match':'1.1'",
      })
  void batchIsAppliedWhenItsConditionsHold(String condition) {
    wire.put("/v1/kv/a", "v");
    assertThat(quoted("[{'op':'put','key':'a','value':'w'," + condition + "}]").status())
        .isEqualTo(200);
    assertThat(wire.call("GET", "/v1/kv/a").text()).isEqualTo("w");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'if_none_match':'*'",
        "'if_none_match':'1.1'",
        "'if_none_match':'W/\\\"1.1\\\"'",
        "'if_match':'1.7'",
        "'if_match':'W/\\\"1.1\\\"'",
        "'if_match':['1.7','1.8']",
      })
  void unmetConditionRefusesTheBatchAndNamesItemAndEtag(String condition) {
    wire.put("/v1/kv/a", "v");
    ReceivedResponse unmet =
        quoted(
            "[{'op':'put','key':'b','value':'w'},{'op':'put','key':'a','value':'w',"
                + condition
                + "}]");
    unmet.assertNotApplied(412);
    assertThat(unmet.header("ETag")).isEqualTo("\"1.1\"");
    assertThat(unmet.text()).contains("\"item\":2");
    assertThat(leader.lastVersion()).isEqualTo(1);
    assertThat(wire.call("GET", "/v1/kv/b").status()).isEqualTo(404);
  }

  @Test
  void unmetConditionOnAMissingKeyHasNoEtag() {
    ReceivedResponse unmet = quoted("[{'op':'delete','key':'a','if_match':'*'}]");
    unmet.assertNotApplied(412);
    assertThat(unmet.header("ETag")).isEmpty();
    assertThat(unmet.text()).contains("\"item\":1");
  }

  @Test
  void refusalWaitsUntilThePendingWriteItDependsOnIsConfirmed() {
    leader.holding();
    wire.another().send(Wire.request("PUT", "/v1/kv/b?w=1", "pending"));
    String body = TWO.replace("\"2\"", "\"2\",\"if_none_match\":\"*\"");
    wire.send(Wire.request("POST", BATCH, body));
    assertThat(wire.received()).isEmpty();
    leader.deliver(0, 1);
    ReceivedResponse unmet = wire.response();
    unmet.assertNotApplied(412);
    assertThat(unmet.text()).contains("\"item\":2");
  }

  @Test
  void uncertainRefusalAtTheDeadlineNamesTheItem() {
    leader.holding();
    wire.another().send(Wire.request("PUT", "/v1/kv/b?w=1&timeout=10s", "pending"));
    String body = TWO.replace("\"2\"", "\"2\",\"if_none_match\":\"*\"");
    wire.send(Wire.request("POST", BATCH + "?timeout=250ms", body));
    leader.passTime(251_000_000);
    ReceivedResponse uncertain = wire.response();
    uncertain.assertNotApplied(503);
    assertThat(uncertain.text()).contains("\"item\":2");
  }

  @Test
  void missedDeadlineIsReportedAsUnconfirmedWithTheLastVersion() {
    leader.holding();
    wire.send(Wire.request("POST", BATCH + "?w=2&timeout=250ms", TWO));
    leader.deliver(0, 1);
    leader.passTime(251_000_000);
    ReceivedResponse late = wire.response();
    assertThat(late.status()).isEqualTo(504);
    assertThat(late.header("Location")).isEqualTo("/v1/writes/1.2");
    assertThat(late.text())
        .contains(
            "\"outcome\":\"unconfirmed\",\"acked\":1,\"required\":2,\"version\":2,\"epoch\":1}");
    leader.deliver(1, 1);
    assertThat(wire.call("GET", "/v1/writes/1.2").text()).contains("\"confirmed\":true");
  }

  @Test
  void everyVersionOfABatchReportsItsOutcome() {
    leader.holding();
    wire.another().send(Wire.request("POST", BATCH + "?w=2", TWO));
    leader.deliver(0, 1);
    for (boolean confirmed : new boolean[] {false, true}) {
      for (int version = 1; version <= 2; version++) {
        assertThat(wire.call("GET", "/v1/writes/1." + version).text())
            .contains(
                "\"version\":" + version,
                "\"key\":\"" + (version == 1 ? "a" : "b"),
                "\"required\":2,\"acks\":" + (confirmed ? 2 : 1) + ",\"confirmed\":" + confirmed);
      }
      leader.deliver(1, 1);
    }
  }

  @Test
  void confirmedReadersSeeTheWholeBatchOrNothing() {
    leader.holding();
    wire.another().send(Wire.request("POST", BATCH + "?w=1", TWO));
    assertThat(wire.call("GET", "/v1/kv").text()).startsWith("{\"keys\":[],\"next\":null,");
    assertThat(wire.call("GET", "/v1/kv?consistency=local").text()).contains("\"a\"", "\"b\"");
    leader.deliver(0, 1);
    assertThat(wire.call("GET", "/v1/kv").text()).contains("\"a\"", "\"b\"");
  }

  @Test
  void fullStoreRefusesTheWholeBatch() {
    LeaderLimits small = new TestLimits().storeBytes(400).make();
    TestLeader full = new TestLeader(1, small);
    String body = TWO.replace("\"2\"", "\"" + "2".repeat(300) + "\"");
    new Wire(full).callWithBody("POST", BATCH, body).assertNotApplied(507);
    assertThat(full.store().newest(Key.of("a"))).isNull();
  }

  @Test
  void followerRedirectsABatchToItsLeader() {
    ReceivedResponse moved = new Wire(new TestFollower()).callWithBody("POST", BATCH + "?w=1", TWO);
    moved.assertNotApplied(307);
    assertThat(moved.header("Location")).endsWith(BATCH + "?w=1");
  }

  @Test
  void batchCountsAsOneWrite() {
    Routes routes = HttpServer.routes(leader, HttpOptions.DEFAULT);
    Wire counted = new Wire(routes, HttpOptions.DEFAULT);
    counted.callWithBody("POST", BATCH, TWO);
    assertThat(routes.counts().responses(RequestKind.WRITE, RequestOutcome.OK)).isEqualTo(1);
  }
}
