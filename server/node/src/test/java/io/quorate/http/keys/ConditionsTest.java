package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** If-Match and If-None-Match, of writes and of reads. */
final class ConditionsTest {

  private static final String KEY = "/v1/kv/k";

  private final TestLeader leader = new TestLeader(5);
  private final Wire wire = new Wire(leader);

  private static void assertUnmet(ReceivedResponse response, String etag) {
    response.assertNotApplied(412);
    assertThat(response.header("ETag")).isEqualTo(etag);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "If-Match: \"1.2\"",
        "If-Match: *",
        "If-Match: \"1.1\" , \"1.2\"",
        "If-Match: \"other,store\",\"1.2\"",
        "If-Match: \"!#~\u00e9\", \"1.2\"",
        "If-Match: , \"1.1\",, \"1.2\" ,",
        "If-None-Match: \"1.1\"",
        "If-None-Match: \"\", W/\"1.1\"",
      })
  void writeIsAppliedWhenItsConditionHolds(String field) {
    wire.put(KEY, "first");
    wire.put(KEY, "second");
    assertThat(wire.put(KEY, "third", field).header("ETag")).isEqualTo("\"1.3\"");
    assertThat(wire.call("GET", KEY).text()).isEqualTo("third");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "If-Match: \"1.1\"",
        "If-Match: W/\"1.2\"",
        "If-Match: \"01.2\"",
        "If-Match: \"other\"",
        "If-None-Match: *",
        "If-None-Match: \"1.2\"",
        "If-None-Match: W/\"1.2\"",
      })
  void writeWithAnUnmetConditionIsRefusedWithTheCurrentEtag(String field) {
    wire.put(KEY, "first");
    wire.put(KEY, "second");
    assertUnmet(wire.put(KEY, "third", field), "\"1.2\"");
    assertUnmet(wire.call("DELETE", KEY, field), "\"1.2\"");
    assertThat(leader.lastVersion()).isEqualTo(2);
  }

  @Test
  void missingOrDeletedKeyMatchesNoVersion() {
    assertUnmet(wire.put(KEY, "v", "If-Match: *"), "");
    assertThat(wire.put(KEY, "v", "If-None-Match: *").status()).isEqualTo(200);
    wire.call("DELETE", KEY);
    assertUnmet(wire.put(KEY, "v", "If-Match: \"1.2\""), "");
    assertThat(wire.put(KEY, "v", "If-None-Match: *").header("ETag")).isEqualTo("\"1.3\"");
    assertUnmet(wire.put(KEY, "v", "If-None-Match: *"), "\"1.3\"");
  }

  @Test
  void bothConditionsMustHold() {
    wire.put(KEY, "v");
    assertUnmet(wire.put(KEY, "w", "If-Match: *", "If-None-Match: \"1.1\""), "\"1.1\"");
    assertThat(wire.put(KEY, "w", "If-Match: *", "If-None-Match: \"1.7\"").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1.1",
        "\"1.1",
        "\"1.1\" \"1.2\"",
        "\"1.1\";",
        "*, \"1.1\"",
        "w/\"1.1\"",
        ",",
        "",
        "\"a b\"",
        "\"a, b\"",
        "\"\t\"",
        "W/\" 1.1\""
      })
  void malformedTagListIsRefused(String value) {
    wire.put(KEY, "v", "If-Match: " + value).assertNotApplied(400);
    assertThat(wire.call("GET", KEY, "If-None-Match: " + value).status()).isEqualTo(400);
    assertThat(leader.lastVersion()).isZero();
  }

  /** The write that failed the condition may never be confirmed: until it is, there is no 412. */
  @Test
  void refusalWaitsUntilThePendingWriteItDependsOnIsConfirmed() {
    leader.holding();
    wire.another().send(Wire.request("PUT", KEY + "?w=2", "pending"));
    wire.send("PUT " + KEY + "?w=1 HTTP/1.1\r\nHost: a\r\nIf-None-Match: *\r\n");
    wire.send("Content-Length: 1\r\n\r\nx");
    leader.deliver(0, 1);
    assertThat(wire.received()).isEmpty();
    leader.deliver(1, 1);
    assertUnmet(wire.response(), "\"1.1\"");
    assertThat(leader.lastVersion()).isEqualTo(1);
  }

  @Test
  void refusalWaitsUntilThePendingWriteItDependsOnIsSuperseded() {
    leader.holding();
    wire.another().send(Wire.request("PUT", KEY + "?w=5", "pending"));
    wire.send("DELETE " + KEY + "?w=1 HTTP/1.1\r\nHost: a\r\nIf-Match: \"1.9\"\r\n\r\n");
    wire.another().send(Wire.request("PUT", KEY + "?w=1", "newer"));
    assertThat(wire.received()).isEmpty();
    leader.deliver(0, 2);
    assertUnmet(wire.response(), "\"1.2\"");
  }

  @Test
  void uncertainRefusalIsReportedAsNotAppliedAtTheDeadline() {
    leader.holding();
    wire.another().send(Wire.request("PUT", KEY + "?w=5&timeout=10s", "pending"));
    wire.send("PUT " + KEY + "?w=1&timeout=250ms HTTP/1.1\r\nHost: a\r\nIf-None-Match: *\r\n");
    wire.send("Content-Length: 1\r\n\r\nx");
    leader.passTime(249_000_000);
    assertThat(wire.received()).isEmpty();
    leader.passTime(2_000_000);
    ReceivedResponse uncertain = wire.response();
    uncertain.assertNotApplied(503);
    assertThat(uncertain.header("Retry-After")).isEqualTo("1");
  }

  /** Each request sees the newest write at its arrival, and waits for that write. */
  @Test
  void eachRefusalWaitsOnlyForTheWriteItDependsOn() {
    leader.holding();
    Wire early = wire.another();
    wire.another().send(Wire.request("PUT", KEY + "?w=1", "first"));
    early.send("DELETE " + KEY + "?w=1 HTTP/1.1\r\nHost: a\r\nIf-None-Match: *\r\n\r\n");
    wire.another().send(Wire.request("PUT", KEY + "?w=1", "second"));
    wire.send("DELETE " + KEY + "?w=1 HTTP/1.1\r\nHost: a\r\nIf-None-Match: *\r\n\r\n");
    leader.deliver(0, 1);
    assertUnmet(early.response(), "\"1.1\"");
    assertThat(wire.received()).isEmpty();
    leader.deliver(0, 2);
    assertUnmet(wire.response(), "\"1.2\"");
  }

  @Test
  void stoppingLeaderReportsAWaitingRefusalAsNotApplied() {
    leader.holding();
    wire.another().send(Wire.request("PUT", KEY, "pending"));
    wire.send("PUT " + KEY + " HTTP/1.1\r\nHost: a\r\nIf-None-Match: *\r\n");
    wire.send("Content-Length: 1\r\n\r\nx");
    leader.stopLeading();
    wire.response().assertNotApplied(503);
  }

  /** Conditions are checked against the newest write, which no confirmed read sees yet. */
  @Test
  void conditionalWriteMayBuildOnAPendingOne() {
    leader.holding();
    wire.another().send(Wire.request("PUT", KEY + "?w=5", "pending"));
    wire.send("PUT " + KEY + "?w=1&timeout=250ms HTTP/1.1\r\nHost: a\r\nIf-Match: \"1.1\"\r\n");
    wire.send("Content-Length: 4\r\n\r\nnext");
    leader.passTime(251_000_000);
    assertThat(wire.response().status()).isEqualTo(504);
    assertThat(wire.another().call("GET", KEY).status()).isEqualTo(404);
    leader.deliver(0, 2);
    assertThat(wire.another().call("GET", KEY).status()).as("not sent alone").isEqualTo(404);
    leader.deliver(0, 1);
    leader.deliver(0, 2);
    assertThat(wire.another().call("GET", KEY).text()).isEqualTo("next");
  }

  @Test
  void readOfAnUnchangedVersionIs304WithoutABody() {
    wire.put(KEY, "v");
    for (String field : new String[] {"\"1.1\"", "W/\"1.1\"", "*", "\"1.9\", \"1.1\""}) {
      ReceivedResponse same = wire.call("GET", KEY, "If-None-Match: " + field);
      assertThat(same.status()).as(field).isEqualTo(304);
      assertThat(same.header("ETag")).isEqualTo("\"1.1\"");
      assertThat(same.header("Vary")).isEqualTo("accept");
      assertThat(same.headers()).doesNotContainKeys("content-length", "content-type");
      assertThat(wire.call("HEAD", KEY, "If-None-Match: " + field).status()).isEqualTo(304);
    }
    ReceivedResponse other = wire.call("GET", KEY, "If-None-Match: \"1.2\"");
    assertThat(other.status()).isEqualTo(200);
    assertThat(other.text()).isEqualTo("v");
    assertThat(wire.call("GET", "/v1/kv/other", "If-None-Match: *").status()).isEqualTo(404);
  }

  @Test
  void readWithAnUnmetIfMatchIs412() {
    wire.put(KEY, "v");
    ReceivedResponse other = wire.call("GET", KEY, "If-Match: \"1.2\"");
    assertThat(other.status()).isEqualTo(412);
    assertThat(other.header("ETag")).isEqualTo("\"1.1\"");
    assertThat(wire.call("GET", "/v1/kv/other", "If-Match: *").status()).isEqualTo(412);
    assertThat(wire.call("GET", KEY, "If-Match: \"1.1\"").status()).isEqualTo(200);
  }

  @Test
  void followerSupportsConditionalReads() {
    Wire follower = new Wire(new TestFollower());
    assertThat(follower.call("GET", KEY + "?consistency=local", "If-None-Match: \"1.1\"").status())
        .isEqualTo(304);
    assertThat(follower.call("GET", KEY + "?consistency=local", "If-None-Match: \"1.2\"").status())
        .isEqualTo(200);
  }

  @Test
  void refusalExplainsThatAWeakTagNeverMatches() {
    wire.put("/v1/kv/k", "v");
    String weak = "If-Match: W/\"1.1\"";
    String batch =
        "[{\"op\":\"delete\",\"key\":\"a\"},"
            + "{\"op\":\"delete\",\"key\":\"k\",\"if_match\":[\"W/\\\"1.1\\\"\"]}]";
    for (ReceivedResponse unmet :
        List.of(
            wire.put("/v1/kv/k", "w", weak),
            wire.call("DELETE", "/v1/kv/k", weak),
            wire.call("GET", "/v1/kv/k", weak),
            wire.callWithBody("POST", "/v1/batch", batch))) {
      assertThat(unmet.status()).isEqualTo(412);
      assertThat(unmet.text()).contains("a weak tag (W/), which never matches");
    }
    assertThat(wire.put("/v1/kv/k", "w", "If-Match: \"1.9\"").text()).doesNotContain("weak");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cas=0",
        "if_match=9.9",
        "IF%5FMatch=%229.9%22",
        "if_none_match=*",
        "w=1&if_none_match=1.1"
      })
  void unmetConditionInTheQueryRefusesEveryWrite(String query) {
    wire.put(KEY, "first");
    assertUnmet(wire.put(KEY + "?" + query, "second"), "\"1.1\"");
    assertUnmet(wire.call("DELETE", KEY + "?" + query), "\"1.1\"");
    assertUnmet(wire.call("PATCH", KEY + "?ttl=1h&" + query), "\"1.1\"");
  }

  @Test
  void conditionInTheQueryEqualsItsHeaderInARetry() {
    String id = "Idempotency-Key: once";
    assertThat(wire.put(KEY + "?cas=0", "v", id).status()).isEqualTo(200);
    assertThat(wire.put(KEY, "v", id, "If-None-Match: *").header("Idempotency-Replayed"))
        .isEqualTo("true");
    wire.put(KEY, "v", id).assertNotApplied(422);
  }

  @Test
  void queryAndHeadersBothApply() {
    wire.put(KEY, "first");
    wire.put(KEY + "?if_match=1.1", "v", "If-Match: \"9.9\"").assertNotApplied(400);
    wire.put(KEY + "?if_match=1.1", "v", "If-None-Match: *").assertNotApplied(412);
    assertThat(wire.put(KEY + "?if_match=1.1", "v", "If-Match: \"1.1\"").status()).isEqualTo(200);
  }

  @Test
  void readHonoursAConditionInTheQuery() {
    wire.put(KEY, "v");
    assertThat(wire.call("GET", KEY + "?if_match=9.9", "If-Modified-Since: 0").status())
        .isEqualTo(412);
    assertThat(wire.call("GET", KEY + "?if_none_match=1.1").status()).isEqualTo(304);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cas=7",
        "if-match=1.1",
        "ifNoneMatch=*",
        "prevExist=false",
        "prev%49ndex=3",
        "nx",
        "ifne=1",
        "absent=true",
        "version=3",
        "overwrite=false",
        "if_match=7",
        "if_match=",
        "if_match=%zz",
        "if_match=*&if_match=1.1",
        "If-Unmodified-Since: 0",
        "If_Match: *",
        "X-Goog-If-Generation-Match: 0"
      })
  void otherSpellingIsRefusedWithTheRightOne(String condition) {
    ReceivedResponse refused =
        condition.contains(": ")
            ? wire.put(KEY, "v", condition)
            : wire.put(KEY + "?" + condition, "v");
    refused.assertNotApplied(400);
    assertThat(refused.text()).contains("if_match");
  }

  @Test
  void similarNamesAreNoConditions() {
    assertThat(wire.put(KEY, "v", "X-Version: 2", "X-CAS-User: me").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /v1/batch",
    "DELETE, /v1/kv",
    "PATCH, /v1/config",
    "POST, /v1/members",
    "POST, /v1/switchover",
    "POST, /v1/promote"
  })
  void routeWithoutConditionsRefusesThem(String method, String path) {
    String target = path + (method.equals("DELETE") ? "?prefix=k" : "?timeout=1s");
    Map.of(
            "cas is not a parameter", wire.call(method, target + "&cas=0"),
            "if_match is not a parameter", wire.call(method, target + "&if_match=1.1"),
            "condition is not supported", wire.call(method, target, "If-None-Match: *"))
        .forEach(
            (detail, refused) -> {
              refused.assertNotApplied(400);
              assertThat(refused.text()).contains(detail);
            });
  }
}
