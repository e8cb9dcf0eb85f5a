package io.quorate.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.ClusterHeader;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Permission;
import io.quorate.http.exchange.Route;
import io.quorate.http.exchange.Routes;
import io.quorate.log.recovery.ReadProgress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What clients and other nodes get from a node that is reading its disk. */
final class StartingNodeTest {

  private final Wire wire =
      new Wire(
          StartingNode.routes(new ReadProgress(), HttpOptions.DEFAULT, new HttpCounts()),
          HttpOptions.DEFAULT);

  @Test
  void readingNodeIsAlive() {
    assertThat(wire.call("GET", "/livez").status()).isEqualTo(200);
    assertThat(wire.call("HEAD", "/livez").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /readyz",
    "GET, /v1/status",
    "GET, /v1/kv/k",
    "PUT, /v1/kv/k",
    "POST, /v1/promote",
    "GET, /metrics",
    "GET, /nowhere",
  })
  void otherRequestsAreRefusedWithProgressAndRetryAfter(String method, String target) {
    ReceivedResponse refused = wire.call(method, target);
    refused.assertUnavailable();
    assertThat(refused.text())
        .contains("\"detail\":\"this node is starting\"", "\"read_bytes\":0", "\"total_bytes\":0");
    assertThat(refused.text().contains("not_applied")).isEqualTo(!method.equals("GET"));
  }

  @Test
  void heartbeatIsToldThatTheNodeIsStarting() {
    ReceivedResponse refused = wire.callWithBody("POST", "/v1/replication/hello", "hello");
    refused.assertUnavailable();
    assertThat(refused.text()).contains("\"code\":\"starting\"");
    assertThat(wire.isOpen()).isTrue();
  }

  @Test
  void otherReplicationRequestClosesTheConnectionWithoutAResponse() {
    wire.send(Wire.request("POST", "/v1/replication/append", "hello"));
    assertThat(wire.received()).isEmpty();
    assertThat(wire.isOpen()).isFalse();
  }

  @Test
  void damagedNodeReportsTheHeadersOfNodesOnly() {
    List<ClusterHeader> reported = new ArrayList<>();
    Routes routes =
        StartingNode.reportingPeers(reported::add, HttpOptions.DEFAULT, new HttpCounts());
    String path = "/v1/replication/heartbeat";
    new Wire(routes, HttpOptions.DEFAULT)
        .send(Wire.request("POST", path, "hello", "Quorate-Cluster: c1;serving=1"));
    assertThat(reported).map(ClusterHeader::text).containsExactly("00000000000000c1;serving=1");
    assertThat(routes.match(Route.REPLICATION).permission()).isEqualTo(Permission.NODE);
  }

  @ParameterizedTest
  @CsvSource({
    "/v1/watch?prefix=a, text/event-stream",
    "/v1/watch, 'text/event-stream, */*;q=0.5'",
    "/v1/figures, text/event-stream",
  })
  void everyEventSourceIsToldToReconnect(String target, String accept) {
    ReceivedResponse response = wire.call("GET", target, "Accept: " + accept);
    assertThat(response.status()).isEqualTo(200);
    assertThat(response.header("Content-Type")).startsWith("text/event-stream");
    assertThat(response.text()).contains("retry: 1000\n\n").doesNotContain("id:");
  }

  @Test
  void onlyAnEventSourceAtAStreamGetsASuccess() {
    wire.call("GET", "/v1/watch").assertUnavailable();
    wire.call("GET", "/v1/watch", "Accept: */*").assertUnavailable();
    wire.call("GET", "/readyz", "Accept: text/event-stream").assertUnavailable();
  }
}
