package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.TestLimits;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values that expire. */
final class TimeToLiveTest {

  private static final String KEY = "/v1/kv/k";
  private static final String JSON = "Accept: application/json";
  private static final long SECOND = 1_000_000_000L;

  private final TestLeader leader = new TestLeader(5);
  private final Wire wire = new Wire(leader);

  @Test
  void expiredValueIsDeletedWithItsOwnVersion() {
    wire.put(KEY + "?ttl=30s&w=2", "v");
    leader.passTime(29 * SECOND);
    assertThat(wire.call("GET", KEY).text()).isEqualTo("v");
    leader.passTime(SECOND);
    assertThat(wire.call("GET", KEY).status()).isEqualTo(404);
    assertThat(leader.lastVersion()).isEqualTo(2);
    assertThat(wire.call("GET", "/v1/writes/1.2").text())
        .contains("\"key\":\"k\",\"required\":2,\"acks\":5,\"confirmed\":true");
  }

  @Test
  void responsesContainTheExpiryTime() {
    assertThat(wire.put(KEY + "?ttl=30s", "v").text())
        .isEqualTo(
            "{\"key\":\"k\",\"version\":1,\"epoch\":1,\"acks\":3,\"required\":3,"
                + "\"expires_at_ms\":30000}");
    ReceivedResponse json = wire.call("GET", KEY, JSON);
    assertThat(json.text())
        .isEqualTo(
            "{\"key\":\"k\",\"value\":\"v\",\"version\":1,\"epoch\":1,\"expires_at_ms\":30000}");
    assertThat(wire.call("GET", KEY).headers()).doesNotContainKey("expires-at-ms");
  }

  @Test
  void clientCanRequestJsonOnlyForValuesThatExpire() {
    for (String accept : List.of(JSON + ";if=expiring", JSON + "; q=0.9; IF=expiring, */*")) {
      wire.put(KEY, "v");
      assertThat(wire.call("GET", KEY, accept).text()).isEqualTo("v");
      wire.put(KEY + "?ttl=30s", "v");
      assertThat(wire.call("GET", KEY, accept).text()).contains("\"expires_at_ms\":30000");
    }
  }

  @Test
  void responsesOmitTheExpiryOfAPermanentValue() {
    assertThat(wire.put(KEY, "v").text()).doesNotContain("expires");
    assertThat(wire.call("GET", KEY, JSON).text()).doesNotContain("expires");
  }

  @Test
  void permanentValueThatReplacesAnExpiringOneStays() {
    wire.put(KEY + "?ttl=1s", "v");
    wire.put(KEY, "stays");
    leader.passTime(2 * SECOND);
    assertThat(wire.call("GET", KEY).text()).isEqualTo("stays");
    assertThat(leader.lastVersion()).isEqualTo(2);
  }

  @Test
  void newestWriteSetsTheExpiryTime() {
    wire.put(KEY + "?ttl=1s", "v");
    wire.put(KEY + "?ttl=500ms", "shorter");
    leader.passTime(SECOND / 2);
    assertThat(wire.call("GET", KEY).status()).isEqualTo(404);
    leader.passTime(SECOND);
    assertThat(leader.lastVersion()).isEqualTo(3);
  }

  @Test
  void itemOfABatchExpiresWithoutTheOthers() {
    String body =
        "[{\"op\":\"put\",\"key\":\"k\",\"value\":\"v\",\"ttl\":\"1s\"},"
            + "{\"op\":\"put\",\"key\":\"stays\",\"value\":\"v\"}]";
    assertThat(wire.callWithBody("POST", "/v1/batch", body).status()).isEqualTo(200);
    assertThat(wire.call("GET", KEY, JSON).text()).contains("\"expires_at_ms\":1000");
    leader.passTime(SECOND);
    assertThat(wire.call("GET", KEY).status()).isEqualTo(404);
    assertThat(wire.call("GET", "/v1/kv/stays").text()).isEqualTo("v");
  }

