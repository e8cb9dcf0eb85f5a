package io.quorate.http.forward;

import static io.quorate.http.forward.ScriptedLeader.CLOSE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.access.Credentials;
import io.quorate.core.view.LeaderAddress;
import io.quorate.http.HttpServer;
import io.quorate.http.LocalRoutes;
import io.quorate.http.Loopback;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.TestOptions;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Route;
import java.io.IOException;
import java.net.Socket;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower that forwards requests to the leader, for clients that follow no redirects. */
final class ForwardToLeaderTest {

  private static final String CONFIRMED = "?consistency=confirmed";
  private static final String OK = "HTTP/1.1 200 OK\r\ncontent-type: text/plain\r\n";
  private static final String DONE = OK + "keep-alive: timeout=50\r\ncontent-length: 4\r\n\r\ndone";

  @AutoClose private final Loopback loopback = new Loopback();
  private final TestFollower follower = new TestFollower();
  private int leaderPort;
  private int port;

  @BeforeEach
  void serve() {
    leaderPort = loopback.serve(Loopback.server(HttpOptions.DEFAULT), new TestLeader(1));
    port = loopback.serve(forwarding(HttpOptions.DEFAULT), follower);
    setLeaderUrl("http://127.0.0.1:" + leaderPort);
  }

  /** A server that redirects unless the client requests forwarding. */
  private static HttpServer redirecting() {
    return Loopback.forwardingServer(HttpOptions.DEFAULT, Credentials.UNSECURED, false);
  }

  private static HttpServer forwarding(HttpOptions options) {
    return Loopback.forwardingServer(options, Credentials.UNSECURED, true);
  }

  private void setLeaderUrl(@Nullable String url) {
    follower.node.leaderSearch.found =
        Optional.of(new LeaderAddress("http://advertised.example", url));
  }

  private static ReceivedResponse call(
      int port, String method, String target, String body, String... fields) throws IOException {
    String[] all = List.of(fields).toArray(new String[fields.length + 1]);
    all[fields.length] = "Connection: close";
    try (Socket socket = Loopback.connect(port)) {
      Loopback.send(socket, Wire.request(method, target, body, all));
      byte[] bytes = socket.getInputStream().readAllBytes();
      return ReceivedResponse.parse(bytes, method.equals("HEAD")).get(0);
    }
  }

  @Test
  void leaderOfAnotherClusterServesNoForwardedRequest() throws IOException {
    TestLeader stranger = new TestLeader(1);
    stranger.node.clusterId = "00000000000000c2";
    follower.node.clusterId = "00000000000000c1";
    int strangerPort = loopback.serve(Loopback.server(HttpOptions.DEFAULT), stranger);
    setLeaderUrl("http://127.0.0.1:" + strangerPort);

    follower.defaultTimeoutNanos = TimeUnit.MILLISECONDS.toNanos(300);
    ReceivedResponse refused = call(port, "PUT", "/v1/kv/k", "v");
    assertThat(refused.status()).isEqualTo(503);
    assertThat(refused.text()).contains("another cluster", "not_applied");
    assertThat(call(port, "GET", "/v1/kv/k", "").status()).isEqualTo(503);
    assertThat(call(strangerPort, "GET", "/v1/kv/k", "").status()).isEqualTo(404);

    stranger.node.clusterId = follower.node.clusterId;
    follower.defaultTimeoutNanos = TimeUnit.SECONDS.toNanos(5);
    assertThat(call(port, "PUT", "/v1/kv/k", "v").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 8_000, 65_536, 300_000, 1 << 20})
  void valueOfAnyLengthPasses(int length) throws IOException {
    String value = "0123456789".repeat(1 + length / 10).substring(0, length);
    assertThat(call(port, "PUT", "/v1/kv/k", value).status()).isEqualTo(200);
    ReceivedResponse read = call(port, "GET", "/v1/kv/k" + CONFIRMED, "");
    assertThat(read.text()).isEqualTo(value);
    for (ReceivedResponse response :
        List.of(read, call(port, "HEAD", "/v1/kv/k" + CONFIRMED, ""))) {
      assertThat(response.header("Content-Length")).isEqualTo(Integer.toString(length));
    }
  }

