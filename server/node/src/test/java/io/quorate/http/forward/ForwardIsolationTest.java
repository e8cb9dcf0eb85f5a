package io.quorate.http.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.channel.socket.nio.NioSocketChannel;
import io.quorate.access.Credentials;
import io.quorate.core.data.ZoneSettings;
import io.quorate.http.HttpServer;
import io.quorate.http.Loopback;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestOptions;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.memory.NodeMemory;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Requests that wait at the leader leave a forwarding follower to its other clients. */
final class ForwardIsolationTest {
  private static final String DONE =
      "HTTP/1.1 200 OK\r\ncontent-type: a/b\r\nkeep-alive: timeout=50\r\ncontent-length: 0\r\n\r\n";
  private static final String CLOSE = "Connection: close";

  /** The leader makes a request with this header wait, unless its timeout is the shortest. */
  private static final String BLOCKED = "X-Test: blocked";

  @AutoClose private final Loopback loopback = new Loopback(1);
  @AutoClose private final ScriptedLeader leader;
  private final TestFollower follower = new TestFollower();
  private final List<Socket> clients = new ArrayList<>();
  private int port;

  ForwardIsolationTest() throws IOException {
    leader = new ScriptedLeader(ForwardIsolationTest::respond);
    follower.node.leaderSearch.setLeader(leader.url());
  }

  private static String respond(String head) {
    if (isBlocked(head)) {
      return "";
    }
    return head.contains("blocked") ? DONE.replace("200 OK", "504 Not Reached") : DONE;
  }

  private static boolean isBlocked(String head) {
    return head.contains("blocked") && !head.contains("timeout=1ms");
  }

  @AfterEach
  void resetClients() throws IOException {
    for (Socket client : clients) {
      client.setSoLinger(true, 0);
      client.close();
    }
    clients.clear();
  }

  @ParameterizedTest
  @CsvSource({
    "PUT, /v1/kv/k?w=all&",
    "PUT, /v1/kv/k?w=0&",
    "PUT, /v1/kv/k?wait=1h&",
    "PATCH, /v1/kv/k?ttl=1s&zones=2&",
    "POST, /v1/batch?w=3&",
    "DELETE, /v1/kv?prefix=k&w=all&",
    "GET, /v1/kv/k?consistency=confirmed&min_version=9.9&",
    "GET, /v1/kv?consistency=confirmed&min_version=9.9&",
    "GET, /v1/convergence?",
    "GET, /v1/snapshot?leader=true&"
  })
  void longWaitTakesNoConnectionFromDefaultRequests(String method, String target)
      throws IOException {
    serve(HttpOptions.DEFAULT, 1);
    block(Wire.request(method, target + "timeout=1h", "", BLOCKED));
    assertDefaultRequestsSucceed("v");
  }

