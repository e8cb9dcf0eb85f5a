package io.quorate.http.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.access.Credentials;
import io.quorate.http.HttpServer;
import io.quorate.http.Loopback;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.TestLeaderSearch;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The order and the progress of requests that a client pipelines through a follower. */
final class ForwardQueueTest {
  private static final String DONE =
      "HTTP/1.1 200 OK\r\ncontent-type: a/b\r\nkeep-alive: timeout=50\r\ncontent-length: 0\r\n\r\n";
  private static final String MOVED = DONE.replace("200 OK", "307 Moved");
  private static final String LAST = Wire.request("GET", "/livez", "", "Connection: close");

  @AutoClose private final Loopback loopback = new Loopback();
  private final TestFollower follower = new TestFollower();
  private final HttpServer server =
      Loopback.forwardingServer(HttpOptions.DEFAULT, Credentials.UNSECURED, true);
  private final int port = loopback.serve(server, follower);

  private static String put(int number) {
    return put("k" + number, number);
  }

  private static String put(String key, int number) {
    return Wire.request("PUT", "/v1/kv/" + key, "v" + number, "Idempotency-Key: i" + number);
  }

  /** A leader that sends the nth of these texts after its nth request. */
  private ScriptedLeader leader(List<String> script) throws IOException {
    AtomicInteger next = new AtomicInteger();
    ScriptedLeader leader = new ScriptedLeader(head -> script.get(next.getAndIncrement()));
    follower.node.leaderSearch.setLeader(leader.url());
    return leader;
  }

  private static List<Integer> arrivals(ScriptedLeader leader) {
    return leader.heads.stream()
        .map(head -> Integer.valueOf(head.replaceAll("(?si).*Idempotency-Key: i(\\d+).*", "$1")))
        .toList();
  }

  private List<ReceivedResponse> pipeline(int writes) throws IOException {
    try (Socket socket = Loopback.connect(port)) {
      Loopback.send(
          socket,
          IntStream.range(0, writes).mapToObj(ForwardQueueTest::put).collect(Collectors.joining())
              + LAST);
      return Loopback.untilClosed(socket).subList(0, writes);
    }
  }

  @Test
  void writesArePipelinedInOrderOnOneConnection() throws IOException {
    List<String> script = new ArrayList<>(Collections.nCopies(99, ""));
    script.add(DONE.repeat(100));
    try (ScriptedLeader leader = leader(script)) {
      assertThat(pipeline(100)).allMatch(response -> response.status() == 200);
      assertThat(arrivals(leader)).hasSize(100).isSorted();
    }
  }

  @Test
  void writesAreResentInOrder() throws IOException {
    try (ScriptedLeader leader =
        leader(List.of("", "", DONE + MOVED + ScriptedLeader.CLOSE, DONE, DONE))) {
      assertThat(pipeline(3)).allMatch(response -> response.status() == 200);
      assertThat(arrivals(leader)).containsExactly(0, 1, 2, 1, 2);
    }
  }

  @Test
  void writeIsNotResentAfterALaterOneWasApplied() throws IOException {
    try (ScriptedLeader leader = leader(List.of("", MOVED + DONE, DONE))) {
      pipeline(2).get(0).assertNotApplied(503);
      assertThat(arrivals(leader)).containsExactly(0, 1);
    }
  }

  @Test
  void writeIsNotResentIfALaterOneOfItsKeyMayBeApplied() throws IOException {
    try (ScriptedLeader leader = leader(List.of("", ScriptedLeader.CLOSE, DONE, DONE));
        Socket socket = Loopback.connect(port)) {
      Loopback.send(socket, put("k", 0) + put("%6b", 1));

      assertThat(Loopback.untilClosed(socket))
          .hasSize(2)
          .allMatch(response -> response.text().contains("\"outcome\":\"unknown\""));
      assertThat(arrivals(leader)).containsExactly(0, 1);
    }
  }

  @Test
  void writeWaitsUntilAResentOneOfItsKeyIsSettled() throws IOException {
    var laterWriteRead = new CompletableFuture<String>();
    var attempts = new AtomicInteger();
    Function<String, String> script =
        head -> {
          if (head.startsWith("GET")) {
            laterWriteRead.complete(DONE.replace("200 OK", "412 Unmet"));
            return DONE;
          }
          return attempts.incrementAndGet() == 1 ? ScriptedLeader.CLOSE : laterWriteRead.join();
        };
    try (ScriptedLeader leader = new ScriptedLeader(script);
        Socket socket = Loopback.connect(port)) {
      follower.node.leaderSearch.setLeader(leader.url());
      Loopback.send(socket, put("k", 0));
      await().until(() -> attempts.get() == 2);
      // The request for the settings takes a connection of its own.
      Loopback.send(socket, put("k", 1) + Wire.request("GET", "/v1/config", ""));

      Loopback.untilClosed(socket).get(1).assertNotApplied(503);
      assertThat(attempts).hasValue(2);
    }
  }