  @Test
  void responsesKeepTheOrderOfTheirRequests() throws IOException {
    try (Socket socket = Loopback.connect(port)) {
      StringBuilder requests = new StringBuilder();
      for (int i = 0; i < 50; i++) {
        requests.append(Wire.request("PUT", "/v1/kv/k" + i, "v" + i));
      }
      for (int i = 0; i < 50; i++) {
        requests.append(Wire.request("GET", "/v1/kv/k" + i + CONFIRMED, ""));
      }
      Loopback.send(socket, requests + Wire.request("GET", "/livez", "", "Connection: close"));
      List<ReceivedResponse> responses = Loopback.untilClosed(socket);
      assertThat(responses).hasSize(101);
      for (int i = 0; i < 50; i++) {
        assertThat(responses.get(50 + i).text()).isEqualTo("v" + i);
      }
    }
  }

  @Test
  void continueIsSentBeforeTheRequestIsForwarded() throws IOException {
    try (Socket socket = Loopback.connect(port)) {
      Loopback.send(
          socket,
          Wire.request("PUT", "/v1/kv/k", "v", "Connection: close", "Expect: 100-continue")
              .replaceFirst("v$", ""));
      assertThat(socket.getInputStream().readNBytes(25)).asString().startsWith("HTTP/1.1 100");
      Loopback.send(socket, "v");
      assertThat(Loopback.untilClosed(socket).get(0).status()).isEqualTo(200);
    }
  }

  @Test
  void redirectingNodeForwardsOnRequest() throws IOException {
    int other = loopback.serve(redirecting(), follower);
    assertThat(call(other, "PUT", "/v1/kv/k", "v").status()).isEqualTo(307);
    assertThat(call(other, "PUT", "/v1/kv/k", "v", "Follower-Writes: Forward").status())
        .isEqualTo(200);
    assertThat(call(other, "GET", "/v1/kv/k" + CONFIRMED, "", "Follower-Writes: forward").text())
        .isEqualTo("v");
  }

  @Test
  void eventsPassOneByOne() throws IOException {
    String event = "data: {}\n\n";
    String head = "HTTP/1.1 200 OK\r\ncontent-type: text/event-stream; charset=utf-8\r\n";
    try (ScriptedLeader leader =
            new ScriptedLeader(
                request -> head + "transfer-encoding: chunked\r\n\r\na\r\n" + event + "\r\n");
        Socket socket = Loopback.connect(loopback.serve(redirecting(), follower))) {
      setLeaderUrl(leader.url());
      Loopback.send(socket, Wire.request("GET", "/v1/figures", ""));
      StringBuilder read = new StringBuilder();
      while (!read.toString().endsWith(event + "\r\n")) {
        int next = socket.getInputStream().read();
        assertThat(next).as("after %s", read).isNotNegative();
        read.append((char) next);
      }
      assertThat(read).startsWith("HTTP/1.1 200");
    }
  }

  @Test
  void requestIsNotForwardedTwice() throws IOException {
    ReceivedResponse redirected = call(port, "PUT", "/v1/kv/k", "v", "Quorate-Forwarded: true");
    assertThat(redirected.status()).isEqualTo(307);
    assertThat(redirected.header("Location")).isEqualTo("http://advertised.example/v1/kv/k");
  }

  @Test
  void requestIsForwardedWhateverItsProxyIsCalled() throws IOException {
    assertThat(call(port, "PUT", "/v1/kv/k", "v", "Via: 1.1 quorate").status()).isEqualTo(200);
  }

  @Test
  void clientIsRedirectedIfTheLeadersNodeUrlStaysUnknown() throws IOException {
    setLeaderUrl(null);
    assertThat(call(port, "PUT", "/v1/kv/k", "v").status()).isEqualTo(307);
  }

