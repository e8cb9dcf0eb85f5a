package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keeping and renewing a time to live. */
final class RelativeTimeToLiveTest {
  private static final Pattern EXPIRY = Pattern.compile("\"expires_at_ms\":([0-9]+)");
  private static final long SECOND_NANOS = 1_000_000_000;

  private final TestLeader leader = new TestLeader(1);
  private final Wire wire = new Wire(leader);

  /** 0 without an expiry. */
  private static long expiry(ReceivedResponse response) {
    assertThat(response.status()).as(response.text()).isEqualTo(200);
    Matcher found = EXPIRY.matcher(response.text());
    return found.find() ? Long.parseLong(found.group(1)) : 0;
  }

  @ParameterizedTest
  @CsvSource({"5m, 300s", "2h, 7200s", "3d, 259200s"})
  void largerUnitsMeanAsManySeconds(String ttl, String seconds) {
    assertThat(expiry(wire.put("/v1/kv/a?ttl=" + ttl, "v")))
        .isPositive()
        .isEqualTo(expiry(wire.put("/v1/kv/b?ttl=" + seconds, "v")));
  }

  @Test
  void keepLeavesTheMomentOfExpiry() {
    long first = expiry(wire.put("/v1/kv/k?ttl=1m", "1"));
    leader.passTime(SECOND_NANOS / 10);
    assertThat(expiry(wire.put("/v1/kv/k?ttl=keep", "2"))).isEqualTo(first);
    wire.callWithBody(
        "POST", "/v1/batch", "[{\"op\":\"put\",\"key\":\"k\",\"value\":\"3\",\"ttl\":\"keep\"}]");
    ReceivedResponse read = wire.call("GET", "/v1/kv/k", "Accept: application/json");
    assertThat(read.text()).contains("\"value\":\"3\"");
    assertThat(expiry(read)).isEqualTo(first);
  }

  @ParameterizedTest
  @CsvSource({"absent", "expired", "deleted", "member"})
  void keepCreatesNoKey(String key) {
    wire.put("/v1/kv/expired?ttl=10ms", "1");
    wire.put("/v1/kv/member?lease=expired", "1");
    wire.put("/v1/kv/deleted?ttl=1h", "1");
    wire.call("DELETE", "/v1/kv/deleted");
    leader.passTime(SECOND_NANOS / 10);

    ReceivedResponse refused = wire.put("/v1/kv/" + key + "?ttl=keep", "2");
    refused.assertNotApplied(412);
    assertThat(refused.text()).contains("no lifetime to keep");
    wire.put("/v1/kv/" + key + "?ttl=keep", "2", "If-None-Match: *").assertNotApplied(412);
    post("batch", key, "'op':'put','value':'2','ttl':'keep'").assertNotApplied(412);
    post("batch", key, "'op':'add','amount':1,'ttl':'keep'").assertNotApplied(412);
    assertThat(post("writes", key, "'op':'add','amount':1,'ttl':'keep'").text())
        .contains("\"versions\":[null]");
    assertThat(wire.call("GET", "/v1/kv/" + key).status()).isEqualTo(404);
  }

  @ParameterizedTest
  @CsvSource({"batch", "writes"})
  void addThatKeepsCreatesACounterOnlyWithItsOwnTimeToLive(String route) {
    post(route, "n", "'op':'add','amount':1,'ttl':'keep','ttl_if_new':'1m'");
    post(route, "n", "'op':'add','amount':1,'ttl':'keep'");
    ReceivedResponse read = wire.call("GET", "/v1/kv/n", "Accept: application/json");
    assertThat(read.text()).contains("\"value\":\"2\"");
    assertThat(expiry(read)).isPositive();
  }

  private ReceivedResponse post(String route, String key, String fields) {
    String items = "[{'key':'" + key + "'," + fields + "}]";
    return wire.callWithBody("POST", "/v1/" + route, items.replace('\'', '"'));
  }

  @Test
  void renewalKeepsTheValue() {
    long first = expiry(wire.put("/v1/kv/k?ttl=1m", "kept"));
    assertThat(expiry(wire.call("PATCH", "/v1/kv/k?ttl=2m"))).isEqualTo(first + 60_000);
    assertThat(wire.call("GET", "/v1/kv/k").text()).isEqualTo("kept");
    wire.call("PATCH", "/v1/kv/k?ttl=2m", "If-Match: \"1.1\"").assertNotApplied(412);
  }

  @Test
  void renewalRevivesNothing() {
    wire.call("PATCH", "/v1/kv/k?ttl=1m").assertNotApplied(404);
    wire.put("/v1/kv/k?ttl=10ms", "v");
    leader.passTime(SECOND_NANOS / 10);
    wire.call("PATCH", "/v1/kv/k?ttl=1m").assertNotApplied(404);
  }

  @ParameterizedTest
  @CsvSource({
    "PATCH, '', ''",
    "PATCH, ?ttl=keep, ''",
    "PATCH, ?ttl=1m, value",
    "DELETE, ?ttl=keep, ''"
  })
  void meaninglessTimeToLiveIsRefused(String method, String query, String body) {
    wire.put("/v1/kv/k", "v");
    wire.callWithBody(method, "/v1/kv/k" + query, body).assertNotApplied(400);
  }
}
