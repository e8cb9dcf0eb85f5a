package io.quorate.http.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.TestOptions;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What gets through while clients hold all connections. */
final class ConnectionLimitTest {
  private static final HttpOptions ONE = TestOptions.withMaxConnections(1);

  private final TestLeader leader = new TestLeader(1);
  private final Wire client = new Wire(leader, ONE);

  @ParameterizedTest
  @CsvSource({
    "GET, /livez, 200",
    "GET, /v1/status, 200",
    "GET, /v1/config, 200",
    "GET, /v1/kv/k, 503",
    "DELETE, /v1/kv/k, 503",
    "GET, /v1/kv, 503",
    "GET, /v1/convergence, 503",
    "GET, /v1/replication/append, 405",
    "GET, /v1/watch, 503",
    "GET, /v1/figures, 503",
  })
  void excessConnectionServesOneRequestOfAnOperator(String method, String target, int status) {
    Wire excess = client.another();
    ReceivedResponse response = excess.call(method, target);
    assertThat(response.status()).isEqualTo(status);
    assertThat(response.header("Connection")).isEqualTo("close");
    assertThat(excess.isOpen()).isFalse();
  }

  @Test
  void writePipelinedBehindAHealthCheckIsNotExecuted() {
    Wire excess = client.another();
    excess.send(Wire.request("GET", "/livez", "") + Wire.request("PUT", "/v1/kv/k", "v"));
    assertThat(excess.response().status()).isEqualTo(200);
    assertThat(leader.lastVersion()).isZero();
  }

  @Test
  void peerKeepsItsConnectionWhileSilentOnesMakeRoomForEachOther() {
    Wire peer = client.another();
    assertThat(peer.callWithBody("POST", "/v1/replication/append", "x").status()).isNotEqualTo(503);
    List<Wire> silent = Stream.generate(client::another).limit(100).toList();
    silent.forEach(wire -> wire.channel.runPendingTasks());
    assertThat(silent.get(0).isOpen()).isFalse();
    assertThat(silent).filteredOn(Wire::isOpen).hasSizeLessThanOrEqualTo(32);

    peer.channel.advanceTimeBy(2, TimeUnit.SECONDS);
    peer.runTasks();
    assertThat(peer.isOpen()).isTrue();
    assertThat(client.another().call("GET", "/livez").status()).isEqualTo(200);
  }

  @Test
  void silentExcessConnectionIsRefused() {
    Wire excess = client.another();
    excess.channel.advanceTimeBy(2, TimeUnit.SECONDS);
    assertThat(excess.response().status()).isEqualTo(503);
    assertThat(excess.isOpen()).isFalse();
  }

  @Test
  void excessConnectionTakesThePlaceOfAClientThatHasLeft() {
    Wire excess = client.another();
    client.channel.close().syncUninterruptibly();
    assertThat(excess.put("/v1/kv/k", "v").status()).isEqualTo(200);
    assertThat(excess.isOpen()).isTrue();
    assertThat(client.another().put("/v1/kv/k", "v").status()).isEqualTo(503);
  }
}