  @Test
  void writeIsUnknownIfTheLeaderDisconnects() throws IOException {
    try (ScriptedLeader leader = new ScriptedLeader(head -> CLOSE)) {
      setLeaderUrl(leader.url());
      ReceivedResponse unknown = call(port, "PUT", "/v1/kv/k", "v");
      assertThat(unknown.status()).isEqualTo(503);
      assertThat(unknown.text()).contains("\"outcome\":\"unknown\"");
      assertThat(leader.heads).hasSize(1);
    }
  }

  @Test
  void idempotentRequestsAreRetried() throws IOException {
    AtomicInteger attempts = new AtomicInteger();
    try (ScriptedLeader leader =
        new ScriptedLeader(head -> attempts.incrementAndGet() % 3 > 0 ? CLOSE : DONE)) {
      setLeaderUrl(leader.url());
      assertThat(call(port, "GET", "/v1/kv/k" + CONFIRMED, "").text()).isEqualTo("done");
      assertThat(call(port, "PUT", "/v1/kv/k", "v", "Idempotency-Key: once").text())
          .isEqualTo("done");
      assertThat(attempts).hasValue(6);
    }
  }

  @Test
  void writeThatMayHaveBeenAppliedIsNeverReportedAsNotApplied() throws IOException {
    String refusal = "{\"outcome\":\"not_applied\"}";
    String refused =
        "HTTP/1.1 503 No\r\ncontent-type: application/problem+json\r\ncontent-length: "
            + refusal.length()
            + "\r\n\r\n"
            + refusal;
    AtomicInteger attempts = new AtomicInteger();
    try (ScriptedLeader leader =
        new ScriptedLeader(head -> attempts.incrementAndGet() == 1 ? CLOSE : refused)) {
      setLeaderUrl(leader.url());
      ReceivedResponse response =
          call(port, "PUT", "/v1/kv/k?timeout=300ms", "v", "Idempotency-Key: once");
      assertThat(response.status()).isEqualTo(503);
      assertThat(response.text()).contains("\"outcome\":\"unknown\"");
      assertThat(attempts).hasValueGreaterThan(1);
    }
  }

