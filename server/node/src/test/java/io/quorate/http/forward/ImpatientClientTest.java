package io.quorate.http.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.channel.socket.nio.NioSocketChannel;
import io.quorate.access.Credentials;
import io.quorate.http.HttpServer;
import io.quorate.http.Loopback;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.memory.NodeMemory;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a client that gives up costs the follower's connection to the leader. */
final class ImpatientClientTest {
  private static final String DONE =
      "HTTP/1.1 200 OK\r\ncontent-type: a/b\r\nkeep-alive: timeout=50\r\ncontent-length: 4\r\n\r\ndone";

  @AutoClose private final Loopback loopback = new Loopback(1);
  private final TestFollower follower = new TestFollower();
  private final int port;

  /** With one connection in a lane, a request shows whether the previous one has kept it. */
  ImpatientClientTest() {
    var connections =
        new LeaderConnections(
            NioSocketChannel.class,
            Credentials.UNSECURED,
            List.of(),
            TimeUnit.SECONDS.toNanos(5),
            1);
    port =
        loopback.serve(
            new HttpServer(
                HttpOptions.DEFAULT,
                NodeMemory.unlimited(),
                Credentials.UNSECURED,
                connections,
                true),
            follower);
  }

  private void giveUp(ScriptedLeader leader, String method, String target) throws IOException {
    follower.node.leaderSearch.setLeader(leader.url());
    try (Socket client = Loopback.connect(port)) {
      Loopback.send(client, Wire.request(method, target, ""));
      await().until(() -> leader.heads.size() == 1);
      client.setSoLinger(true, 0);
    }
  }

  private ReceivedResponse call(String method, String target) throws IOException {
    try (Socket client = Loopback.connect(port)) {
      Loopback.send(client, Wire.request(method, target, "", "Connection: close"));
      return Loopback.untilClosed(client).get(0);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "PUT"})
  void ordinaryRequestKeepsItsConnectionAndItsResponseGoesToNobody(String method)
      throws IOException {
    var late = new CompletableFuture<String>();
    try (var leader = new ScriptedLeader(head -> head.contains("/slow") ? late.join() : DONE)) {
      giveUp(leader, method, "/v1/kv/slow");
      // The follower has one event loop, which sees the reset before this request.
      assertThat(call("GET", "/livez").status()).isEqualTo(200);
      late.complete(DONE.replace("done", "late"));
      assertThat(call(method, "/v1/kv/k").text()).isEqualTo("done");
      assertThat(leader.accepted).hasValue(1);
    }
  }

  @Test
  void connectionIsGivenUpIfThatResponseNeverComes() throws IOException {
    follower.defaultTimeoutNanos = TimeUnit.MILLISECONDS.toNanos(100);
    try (var leader = new ScriptedLeader(head -> head.contains("/slow") ? "" : DONE)) {
      giveUp(leader, "PUT", "/v1/kv/slow?timeout=1h");
      assertThat(call("PUT", "/v1/kv/k?timeout=9s").text()).isEqualTo("done");
      await().until(() -> leader.reset.get() == 1);
    }
  }

  @Test
  void waitIsCancelledByAReset() throws IOException {
    follower.defaultTimeoutNanos = TimeUnit.HOURS.toNanos(1);
    try (var leader = new ScriptedLeader(head -> "")) {
      giveUp(leader, "PUT", "/v1/kv/lock?wait=1h&if_none_match=*");
      await().until(() -> leader.reset.get() == 1);
    }
  }
}