  @Test
  void onlyReadsAndRenewalsPassAWriteInDoubt() throws IOException {
    try (ScriptedLeader leader = leader(List.of(ScriptedLeader.CLOSE, DONE, DONE));
        Socket socket = Loopback.connect(port)) {
      // The requests for all followers take another lane, and so wait for the first response.
      Loopback.send(
          socket,
          Wire.request("PUT", "/v1/kv/k", "first")
              + Wire.request("PUT", "/v1/kv/k?w=all", "second")
              + Wire.request("PUT", "/v1/kv/k?wait=1s&if_match=*", "third")
              + Wire.request("PATCH", "/v1/kv/lock?ttl=5s", "")
              + Wire.request("GET", "/v1/kv/k", ""));

      List<ReceivedResponse> responses = Loopback.untilClosed(socket);
      assertThat(responses.get(0).text()).contains("\"outcome\":\"unknown\"");
      responses.get(1).assertNotApplied(503);
      responses.get(2).assertNotApplied(503);
      assertThat(responses.subList(3, 5)).allMatch(response -> response.status() == 200);
      assertThat(leader.heads)
          .map(head -> head.substring(0, head.indexOf(' ')))
          .containsExactly("PUT", "PATCH", "GET");
    }
  }

  @Test
  void writeAtANewLeaderFollowsThoseThatWaitedForIt() throws IOException {
    TestLeaderSearch search = follower.node.leaderSearch;
    search.found = Optional.empty();
    search.promising = true;
    try (Socket socket = Loopback.connect(port)) {
      Loopback.send(socket, put(0));
      await().until(() -> !search.awaited.isEmpty());
      server.serve(new TestLeader(1));
      Loopback.send(socket, put(1) + LAST);
      search.setLeader("http://127.0.0.1:" + port);
      search.next.complete(search.found);

      assertThat(Loopback.untilClosed(socket).subList(0, 2))
          .map(response -> response.header("ETag"))
          .containsExactly("\"1.1\"", "\"1.2\"");
    }
  }

  @Test
  void requestDoesNotWaitBehindThatOfAnotherClient() throws IOException {
    try (ScriptedLeader leader = leader(List.of("", DONE, DONE));
        Socket slow = Loopback.connect(port)) {
      Loopback.send(slow, Wire.request("PUT", "/v1/kv/k?timeout=60s", "v"));
      await().until(() -> leader.heads.size() == 1);
      for (int loop = 0; loop < 2; loop++) {
        assertThat(pipeline(1).get(0).status()).isEqualTo(200);
      }
    }
  }

  @Test
  void requestOutlastsItsTimeoutWhileTheLeaderReportsProgress() throws IOException {
    try (ServerSocket leader = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Socket progressing = Loopback.connect(port);
        Socket stalled = Loopback.connect(port)) {
      follower.node.leaderSearch.setLeader("http://127.0.0.1:" + leader.getLocalPort());
      Loopback.send(progressing, Wire.request("PUT", "/v1/kv/k?timeout=100ms", "v") + LAST);
      try (Socket upstream = leader.accept()) {
        assertThat(ScriptedLeader.head(upstream.getInputStream())).matches(ScriptedLeader::isCheck);
        Loopback.send(upstream, ScriptedLeader.CHECKED);
        assertThat(upstream.getInputStream().read()).isNotNegative();
        Loopback.send(stalled, Wire.request("PUT", "/v1/kv/k?timeout=400ms", "v") + LAST);
        await()
            .until(
                () -> {
                  Loopback.send(upstream, "HTTP/1.1 100 Continue\r\n\r\n");
                  return stalled.getInputStream().available() > 0;
                });
        Loopback.send(upstream, ScriptedLeader.marked(DONE));

        assertThat(Loopback.untilClosed(stalled).get(0).text()).contains("did not respond in time");
        assertThat(Loopback.untilClosed(progressing).get(0).status()).isEqualTo(200);
      }
    }
  }
}
