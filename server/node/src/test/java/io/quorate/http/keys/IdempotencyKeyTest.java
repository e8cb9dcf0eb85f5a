package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.TestLimits;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests that are retried but applied only once. */
final class IdempotencyKeyTest {

  private static final String KEY = "/v1/kv/k";
  private static final String ID = "Idempotency-Key: order-7";
  private static final long MILLI = 1_000_000L;
  private static final int KEPT_MILLIS = 600_000;

  private final TestLeader leader = new TestLeader(5);
  private final Wire wire = new Wire(leader);

  private static void assertReplayed(ReceivedResponse again, ReceivedResponse first) {
    assertThat(again.status()).isEqualTo(200);
    assertThat(again.header("ETag")).isEqualTo(first.header("ETag"));
    assertThat(again.header("Idempotency-Replayed")).isEqualTo("true");
    assertThat(first.header("Idempotency-Replayed")).isEmpty();
  }

  @Test
  void repeatGetsTheFirstResponseMarkedAsReplayed() {
    ReceivedResponse first = wire.put(KEY + "?ttl=30s&w=2", "v", ID);
    wire.put(KEY, "newer");
    ReceivedResponse again = wire.put(KEY + "?ttl=30s", "v", ID);
    assertReplayed(again, first);
    assertThat(again.text())
        .isEqualTo(
            "{\"key\":\"k\",\"version\":1,\"epoch\":1,\"acks\":5,\"required\":2,"
                + "\"expires_at_ms\":30000}");
    assertThat(wire.call("GET", KEY).text()).isEqualTo("newer");
    assertThat(leader.lastVersion()).isEqualTo(2);
  }

  @Test
  void repeatedDeleteAndBatchAreReplayedLikeAPut() {
    ReceivedResponse delete = wire.call("DELETE", KEY, ID);
    assertReplayed(wire.call("DELETE", KEY, ID), delete);
    String body = "[{\"op\":\"delete\",\"key\":\"a\"},{\"op\":\"delete\",\"key\":\"b\"}]";
    ReceivedResponse batch = wire.callWithBody("POST", "/v1/batch", body, "Idempotency-Key: b");
    ReceivedResponse again =
        wire.callWithBody("POST", "/v1/batch", body + " ", "Idempotency-Key: b");
    assertReplayed(again, batch);
    assertThat(again.text())
        .endsWith("\"writes\":[{\"key\":\"a\",\"version\":2},{\"key\":\"b\",\"version\":3}]}");
    assertThat(leader.lastVersion()).isEqualTo(3);
  }

  @Test
  void batchOfOneItemCountsAsARepeatOfThatWrite() {
    wire.put(KEY + "?ttl=1s", "v", ID);
    String item = "[{\"op\":\"put\",\"key\":\"k\",\"value\":\"v\",\"ttl\":\"1s\"}]";
    ReceivedResponse batch = wire.callWithBody("POST", "/v1/batch", item, ID);
    assertThat(batch.status()).isEqualTo(200);
    assertThat(batch.header("Idempotency-Replayed")).isEqualTo("true");
    assertThat(batch.text()).endsWith("\"writes\":[{\"key\":\"k\",\"version\":1}]}");
    assertThat(leader.lastVersion()).isOne();
  }

  @Test
  void repeatOfAPendingWriteWaitsForItsConfirmation() {
    leader.holding();
    Wire first = wire.another();
    first.send(Wire.request("PUT", KEY + "?w=1", "v", ID));
    wire.send(Wire.request("PUT", KEY + "?w=5", "v", ID));
    assertThat(wire.received()).isEmpty();
    leader.deliver(0, 1);
    ReceivedResponse original = first.response();
    assertReplayed(wire.response(), original);
  }