  @ParameterizedTest
  @CsvSource({"w=all, w=3", "w=3, w=2", "w=2, w=1"})
  void blockedWriteTakesNoConnectionFromReadsOrASmallerQuorum(String larger, String smaller)
      throws IOException {
    serve(HttpOptions.DEFAULT, 1);
    block(blockedPut(larger, "v"));
    assertThat(status("PUT", "/v1/kv/k?" + smaller, "v")).isEqualTo(200);
    assertThat(status("GET", "/v1/kv/k?consistency=confirmed", "")).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({
    "1, w=all, zones=2",
    "1, zones=3, zones=2",
    "2, w=1, zones=1",
    "2, zones=1, w=1",
    "2, w=3, w=3&zones=1",
    "2, w=0&zones=2, w=0"
  })
  void blockedWriteTakesNoConnectionFromARenewalWithAnotherQuorum(
      int defaultZones, String blocked, String other) throws IOException {
    follower.zoneSettings = new ZoneSettings(defaultZones, "");
    serve(HttpOptions.DEFAULT, 1);
    block(blockedPut(blocked, "v"));
    assertThat(status("PATCH", "/v1/kv/lock?ttl=10s&" + other, "")).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({
    "/v1/kv/k?consistency=confirmed&min_version=9.9&, GET, /v1/kv/k?consistency=confirmed&min_version=1.1",
    "/v1/convergence?, PUT, /v1/kv/k?w=all",
    "/v1/figures?, GET, /v1/snapshot?leader=true"
  })
  void longWaitDelaysNoRequestThatTheLeaderServesAtOnce(String blocked, String method, String other)
      throws IOException {
    serve(HttpOptions.DEFAULT, 1);
    block(Wire.request("GET", blocked + "timeout=1h", "", BLOCKED));
    assertThat(status(method, other, "")).isEqualTo(200);
  }

  @Test
  void pipelinedWriteChangesToItsOwnLane() throws IOException {
    serve(HttpOptions.DEFAULT, 1);
    block(Wire.request("PUT", "/v1/kv/k", "v") + blockedPut("w=all", "v"));
    assertDefaultRequestsSucceed("v");
  }

  @Test
  void writeGoesOnOnceTheOneBeforeItHasTimedOutInABlockedLane() throws IOException {
    serve(HttpOptions.DEFAULT, 1);
    block(blockedPut("w=all", "v"));
    Socket client =
        send(
            Wire.request("PUT", "/v1/kv/k?w=all&timeout=1ms", "v")
                + Wire.request("PUT", "/v1/kv/k?timeout=1h", "v", CLOSE));
    List<ReceivedResponse> responses = Loopback.untilClosed(client);
    responses.get(0).assertNotApplied(503);
    assertThat(responses.get(1).status()).isEqualTo(200);
  }

  @Test
  void writeThatGetsNoConnectionTimesOutAsInTheLeadersQueue() throws IOException {
    serve(HttpOptions.DEFAULT, 1);
    block(blockedPut("w=all", "v"));
    Socket client = send(Wire.request("PUT", "/v1/kv/k?w=all&timeout=1ms", "v", CLOSE));
    ReceivedResponse refusal = Loopback.untilClosed(client).get(0);
    refusal.assertNotApplied(503);
    assertThat(refusal.text()).contains("\"queue_timeout\"");
  }

  static Stream<Arguments> limitsForEightWrites() {
    return Stream.of(
        Arguments.of(TestOptions.withMaxConnections(8), 1),
        Arguments.of(HttpOptions.DEFAULT.with(HttpOptions.Load.DEFAULT.withMaxRequests(8)), 1),
        Arguments.of(TestOptions.withBodies(50_000, 400_000), 50_000));
  }

  @ParameterizedTest
  @MethodSource("limitsForEightWrites")
  void blockedLaneTakesHalfOfALimitAndGivesItBack(HttpOptions options, int valueBytes)
      throws IOException {
    serve(options, LeaderConnections.MAX_POOL_SIZE);
    String value = "v".repeat(valueBytes);
    for (int write = 0; write < 4; write++) {
      block(blockedPut("w=all", value));
    }
    Loopback.untilClosed(send(blockedPut("w=all", value))).get(0).assertNotApplied(503);
    assertDefaultRequestsSucceed(value);
    assertThat(status("PUT", "/v1/kv/k?w=1", value)).isEqualTo(200);

    resetClients();
    await().until(() -> status("PUT", "/v1/kv/k?w=all", value) == 200);
  }

  @Test
  void waitingWritesAreNotLimitedByThePool() throws IOException {
    serve(HttpOptions.DEFAULT, 1);
    for (int waiter = 0; waiter < 3; waiter++) {
      block(blockedPut("wait=1h", "v"));
      assertThat(leader.heads.get(0)).contains("wait=1h");
    }
  }

  @Test
  void hungFormerLeaderBlocksNoRequestToTheNext() throws IOException {
    follower.defaultTimeoutNanos = 1;
    serve(HttpOptions.DEFAULT, 1);
    Socket pipelining = block(blockedPut("w=2", "v"));
    String put = Wire.request("PUT", "/v1/kv/k?timeout=1h", "v", CLOSE);
    Socket other = send(put);
    try (ScriptedLeader next = new ScriptedLeader(head -> DONE)) {
      follower.node.leaderSearch.setLeader(next.url());
      Loopback.send(pipelining, put);

      assertThat(Loopback.untilClosed(other).get(0).status()).isEqualTo(200);
      List<ReceivedResponse> responses = Loopback.untilClosed(pipelining);
      assertThat(responses).map(ReceivedResponse::status).containsExactly(503, 503);
      assertThat(responses.get(0).text()).contains("\"unknown\"");
      responses.get(1).assertNotApplied(503); // the first write could still overwrite it
    }
  }

  private void serve(HttpOptions options, int poolSize) {
    Credentials none = Credentials.UNSECURED;
    var connections =
        new LeaderConnections(
            NioSocketChannel.class, none, List.of(), TimeUnit.SECONDS.toNanos(5), poolSize);
    port =
        loopback.serve(
            new HttpServer(options, NodeMemory.unlimited(), none, connections, true), follower);
  }

  private void assertDefaultRequestsSucceed(String value) throws IOException {
    assertThat(status("PUT", "/v1/kv/k", value)).isEqualTo(200);
    assertThat(status("PATCH", "/v1/kv/lock?ttl=10s", "")).isEqualTo(200);
    assertThat(status("GET", "/v1/kv/k?consistency=confirmed", "")).isEqualTo(200);
  }

  private static String blockedPut(String quorum, String value) {
    return Wire.request("PUT", "/v1/kv/k?timeout=1h&" + quorum, value, BLOCKED);
  }

  /** Sends requests, and waits until the blocked one among them has reached the leader. */
  private Socket block(String requests) throws IOException {
    leader.heads.clear();
    Socket client = send(requests);
    await().until(() -> leader.heads.stream().anyMatch(ForwardIsolationTest::isBlocked));
    return client;
  }

  private Socket send(String requests) throws IOException {
    Socket client = Loopback.connect(port);
    clients.add(client);
    Loopback.send(client, requests);
    return client;
  }

  private int status(String method, String target, String body) throws IOException {
    try (Socket client = Loopback.connect(port)) {
      Loopback.send(client, Wire.request(method, target, body, CLOSE));
      return Loopback.untilClosed(client).get(0).status();
    }
  }
}
