package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How requests set a grace period, and how responses show it. */
final class GraceTest {
  private static final String TEN_SECONDS = "\"grace_ms\":10000";

  private final TestLeader leader = new TestLeader(1);
  private final Wire wire = new Wire(leader);

  private static String ok(ReceivedResponse response) {
    assertThat(response.status()).as(response.text()).isEqualTo(200);
    return response.text();
  }

  private String read() {
    return ok(wire.call("GET", "/v1/kv/k", "Accept: application/json"));
  }

  private ReceivedResponse batch(String item) {
    return wire.callWithBody("POST", "/v1/batch", "[" + item.replace('\'', '"') + "]");
  }

  @Test
  void graceIsShownBesideTheExpiry() {
    ReceivedResponse written = wire.put("/v1/kv/k?ttl=1m&grace=10s", "v");
    assertThat(ok(written)).contains("expires_at_ms", TEN_SECONDS);
    assertThat(read()).contains("expires_at_ms", TEN_SECONDS);
    assertThat(ok(wire.call("GET", "/v1/kv?prefix=&values=true"))).contains(TEN_SECONDS);
    assertThat(ok(batch("{'op':'get','key':'k'}"))).contains(TEN_SECONDS);
  }

  @Test
  void graceIsKeptAndReplacedWithTheTimeToLive() {
    ok(batch("{'op':'put','key':'k','value':'1','ttl':'1m','grace':'10s'}"));
    ok(wire.put("/v1/kv/k?ttl=keep", "2"));
    ok(batch("{'op':'add','key':'k','amount':1}"));
    assertThat(read()).contains(TEN_SECONDS);
    ok(wire.call("PATCH", "/v1/kv/k?ttl=1m&grace=2s"));
    assertThat(read()).contains("\"grace_ms\":2000");
    ok(wire.call("PATCH", "/v1/kv/k?ttl=1m"));
    assertThat(read()).contains("\"grace_ms\":2000");
    assertThat(ok(wire.call("PATCH", "/v1/kv/k?ttl=1m&grace=none"))).doesNotContain("grace_ms");
    assertThat(read()).doesNotContain("grace_ms");
    ok(batch("{'op':'add','key':'k','amount':1,'ttl':'1m','grace':'10s'}"));
    assertThat(read()).contains(TEN_SECONDS);
  }

  @Test
  void putOfALeaseWithKeysKeepsItsGrace() {
    ok(wire.put("/v1/kv/k?ttl=1m&grace=10s", "1"));
    ok(wire.put("/v1/kv/member?lease=k", ""));
    ok(wire.put("/v1/kv/k?ttl=2m", "2"));
    ok(batch("{'op':'put','key':'k','value':'3','ttl':'3m'}"));
    ok(batch("{'op':'add','key':'k','amount':1,'ttl':'4m'}"));
    assertThat(read()).contains(TEN_SECONDS);
    ok(batch("{'op':'put','key':'k','value':'3','ttl':'3m','grace':'none'}"));
    assertThat(read()).doesNotContain("grace_ms");
  }

  @Test
  void putThatOnlyRenewsKeepsTheGraceAndAnyOtherReplacesIt() {
    ok(wire.put("/v1/kv/k?ttl=1m&grace=10s", "holder"));
    ok(wire.put("/v1/kv/k?ttl=1m&if_match=1.1", "holder"));
    assertThat(read()).contains(TEN_SECONDS);
    ok(wire.put("/v1/kv/k?ttl=1m&if_match=1.2", "successor"));
    assertThat(read()).doesNotContain("grace_ms");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PUT    | grace=1s                   | add a ttl
          PUT    | ttl=keep&grace=1s          | also keeps the grace period
          PUT    | lease=l&grace=1s           | give grace to the lease
          PUT    | ttl=1m&grace=0s            | grace=0s: grace takes none, or a number
          PUT    | ttl=1m&grace=10            | grace=10: grace takes none, or a number
          PUT    | ttl=1m&grace=36501d        | up to 36500d
          PUT    | ttl=1m&grace=              | grace is empty
          PATCH  | grace=1s                   | takes a ttl
          DELETE | grace=1s                   | a delete takes no grace
          """)
  void misuseInAQueryIsRefused(String method, String query, String detail) {
    ReceivedResponse refused = wire.callWithBody(method, "/v1/kv/k?" + query, "");
    refused.assertNotApplied(400);
    assertThat(refused.text()).contains(detail);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'op':'put','value':'','grace':'1s'             | add a ttl
          'op':'add','amount':1,'grace':'1s'             | add a ttl
          'op':'put','value':'','lease':'l','grace':'1s' | give grace to the lease
          'op':'put','value':'','ttl':'1m','grace':'0s'  | grace takes none, or a number
          'op':'put','value':'','ttl':'1m','grace':10    | grace takes a string
          'op':'delete','grace':'1s'                     | a delete takes no grace
          """)
  void misuseInAnItemIsRefused(String fields, String detail) {
    ReceivedResponse refused = batch("{'key':'k'," + fields + "}");
    refused.assertNotApplied(400);
    assertThat(refused.text()).contains("item 1: ", detail);
  }

  @Test
  void retryMustHaveTheSameGrace() {
    String key = "Idempotency-Key: once";
    ok(wire.callWithBody("PUT", "/v1/kv/k?ttl=1m&grace=10s", "v", key));
    assertThat(ok(wire.callWithBody("PUT", "/v1/kv/k?ttl=60s&grace=10s", "v", key)))
        .contains("\"version\":1", TEN_SECONDS);
    wire.callWithBody("PUT", "/v1/kv/k?ttl=1m&grace=9s", "v", key).assertNotApplied(422);
    wire.callWithBody("PUT", "/v1/kv/k?ttl=1m", "v", key).assertNotApplied(422);
  }
}
