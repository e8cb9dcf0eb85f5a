package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.TestRequests;
import io.quorate.core.data.Key;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.kv.Waiter;
import io.quorate.core.store.KeyPage;
import io.quorate.core.store.KeyRange;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys that are attached to a lease. */
final class LeasesTest {
  private static final long MILLI = 1_000_000;

  private final TestLeader leader = new TestLeader(1);
  private final Wire wire = new Wire(leader);

  private static String ok(ReceivedResponse response) {
    assertThat(response.status()).as(response.text()).isEqualTo(200);
    return response.text().replace('"', '\'');
  }

  private void put(String... targets) {
    for (String target : targets) {
      ok(wire.put("/v1/kv/" + target, "1"));
    }
  }

  private ReceivedResponse batch(String... items) {
    String body = "[" + String.join(",", items) + "]";
    return wire.callWithBody("POST", "/v1/batch", body.replace('\'', '"'));
  }

  private static String attach(String key, String lease) {
    return "{'op':'put','key':'" + key + "','value':'1','lease':'" + lease + "'}";
  }

  private static String delete(String key) {
    return "{'op':'delete','key':'" + key + "'}";
  }

  private void fill(String lease, int keys) {
    put(lease + "?ttl=1h");
    ok(
        batch(
            IntStream.range(0, keys)
                .mapToObj(i -> attach("of/" + lease + "/" + i, lease))
                .toArray(String[]::new)));
  }

  private List<String> keys() {
    return KeyPage.of(
            leader.store(),
            new KeyRange(Key.of(""), Key.of("")),
            1_000,
            KeyPage.Visibility.CONFIRMED)
        .items()
        .stream()
        .map(item -> item.key().toString())
        .toList();
  }

  @Test
  void readsAndListingsShowTheLease() {
    put("l%26?ttl=1h", "a?lease=l%26");
    assertThat(
            List.of(
                ok(wire.call("GET", "/v1/kv/a", "Accept: application/json;if=expiring")),
                ok(wire.call("GET", "/v1/kv?prefix=a")),
                ok(batch("{'op':'get','key':'a'}"))))
        .allSatisfy(json -> assertThat(json).contains("'lease':'l&'"));
  }

  @Test
  void oneRenewalKeepsAllKeysWithoutWritingThem() {
    put("l?ttl=50ms", "a?lease=l", "b?lease=l");
    leader.passTime(40 * MILLI);
    ok(wire.call("PATCH", "/v1/kv/l?ttl=50ms"));
    leader.passTime(40 * MILLI);
    assertThat(keys()).containsExactly("a", "b", "l");
    assertThat(leader.lastVersion()).isEqualTo(4);
    leader.passTime(10 * MILLI);
    assertThat(keys()).isEmpty();
  }

  @Test
  void deleteTakesOnlyTheKeysThatAreStillAttached() {
    put("l?ttl=1h", "m?ttl=1h", "added?lease=l", "kept?lease=l", "moved?lease=l", "plain?lease=l");
    put("kept?ttl=keep", "moved?lease=m", "plain");
    ok(batch("{'op':'add','key':'added','amount':1}"));
    assertThat(ok(wire.call("DELETE", "/v1/kv/l"))).contains("'key':'l','version':13");
    assertThat(keys()).containsExactly("m", "moved", "plain");
  }

  @Test
  void retryOfADeleteSparesTheNextLeaseOfThatName() {
    put("l?ttl=1h", "a?lease=l");
    String first = ok(wire.call("DELETE", "/v1/kv/l", "Idempotency-Key: once"));
    put("l?ttl=1h", "b?lease=l");
    assertThat(ok(wire.call("DELETE", "/v1/kv/l", "Idempotency-Key: once"))).isEqualTo(first);
    assertThat(keys()).containsExactly("b", "l");
  }

  @Test
  void retryMustNameTheSameLease() {
    put("l?ttl=1h", "m?ttl=1h");
    ok(wire.call("PUT", "/v1/kv/a?lease=l", "Idempotency-Key: once"));
    wire.call("PUT", "/v1/kv/a?lease=m", "Idempotency-Key: once").assertNotApplied(422);
  }

