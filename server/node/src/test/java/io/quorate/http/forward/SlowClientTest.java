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
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client of a follower that does not read its large responses holds nothing of the leader. */
final class SlowClientTest {
  /** More than the sockets of a connection take. */
  private static final String VALUE = "v".repeat(6 << 20);

  private static final String OK =
      "HTTP/1.1 200 OK\r\ncontent-type: a/b\r\nkeep-alive: timeout=50\r\n";
  private static final String SMALL = OK + "content-length: 0\r\n\r\n";
  private static final String LARGE = OK + "content-length: " + VALUE.length() + "\r\n\r\n" + VALUE;
  private static final String CHUNKED =
      OK + "transfer-encoding: chunked\r\n\r\n600000\r\n" + VALUE + "\r\n0\r\n\r\n";

  private static final String CLOSE = "Connection: close";
  private static final String READ = "/v1/kv/k?consistency=confirmed";
  private static final String GET_ITEM = "[{\"op\":\"get\",\"key\":\"k\"}]";

  @AutoClose private final Loopback loopback = new Loopback(1);
  @AutoClose private final ScriptedLeader leader;
  private final TestFollower follower = new TestFollower();
  private final CompletableFuture<String> lateResponse = new CompletableFuture<>();
  private final List<Socket> clients = new ArrayList<>();
  private int port;

  SlowClientTest() throws IOException {
    leader = new ScriptedLeader(this::respond);
    follower.node.leaderSearch.setLeader(leader.url());
  }

  private String respond(String head) {
    return switch (head.replaceAll("(?s).*X-Test: (\\w+).*", "$1")) {
      case "large" -> LARGE;
      case "listed" -> CHUNKED;
      case "truncated" -> LARGE.substring(0, 3 << 20) + ScriptedLeader.CLOSE;
      case "late" -> lateResponse.join();
      case "never" -> "";
      default -> SMALL;
    };
  }

  @AfterEach
  void closeClients() throws IOException {
    for (Socket client : clients) {
      client.close();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /v1/kv/k?consistency=confirmed, large",
    "GET, /v1/kv?consistency=confirmed&values=true, listed",
    "POST, /v1/batch, listed",
    "GET, /v1/holders?key=k, large"
  })
  void unreadResponseOccupiesNoConnectionToTheLeader(String method, String target, String kind)
      throws IOException {
    serve(Long.MAX_VALUE, 1);
    Socket slow = send(request(method, target, kind, CLOSE));
    awaitResponse(slow);

    assertThat(call("GET", READ, "small").status()).isEqualTo(200);
    assertThat(call("PUT", "/v1/kv/k", "small").status()).isEqualTo(200);
    assertThat(Loopback.untilClosed(slow).get(0).text().equals(VALUE)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /v1/kv/k?consistency=confirmed&timeout=1h, answers_full",
    "POST, /v1/batch?timeout=1h, outcome_unknown"
  })
  void responseBeyondTheLimitIsRefusedUntilTheOthersAreRead(
      String method, String target, String code) throws IOException {
    serve(1 << 20, 2);
    Socket late = send(request(method, target, "late", CLOSE));
    await().until(() -> leader.heads.size() == 1);
    Socket slow = send(request("GET", READ, "large", CLOSE));
    awaitResponse(slow);
    lateResponse.complete(CHUNKED);

    ReceivedResponse refused = Loopback.untilClosed(late).get(0);
    assertThat(refused.status()).isEqualTo(503);
    assertThat(refused.text()).contains(code);
    assertThat(call("PATCH", "/v1/kv/lock?ttl=10s", "small").status()).isEqualTo(200);
    assertThat(Loopback.untilClosed(slow).get(0).body()).hasSize(VALUE.length());
    assertThat(call(method, target, "listed").body()).hasSize(VALUE.length());
  }

  @Test
  void truncatedResponseGivesItsMemoryBack() throws IOException {
    serve(1 << 20, 1);
    assertThat(call("POST", "/v1/batch", "truncated").text()).contains("outcome_unknown");
    assertThat(call("GET", READ, "large").body()).hasSize(VALUE.length());
  }

  @ParameterizedTest
  @CsvSource({"GET, /v1/kv/k?consistency=confirmed&", "POST, /v1/batch?"})
  void pipelinedRequestsWaitForTheirClientBeyondTheirTimeout(String method, String target)
      throws IOException {
    serve(Long.MAX_VALUE, 1);
    Socket slow =
        send(
            request(method, target + "timeout=1h", "large").repeat(4)
                + request(method, target + "timeout=1500ms", "large")
                + request(method, target + "timeout=1500ms", "large", CLOSE));
    awaitResponse(slow);
    assertThat(call("PUT", "/v1/kv/k?w=all&timeout=2s", "never").status()).isEqualTo(503);

    assertThat(leader.heads).filteredOn(head -> head.contains("large")).hasSize(4);
    assertThat(Loopback.untilClosed(slow))
        .map(response -> response.body().length)
        .hasSize(6)
        .containsOnly(VALUE.length());
  }

  @Test
  void smallResponsesOpenTheWindowForLaterRequestsOfTheConnection() throws IOException {
    serve(Long.MAX_VALUE, 1);
    Socket client = send(request("GET", READ, "small"));
    awaitResponse(client);

    Loopback.send(client, request("GET", READ, "never").repeat(5));
    await().untilAsserted(() -> assertThat(leader.heads).hasSize(6));
  }

  private void serve(long maxResponseBytes, int poolSize) {
    Credentials none = Credentials.UNSECURED;
    HttpOptions options =
        HttpOptions.DEFAULT.with(HttpOptions.Load.DEFAULT.withMaxResponseBytes(maxResponseBytes));
    var connections =
        new LeaderConnections(
            NioSocketChannel.class, none, List.of(), TimeUnit.SECONDS.toNanos(5), poolSize);
    port =
        loopback.serve(
            new HttpServer(options, NodeMemory.unlimited(), none, connections, true), follower);
  }

  private static String request(String method, String target, String kind) {
    return request(method, target, kind, "Connection: keep-alive");
  }

  private static String request(String method, String target, String kind, String connection) {
    String body = method.equals("POST") ? GET_ITEM : "";
    return Wire.request(method, target, body, "X-Test: " + kind, connection);
  }

  private ReceivedResponse call(String method, String target, String kind) throws IOException {
    return Loopback.untilClosed(send(request(method, target, kind, CLOSE))).get(0);
  }

  private Socket send(String requests) throws IOException {
    Socket client = new Socket();
    clients.add(client);
    client.setReceiveBufferSize(128 << 10);
    client.setSoTimeout(30_000);
    client.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    Loopback.send(client, requests);
    return client;
  }

  private static void awaitResponse(Socket client) {
    await().until(() -> client.getInputStream().available() > 0);
  }
}