  @Test
  void waitingRepeatsHaveTheSameLimitAsWrites() {
    TestLeader crowded = new TestLeader(1, new TestLimits().waitingWrites(1).make());
    crowded.holding();
    Wire first = new Wire(crowded);
    first.send(Wire.request("PUT", KEY + "?w=1", "v", ID));
    ReceivedResponse refused = first.another().put(KEY + "?w=1", "v", ID);
    refused.assertNotApplied(429);
    crowded.deliver(0, 1);
    assertThat(first.response().status()).isEqualTo(200);
    assertThat(crowded.lastVersion()).isOne();
  }

  @Test
  void repeatAfterA504GetsTheSameVersionAndItsEventualOutcome() {
    leader.holding();
    assertUnconfirmed("");
    assertUnconfirmed("true");
    wire.send(Wire.request("PUT", KEY + "?w=1", "v", ID));
    leader.deliver(0, 1);
    assertThat(wire.response().header("ETag")).isEqualTo("\"1.1\"");
  }

  private void assertUnconfirmed(String replayed) {
    wire.send(Wire.request("PUT", KEY + "?w=1&timeout=100ms", "v", ID));
    leader.passTime(101 * MILLI);
    ReceivedResponse late = wire.response();
    assertThat(late.status()).isEqualTo(504);
    assertThat(late.header("Location")).isEqualTo("/v1/writes/1.1");
    assertThat(late.header("Idempotency-Replayed")).isEqualTo(replayed);
  }

  @Test
  void repeatWithAnotherPayloadIsRefusedNamingTheFirstWrite() {
    wire.put(KEY, "v", ID);
    ReceivedResponse[] others = {
      wire.put(KEY, "other", ID),
      wire.put("/v1/kv/other", "v", ID),
      wire.put(KEY + "?ttl=1s", "v", ID),
      wire.put(KEY, "v", ID, "If-Match: *"),
      wire.call("DELETE", KEY, ID)
    };
    for (ReceivedResponse other : others) {
      other.assertNotApplied(422);
      assertThat(other.text()).contains("\"version\":1,\"epoch\":1");
    }
    assertThat(leader.lastVersion()).isEqualTo(1);
  }

  @Test
  void refusedWriteIsNotRemembered() {
    wire.put(KEY, "v", ID, "If-Match: *").assertNotApplied(412);
    assertThat(wire.put(KEY, "other", ID).status()).isEqualTo(200);
  }

  @Test
  void repeatDoesNotCheckItsConditionAgain() {
    ReceivedResponse first = wire.put(KEY, "v", ID, "If-None-Match: *");
    assertReplayed(wire.put(KEY, "v", ID, "If-None-Match: *"), first);
  }

  @Test
  void keyIsForgottenAfterItsTime() {
    wire.put(KEY, "v", ID);
    leader.passTime((KEPT_MILLIS - 1) * MILLI);
    assertThat(wire.put(KEY, "v", ID).header("ETag")).isEqualTo("\"1.1\"");
    leader.passTime(MILLI);
    assertThat(wire.put(KEY, "other", ID).header("ETag")).isEqualTo("\"1.2\"");
  }

  @Test
  void keyBeyondTheLimitIsRefused() {
    LeaderLimits one = new TestLimits().receipts(1, 1000).make();
    Wire few = new Wire(new TestLeader(1, one));
    assertThat(few.put(KEY, "v", ID).status()).isEqualTo(200);
    ReceivedResponse refused = few.put(KEY, "v", "Idempotency-Key: other");
    refused.assertNotApplied(429);
    assertThat(refused.header("Retry-After")).isEqualTo("1");
    assertThat(few.put(KEY, "v", ID).status()).isEqualTo(200);
    assertThat(few.put(KEY, "v").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "two words", "\u00e9", "LONG", "a\r\nIdempotency-Key: b"})
  void invalidKeyIsRefused(String id) {
    String field = "Idempotency-Key: " + id.replace("LONG", "k".repeat(256));
    wire.put(KEY, "v", field).assertNotApplied(400);
    assertThat(leader.lastVersion()).isZero();
  }
}