  @Test
  void batchMayCreateALeaseAndMoveKeysOffOneThatItDeletes() {
    put("l?ttl=1h", "a?lease=l", "b?lease=l");
    assertThat(
            ok(
                batch(
                    attach("a", "m"), delete("l"), "{'op':'put','key':'m','value':'','ttl':'1h'}")))
        .contains("'writes':[{'key':'a','version':5},");
    assertThat(keys()).containsExactly("a", "m");
  }

  @Test
  void missingLeaseFailsTheItemThatNamesIt() {
    ReceivedResponse refused = batch(delete("a"), attach("b", "l"), delete("c"));
    refused.assertNotApplied(412);
    assertThat(refused.text()).contains("\"no_such_lease\":true", "\"item\":2");
  }

  @ParameterizedTest
  @CsvSource({
    "PUT, b?lease=none, 412",
    "PUT, b?lease=plain, 409",
    "PUT, b?lease=a, 409",
    "PUT, l, 409",
    "PUT, l?lease=m, 409",
    "PATCH, a?ttl=1h, 409",
    "PUT, b?lease=, 400",
    "PUT, b?lease=%ff, 400",
    "PUT, m?lease=m, 400",
    "PUT, b?lease=l&ttl=1h, 400",
    "PUT, b?lease=l&ttl=keep, 400",
    "PATCH, m?ttl=1h&lease=l, 400",
    "DELETE, a?lease=l, 400"
  })
  void writeThatWouldBreakALeaseIsRefused(String method, String target, int status) {
    put("l?ttl=1h", "m?ttl=1h", "a?lease=l", "plain");
    wire.call(method, "/v1/kv/" + target).assertNotApplied(status);
    assertThat(leader.lastVersion()).isEqualTo(4);
  }

  @Test
  void batchThatWouldBreakALeaseIsRefused() {
    put("l?ttl=1h", "m?ttl=1h");
    batch(attach("a", "l"), delete("l")).assertNotApplied(409);
    batch(attach("m", "l"), attach("l", "m")).assertNotApplied(409);
    batch("{'op':'delete','key':'a','lease':'l'}").assertNotApplied(400);
  }

  @Test
  void fullLeaseTakesAKeyOnlyInPlaceOfAnother() {
    fill("l", 1_000);
    wire.put("/v1/kv/more?lease=l", "").assertNotApplied(409);
    put("of/l/0?lease=l");
    ok(batch(attach("more", "l"), delete("of/l/0")));
    ok(wire.call("DELETE", "/v1/kv/l"));
    assertThat(keys()).isEmpty();
  }

  @Test
  void keyThatFillsALeaseWaitsForTheDetachmentThatMadeSpace() {
    fill("l", 1_000);
    leader.holding();
    leader.write(
        TestRequests.write(Key.of("of/l/0"), null, Condition.NONE, 1, Long.MAX_VALUE, Waiter.NONE));
    long detachment = leader.lastVersion();
    var attach =
        new Change(
            Key.of("more"), new byte[0], Condition.NONE, 0, Key.of("l"), Operation.Basic.WRITE, 0);
    leader.write(TestRequests.write(List.of(attach), null, 0, Long.MAX_VALUE, Waiter.NONE));
    assertThat(keys()).doesNotContain("more");
    leader.deliver(0, detachment);
    assertThat(keys()).contains("more");
  }

  @Test
  void deleteByPrefixTakesAsManyLeasesAsFitInOneWrite() {
    fill("l/1", 600);
    fill("l/2", 600);
    batch(delete("l/1"), delete("l/2")).assertNotApplied(413);
    assertThat(ok(wire.call("DELETE", "/v1/kv?prefix=l/"))).contains("'deleted':601,'next':'l/1'");
    assertThat(ok(wire.call("DELETE", "/v1/kv?prefix=l/&after=l/1")))
        .contains("'deleted':601,'next':null");
    assertThat(keys()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/kv/a?timeout=1ms", "/v1/kv?prefix=a&timeout=1ms"})
  void confirmedReadNeverShowsAKeyOfAnExpiredLease(String target) {
    put("l?ttl=1h", "a?lease=l");
    leader.clusterMillis = Long.MAX_VALUE - 1;
    leader.expiryRetry.complete(true);
    assertThat(wire.call("GET", target).status()).isEqualTo(503);
  }
}