  @Test
  void failedConditionOfAResentWriteIsUnknown() throws IOException {
    AtomicInteger copies = new AtomicInteger();
    String failed = "HTTP/1.1 412 Failed\r\ncontent-length: 0\r\n\r\n";
    try (ScriptedLeader leader =
        new ScriptedLeader(head -> copies.incrementAndGet() == 1 ? CLOSE : failed)) {
      setLeaderUrl(leader.url());
      ReceivedResponse response = call(port, "PUT", "/v1/kv/k", "v", "Idempotency-Key: once");
      assertThat(response.status()).isEqualTo(503);
      assertThat(response.text()).contains("\"outcome\":\"unknown\"", "412");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/members?remove=f1", "/v1/switchover?to=f1"})
  void administrativeRequestIsNotResent(String target) throws IOException {
    try (ScriptedLeader leader = new ScriptedLeader(head -> CLOSE)) {
      setLeaderUrl(leader.url());
      assertThat(call(port, "POST", target, "", "Idempotency-Key: once").text())
          .contains("\"outcome\":\"unknown\"");
      assertThat(leader.heads).hasSize(1);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 25 << 10})
  void requestIsRetriedAtTheNextLeader(int pathLength) throws IOException {
    String location = "location: http://b/" + "k".repeat(pathLength);
    String moved = "HTTP/1.1 307 Moved\r\n" + location + "\r\ncontent-length: 0\r\n\r\n";
    try (ScriptedLeader former =
        new ScriptedLeader(
            head -> {
              setLeaderUrl("http://127.0.0.1:" + leaderPort);
              return moved;
            })) {
      setLeaderUrl(former.url());
      assertThat(call(port, "PUT", "/v1/kv/k", "v").status()).isEqualTo(200);
      assertThat(former.heads).hasSize(1);
    }
  }

  @Test
  void requestWaitsForALeaderWithinItsTimeout() throws IOException {
    follower.node.leaderSearch.found = Optional.empty();
    follower.node.leaderSearch.promising = true;
    try (ScriptedLeader leader = new ScriptedLeader(head -> DONE);
        Socket socket = Loopback.connect(port)) {
      String target = "/v1/kv/k?w=1&timeout=20s&%74imeout2=x";
      Loopback.send(socket, Wire.request("PUT", target, "v", "Connection: close"));
      await().until(() -> !follower.node.leaderSearch.awaited.isEmpty());
      setLeaderUrl(leader.url());
      follower.node.leaderSearch.next.complete(follower.node.leaderSearch.found);
      assertThat(Loopback.untilClosed(socket).get(0).text()).isEqualTo("done");
      assertThat(leader.heads.get(0))
          .matches("(?s)PUT /v1/kv/k\\?w=1&%74imeout2=x&timeout=1\\d{4}ms HTTP.*");
    }
  }

  @Test
  void invalidTimeoutReachesTheLeaderAfterAWait() throws IOException {
    follower.node.leaderSearch.found = Optional.empty();
    follower.node.leaderSearch.promising = true;
    try (Socket socket = Loopback.connect(port)) {
      Loopback.send(socket, Wire.request("PUT", "/v1/kv/k?timeout=soon", "v", "Connection: close"));
      await().until(() -> !follower.node.leaderSearch.awaited.isEmpty());
      setLeaderUrl("http://127.0.0.1:" + leaderPort);
      follower.node.leaderSearch.next.complete(follower.node.leaderSearch.found);
      Loopback.untilClosed(socket).get(0).assertNotApplied(400);
    }
  }

  static Set<Route> routesOfTheLeader() {
    return EnumSet.complementOf(EnumSet.copyOf(LocalRoutes.ALL));
  }

  @ParameterizedTest
  @MethodSource("routesOfTheLeader")
  void followerWithoutALeaderFailsInsteadOfUsingItsOwnData(Route route) throws IOException {
    follower.node.leaderSearch.found = Optional.empty();
    String target = route.path() + (route.isPrefix() ? "k" : "");
    assertThat(call(port, route.methods().get(0).name(), target, "").status()).isEqualTo(503);
  }

  @Test
  void snapshotIsTheLeadersUnlessTheRequestNamesTheFollowers() throws IOException {
    try (ScriptedLeader leader = new ScriptedLeader(head -> DONE)) {
      setLeaderUrl(leader.url());
      assertThat(call(port, "GET", "/v1/snapshot", "").text()).isEqualTo("done");
      assertThat(call(port, "HEAD", "/v1/snapshot?leader=false", "").status()).isEqualTo(200);
      assertThat(leader.heads).hasSize(1);
    }
  }

  @Test
  void requestIsRefusedWhereNoLeaderIsExpected() throws IOException {
    follower.node.leaderSearch.found = Optional.empty();
    call(port, "PUT", "/v1/kv/k", "v").assertNotApplied(503);
  }

  @Test
  void leaderThatCannotBeReachedIsTriedUntilTheTimeout() throws IOException {
    ScriptedLeader gone = new ScriptedLeader(head -> DONE);
    gone.close();
    setLeaderUrl(gone.url());
    ReceivedResponse refused = call(port, "PUT", "/v1/kv/k?timeout=200ms", "v");
    refused.assertNotApplied(503);
    assertThat(refused.text()).contains(gone.url(), "cannot be reached");
  }

  @Test
  void truncatedBodyIsNotRelayedAsComplete() throws IOException {
    try (ScriptedLeader leader =
            new ScriptedLeader(
                head -> OK + "content-length: 300000\r\n\r\n" + "v".repeat(200_000) + CLOSE);
        Socket socket = Loopback.connect(port)) {
      setLeaderUrl(leader.url());
      Loopback.send(socket, Wire.request("GET", "/v1/snapshot?leader=true", ""));
      assertThatThrownBy(() -> Loopback.untilClosed(socket))
          .hasMessageContaining("a body is truncated");
    }
  }

  @Test
  void readIsRetriedIfItsLargeResponseBreaksOff() throws IOException {
    String truncated = OK + "content-length: 300000\r\n\r\n" + "v".repeat(200_000) + CLOSE;
    AtomicInteger attempts = new AtomicInteger();
    try (ScriptedLeader leader =
        new ScriptedLeader(head -> attempts.incrementAndGet() == 1 ? truncated : DONE)) {
      setLeaderUrl(leader.url());
      assertThat(call(port, "GET", "/v1/kv/k" + CONFIRMED, "").text()).isEqualTo("done");
    }
  }

  /** The head grows as much as it can: by percent-encoding, and by a space in each field. */
  @ParameterizedTest
  @CsvSource({"0, 0, 200", "1, 0, 414", "0, 1, 431"})
  void followerAndLeaderHaveTheSameLimitsOfAHead(int lineExcess, int fieldsExcess, int status)
      throws IOException {
    assertThat(call(port, "PUT", "/v1/kv/k", "v").status()).isEqualTo(200);
    String line = "GET /v1/kv/k" + CONFIRMED + "&x=% HTTP/1.0";
    String head =
        line.replace("%", "é".repeat((8 << 10) - line.length() + 1 + lineExcess))
            + "\r\n"
            + "a:\r\n".repeat((8 << 10) - 1)
            + "b:"
            + "c".repeat(fieldsExcess)
            + "\r\n\r\n";
    for (int node : List.of(leaderPort, port)) {
      try (Socket socket = Loopback.connect(node)) {
        Loopback.send(socket, head);
        assertThat(Loopback.untilClosed(socket).get(0).status()).isEqualTo(status);
      }
    }
  }

  @Test
  void hopByHopHeadersAreNotForwarded() throws IOException {
    try (ScriptedLeader leader = new ScriptedLeader(head -> DONE)) {
      setLeaderUrl(leader.url());
      call(port, "PUT", "/v1/kv/k", "v", "X-Mine: 1", "TE: trailers");
      assertThat(leader.heads.get(0))
          .containsIgnoringCase("X-Mine: 1\r\n")
          .containsIgnoringCase("via: 1.1 quorate\r\n")
          .containsIgnoringCase("host: " + leader.url().substring("http://".length()) + "\r\n")
          .doesNotContainIgnoringCase("te: ", "connection");
    }
  }

  @Test
  void bodiesBeyondTheMemoryBudgetAreRefusedAtOnce() throws IOException {
    int narrow = loopback.serve(forwarding(TestOptions.withBodies(100_000, 100_000)), follower);
    follower.node.leaderSearch.found = Optional.empty();
    follower.node.leaderSearch.promising = true;
    try (Socket waiting = Loopback.connect(narrow)) {
      Loopback.send(waiting, Wire.request("PUT", "/v1/kv/k", "v".repeat(80_000)));
      await().until(() -> !follower.node.leaderSearch.awaited.isEmpty());
      call(narrow, "PUT", "/v1/kv/k", "v".repeat(30_000)).assertNotApplied(503);
    }
    setLeaderUrl("http://127.0.0.1:" + leaderPort);
    follower.node.leaderSearch.next.complete(follower.node.leaderSearch.found);
    await().until(() -> call(narrow, "PUT", "/v1/kv/k", "v".repeat(30_000)).status() == 200);
  }

  @Test
  void conditionInTheQueryReachesTheLeader() throws IOException {
    assertThat(call(port, "PUT", "/v1/kv/k?cas=0", "v").status()).isEqualTo(200);
    call(port, "PUT", "/v1/kv/k?cas=0", "v").assertNotApplied(412);
    assertThat(call(port, "PUT", "/v1/kv/k?if_match=%221.1%22", "v").status()).isEqualTo(200);
  }
}
