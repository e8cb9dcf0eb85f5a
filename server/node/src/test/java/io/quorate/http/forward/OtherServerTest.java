package io.quorate.http.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.quorate.access.Credentials;
import io.quorate.client.http.JsonObject;
import io.quorate.http.Loopback;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.TestOptions;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Something other than the leader responds at the leader's address. */
final class OtherServerTest {
  private static final String CLUSTER = "00000000000000c1";
  private static final String TOKEN = "Authorization: Bearer secret";
  private static final String IDENTITY = "{\"cluster_id\":\"" + CLUSTER + "\"}";

  @AutoClose private final Loopback loopback = new Loopback(1);
  private final TestFollower follower = new TestFollower();
  private final int port =
      loopback.serve(
          Loopback.forwardingServer(HttpOptions.DEFAULT, Credentials.UNSECURED, true), follower);

  private static String response(int status, String body) {
    return "HTTP/1.1 "
        + status
        + " X\r\ncontent-type: a/b\r\nkeep-alive: timeout=50\r\ncontent-length: "
        + body.length()
        + "\r\n\r\n"
        + body;
  }

  private ScriptedLeader atLeadersAddress(Function<String, String> script) throws IOException {
    ScriptedLeader server = ScriptedLeader.verbatim(script);
    follower.node.clusterId = CLUSTER;
    follower.node.leaderSearch.setLeader(server.url());
    return server;
  }

  private ReceivedResponse call(String method, String target) throws IOException {
    try (Socket socket = Loopback.connect(port)) {
      Loopback.send(socket, Wire.request(method, target, "", TOKEN, "Connection: close"));
      return Loopback.untilClosed(socket).get(0);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "200 | a page",
        "404 | {}",
        "200 | {\"status\":\"ok\"}",
        "401 | {\"cluster_id\":\"00000000000000c2\"}"
      })
  void otherServerGetsNoTokenAndNoRequest(int status, String body) throws IOException {
    try (ScriptedLeader other = atLeadersAddress(head -> response(status, body))) {
      follower.node.members.add(URI.create(other.url()).getPort());
      call("PUT", "/v1/kv/k?timeout=100ms").assertNotApplied(503);
      assertThat(call("GET", "/v1/kv/k?timeout=100ms").status()).isEqualTo(503);
      assertThat(call("GET", "/v1/nodes").text()).contains("\"unreachable\"");
      assertThat(other.heads)
          .isNotEmpty()
          .noneMatch(head -> head.contains("secret") || head.contains("/v1/kv"));
    }
  }

  @Test
  void unmarkedResponseOnACheckedConnectionCountsAsLost() throws IOException {
    Function<String, String> gateway =
        head ->
            ScriptedLeader.isCheck(head)
                ? ScriptedLeader.marked(response(200, IDENTITY))
                : response(200, "a page");
    try (ScriptedLeader other = atLeadersAddress(gateway)) {
      ReceivedResponse write = call("PUT", "/v1/kv/k");
      assertThat(write.status()).isEqualTo(503);
      assertThat(write.text()).contains("\"outcome\":\"unknown\"", "another server", other.url());
      assertThat(call("GET", "/v1/kv/k?timeout=100ms").status()).isEqualTo(503);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 401})
  void leaderOfTheLastReleaseIsRecognizedByItsStatus(int status) throws IOException {
    try (ScriptedLeader leader =
        atLeadersAddress(
            head ->
                head.contains("/v1/status") ? response(status, IDENTITY) : response(200, "done"))) {
      assertThat(call("PUT", "/v1/kv/k").text()).isEqualTo("done");
      assertThat(call("PUT", "/v1/kv/k").text()).isEqualTo("done");
      assertThat(leader.heads)
          .map(head -> head.contains("secret"))
          .containsExactly(false, true, true);
    }
  }

  @Test
  void nodeWithoutAnIdGetsReportsButNoForwardedRequest() throws IOException {
    TestLeader blank = new TestLeader(1);
    int blankPort = loopback.serve(Loopback.server(HttpOptions.DEFAULT), blank);
    follower.node.clusterId = CLUSTER;
    follower.node.members.add(blankPort);
    follower.node.leaderSearch.setLeader("http://127.0.0.1:" + blankPort);
    assertThat(JsonObject.parse(call("GET", "/v1/nodes").body()).getObjects("nodes"))
        .map(node -> node.getString("state"))
        .containsExactly("ok", "ok");
    call("PUT", "/v1/kv/k?timeout=100ms").assertNotApplied(503);
  }

  @ParameterizedTest
  @CsvSource({"false, ''", "true, a proxy closes"})
  void probeTellsAFullLeaderOfTheLastReleaseFromAProxyWithoutKeepAlive(
      boolean marked, String problem) throws IOException {
    String closing =
        response(200, IDENTITY).replace("keep-alive: timeout=50", "connection: close")
            + ScriptedLeader.CLOSE;
    var loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try (ScriptedLeader leader =
        atLeadersAddress(head -> marked ? ScriptedLeader.marked(closing) : closing)) {
      var result = new CompletableFuture<String>();
      Loopback.connections(Credentials.UNSECURED)
          .probe(
              loops.next(),
              leader.url(),
              CLUSTER,
              found -> result.complete(Objects.toString(found, "")));
      assertThat(result.join().replaceFirst(" its .*", "")).isEqualTo(problem);
    } finally {
      loops.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }
  }

  @Test
  void checkDoesNotUseUpTheOneRequestThatAFullLeaderAdmits() throws IOException {
    int leader =
        loopback.serve(Loopback.server(TestOptions.withMaxConnections(1)), new TestLeader(1));
    follower.node.leaderSearch.setLeader("http://127.0.0.1:" + leader);
    try (Socket occupying = Loopback.connect(leader)) {
      Loopback.send(occupying, Wire.request("GET", "/livez", ""));
      assertThat(occupying.getInputStream().read()).isNotNegative();
      assertThat(call("GET", "/v1/config").status()).isEqualTo(200);
    }
  }
}
