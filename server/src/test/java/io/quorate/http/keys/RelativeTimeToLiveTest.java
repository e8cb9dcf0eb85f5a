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
    assertThat(expiry(wire.put("/v1/kv/new?ttl=keep", "1"))).isZero();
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