  @Test
  void confirmedReadDeletesAnExpiredValueThatTheTimerHasNotReached() {
    wire.put(KEY + "?ttl=1s&w=2", "v");
    leader.clusterMillis = 1_000;
    assertThat(wire.call("GET", KEY + "?consistency=local").text()).isEqualTo("v");
    assertThat(wire.call("GET", KEY).status()).isEqualTo(404);
    assertThat(wire.call("GET", "/v1/writes/1.2").text()).contains("\"confirmed\":true");
  }

  /** Sends a read when the first second has passed, and checks that it waits. */
  private void beginWaitingRead(String target) {
    leader.holding().clusterMillis = 1_000;
    wire.send(Wire.request("GET", target, "", JSON));
    assertThat(retry()).isEmpty();
  }

  private List<ReceivedResponse> retry() {
    leader.expiryRetry.complete(true);
    wire.runTasks();
    return wire.responses();
  }

  @ParameterizedTest
  @CsvSource({KEY + ",404", "/v1/kv,200"})
  void expiredValueIsReportedAbsentOnlyOnceItsDeleteIsConfirmed(String target, int status) {
    wire.put(KEY + "?ttl=1s&w=1", "v");
    beginWaitingRead(target + "?timeout=1h");
    leader.deliver(0, 2);
    ReceivedResponse read = retry().get(0);
    assertThat(read.status()).isEqualTo(status);
    assertThat(read.text()).doesNotContain("\"version\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {KEY, "/v1/kv"})
  void readWaitsForThePendingRenewalOfAnExpiredValue(String target) {
    wire.put(KEY + "?ttl=1s", "v");
    leader.holding();
    wire.another().send(Wire.request("PATCH", KEY + "?ttl=1m&w=1", ""));
    beginWaitingRead(target + "?timeout=1h");
    leader.deliver(0, 2);
    assertThat(retry().get(0).text()).contains("\"version\":2");
  }

  @ParameterizedTest
  @ValueSource(strings = {KEY, "/v1/kv"})
  void readFailsIfTheDeleteIsNotConfirmedInTime(String target) {
    wire.put(KEY + "?ttl=1s", "v");
    leader.holding().clusterMillis = 1_000;
    wire.send(Wire.request("GET", target + "?timeout=1ms", ""));
    ReceivedResponse read =
        await().pollInSameThread().until(this::retry, all -> !all.isEmpty()).get(0);
    assertThat(read.status()).isEqualTo(503);
    assertThat(read.text()).contains("a value has expired");
  }

  @Test
  void listingWaitsNeitherForLaterExpiriesNorForLaterPages() {
    wire.put("/v1/kv/a?ttl=1s&w=1", "v");
    wire.put("/v1/kv/b?ttl=2s", "v");
    wire.put("/v1/kv/c?ttl=1s", "v");
    beginWaitingRead("/v1/kv?limit=2&timeout=1h");
    leader.clusterMillis = 2_000;
    leader.deliver(0, 4);
    assertThat(retry().get(0).text())
        .startsWith("{\"keys\":[{\"key\":\"b\",\"version\":2,\"epoch\":1}],\"next\":\"b\"");
  }

  /** A store of 150 bytes fits one key, but not its expiry as well. */
  @Test
  void expiringValueNeedsCapacityForItsDelete() {
    LeaderLimits small = new TestLimits().storeBytes(150).make();
    Wire full = new Wire(new TestLeader(1, small));
    assertThat(full.put(KEY, "v").status()).isEqualTo(200);
    full.put(KEY + "?ttl=1s", "v").assertNotApplied(507);
    assertThat(full.put(KEY, "w").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0s", "-1s", "30", "1w", "1.s", "3153600001s", "", "1s&ttl=2s"})
  void invalidTimeToLiveIsRefused(String ttl) {
    wire.put(KEY + "?ttl=" + ttl, "v").assertNotApplied(400);
    assertThat(leader.lastVersion()).isZero();
  }

  @Test
  void deleteAcceptsNoTimeToLive() {
    ReceivedResponse refused = wire.call("DELETE", KEY + "?ttl=1s");
    refused.assertNotApplied(400);
    assertThat(refused.text()).contains("a delete takes no ttl");
  }
}
