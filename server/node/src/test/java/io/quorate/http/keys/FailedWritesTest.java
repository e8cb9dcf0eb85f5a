package io.quorate.http.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.TestLimits;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader's responses to failed writes, and to later lookups of their status. */
final class FailedWritesTest {

  private final TestLeader leader = new TestLeader(5);
  private final Wire wire = new Wire(leader);

  @Test
  void responseWithoutABufferFailsOnlyItsConnection() {
    wire.channel
        .config()
        .setAllocator(
            new AbstractByteBufAllocator() {
              @Override
              protected ByteBuf newHeapBuffer(int initial, int max) {
                return Unpooled.buffer(initial, max);
              }

              @Override
              protected ByteBuf newDirectBuffer(int initial, int max) {
                throw new IllegalStateException("no direct memory");
              }

              @Override
              public boolean isDirectBufferPooled() {
                return false;
              }
            });
    wire.send(Wire.request("PUT", "/v1/kv/k?w=0", "v"));
    assertThat(wire.isOpen()).isFalse();
    assertThat(wire.another().put("/v1/kv/k", "v").header("ETag")).isEqualTo("\"1.2\"");
  }

  @Test
  void missedDeadlineIsReportedAsUnconfirmedWithALocation() {
    leader.holding();
    wire.send(Wire.request("PUT", "/v1/kv/k?w=3&timeout=250ms", "v"));
    leader.deliver(4, 1);
    leader.passTime(249_000_000);
    assertThat(wire.received()).isEmpty();
    leader.passTime(2_000_000);
    ReceivedResponse late = wire.response();
    assertThat(late.status()).isEqualTo(504);
    assertThat(late.header("Location")).isEqualTo("/v1/writes/1.1");
    assertThat(late.text())
        .contains(
            "\"outcome\":\"unconfirmed\",\"acked\":1,\"required\":3,\"version\":1,\"epoch\":1}");
    assertThat(wire.call("GET", "/v1/writes/1.1").text())
        .isEqualTo(
            "{\"version\":1,\"epoch\":1,\"key\":\"k\",\"required\":3,\"acks\":1,"
                + "\"confirmed\":false,\"followers\":[{\"id\":\"f0\",\"acknowledged\":false},"
                + "{\"id\":\"f1\",\"acknowledged\":false},{\"id\":\"f2\",\"acknowledged\":false},"
                + "{\"id\":\"f3\",\"acknowledged\":false},{\"id\":\"f4\",\"acknowledged\":true}]}");
    leader.deliver(0, 1);
    leader.deliver(1, 1);
    assertThat(wire.call("GET", "/v1/writes/1.1").text()).contains("\"confirmed\":true");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.9", "2.1", "x", "1", "1.1/", "", "1.-1"})
  void unknownWriteIsNotFound(String revision) {
    wire.put("/v1/kv/k", "v");
    assertThat(wire.call("GET", "/v1/writes/" + revision).status()).isEqualTo(404);
  }

  @Test
  void writeWithTooFewConnectedFollowersGetsNoVersion() {
    for (int i = 0; i < 4; i++) {
      leader.lose(i);
    }
    ReceivedResponse refused = wire.put("/v1/kv/k?w=2", "v");
    refused.assertNotApplied(503);
    assertThat(refused.header("Retry-After")).isEqualTo("1");
    assertThat(leader.lastVersion()).isZero();
  }

  @Test
  void writeBeyondTheWaitingLimitIsRefused() {
    LeaderLimits few = new TestLimits().waitingWrites(1).make();
    TestLeader crowded = new TestLeader(1, few).holding();
    Wire crowd = new Wire(crowded);
    crowd.send(Wire.request("PUT", "/v1/kv/k", "v"));
    ReceivedResponse refused = new Wire(crowded).put("/v1/kv/k", "v");
    refused.assertNotApplied(429);
    assertThat(refused.header("Retry-After")).isEqualTo("1");
  }

  @Test
  void fullStoreRefusesNewKeysButNotDeletes() {
    LeaderLimits small = new TestLimits().storeBytes(400).make();
    Wire full = new Wire(new TestLeader(1, small));
    assertThat(full.put("/v1/kv/k", "v".repeat(200)).status()).isEqualTo(200);
    full.put("/v1/kv/other", "v").assertNotApplied(507);
    assertThat(full.put("/v1/kv/k", "w".repeat(200)).status()).isEqualTo(200);
    assertThat(full.call("DELETE", "/v1/kv/k").status()).isEqualTo(200);
  }

  @Test
  void writeIsReportedAsUnknownWhenLeadershipIsLost() {
    leader.holding();
    wire.send(Wire.request("PUT", "/v1/kv/k", "v"));
    leader.stopLeading();
    ReceivedResponse unknown = wire.response();
    assertThat(unknown.status()).isEqualTo(503);
    assertThat(unknown.text()).contains("\"outcome\":\"unknown\",\"acked\":0,\"required\":3");
    assertThat(unknown.header("Retry-After")).isEqualTo("1");
  }

  @Test
  void leaderThatStoppedLeadingServesNothing() {
    leader.stopLeading();
    wire.put("/v1/kv/k", "v").assertNotApplied(503);
    assertThat(wire.call("GET", "/v1/kv/k").status()).isEqualTo(503);
    ReceivedResponse local = wire.call("GET", "/v1/kv/k?consistency=local");
    local.assertUnavailable();
  }

  @Test
  void revisionHasOnlyOneSpelling() {
    wire.put("/v1/kv/k", "v");
    assertThat(wire.call("GET", "/v1/writes/1.1").status()).isEqualTo(200);
    for (String other : List.of("01.1", "1.01", "1.1/", "%31.1")) {
      assertThat(wire.call("GET", "/v1/writes/" + other).status()).isEqualTo(404);
    }
  }
}
