package io.quorate.http.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.HttpOptions.Load;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What all connections of a node may hold together. */
final class NodeLoadTest {

  private static final HttpOptions FEW =
      HttpOptions.DEFAULT.with(Load.DEFAULT.withMaxRequests(3).withMaxResponseBytes(1000));

  private final TestLeader leader = new TestLeader(1);
  private final Wire wire = new Wire(leader, FEW);

  @Test
  void requestsBeyondTheNodesLimitAreRefusedUntilOneCompletes() {
    leader.holding();
    Wire first = wire.another();
    for (int i = 0; i < 3; i++) {
      first.send(Wire.request("PUT", "/v1/kv/k" + i, "v"));
    }
    assertRefused(wire.put("/v1/kv/more", "v"), 429);
    assertRefused(wire.call("DELETE", "/v1/kv/%6Dore"), 429);
    assertThat(wire.call("GET", "/v1/kv/k").status()).isEqualTo(429);
    assertThat(leader.lastVersion()).isEqualTo(3);
    assertThat(wire.isOpen()).isTrue();
    leader.deliver(0, 1);
    assertThat(first.response().status()).isEqualTo(200);
    assertThat(wire.call("GET", "/v1/kv/k0").status()).isEqualTo(200);
  }

  @Test
  void overloadedNodeStillServesStatusAndReplication() {
    leader.holding();
    for (int i = 0; i < 3; i++) {
      wire.another().send(Wire.request("PUT", "/v1/kv/k" + i, "v"));
    }
    for (String path : new String[] {"/livez", "/readyz", "/v1/status", "/v1/writes/1.1"}) {
      assertThat(wire.call("GET", path).status()).isEqualTo(200);
    }
    assertThat(wire.callWithBody("POST", "/v1/replication/append", "x").status()).isEqualTo(200);
  }

  @Test
  void overloadedNodeRefusesARequestBeforeItsBodyAndCloses() {
    leader.holding();
    for (int i = 0; i < 3; i++) {
      wire.another().send(Wire.request("PUT", "/v1/kv/k" + i, "v"));
    }
    wire.send("PUT /v1/kv/k HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\n");
    assertRefused(wire.response(), 429);
    assertThat(wire.isOpen()).isFalse();
  }

  @Test
  void closedConnectionFreesItsRequests() {
    leader.holding();
    Wire first = wire.another();
    for (int i = 0; i < 3; i++) {
      first.send(Wire.request("PUT", "/v1/kv/k" + i, "v"));
    }
    assertThat(wire.call("GET", "/v1/kv/k").status()).isEqualTo(429);
    first.channel.close().syncUninterruptibly();
    assertThat(wire.call("GET", "/v1/kv/k").status()).isEqualTo(404);
  }

  @Test
  void waitingResponsesBeyondTheNodesLimitBlockNewRequests() {
    wire.put("/v1/kv/k", "v".repeat(1000));
    leader.holding();
    Wire first = wire.another();
    first.send(Wire.request("PUT", "/v1/kv/a", "v") + Wire.request("GET", "/v1/kv/k", ""));
    assertRefused(wire.put("/v1/kv/b", "v"), 503);
    leader.deliver(0, 2);
    assertThat(first.responses()).extracting(ReceivedResponse::status).containsExactly(200, 200);
    assertThat(wire.call("GET", "/v1/kv/k").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"GET | /v1/kv/k | ''", "POST | /v1/batch | [{\"op\":\"get\",\"key\":\"k\"}]"})
  void largeForwardedReadsLeaveHalfOfTheLimitToOtherRequests(
      String method, String target, String body) {
    Wire direct =
        new Wire(leader, HttpOptions.DEFAULT.with(Load.DEFAULT.withMaxResponseBytes(50_000)));
    direct.put("/v1/kv/k", "v".repeat(30_000));
    String forwarded =
        Wire.request(method, target, body, "Via: 1.1 quorate", "Quorate-Forwarded: 1");
    leader.holding();
    Wire follower = direct.another();
    follower.send(Wire.request("PUT", "/v1/kv/a", "v") + forwarded);
    follower.send(forwarded);

    assertThat(direct.call("GET", "/v1/kv/k").status()).isEqualTo(200);
    leader.deliver(0, 2);
    assertThat(follower.responses())
        .extracting(ReceivedResponse::status)
        .containsExactly(200, 200, 503);
  }

  private static void assertRefused(ReceivedResponse refusal, int status) {
    refusal.assertNotApplied(status);
    assertThat(refusal.header("Retry-After")).isEqualTo("1");
  }
}
