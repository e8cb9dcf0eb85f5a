package io.quorate.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes that wait for their condition, over HTTP, at a leader and through a follower. */
@Tag("slow")
final class WaitingWritesTest {

  private static final String LOCK = "/v1/kv/lock";
  private static final String WAIT = LOCK + "?if_none_match=*&wait=1h";
  private static final String CLOSE = "Connection: close\r\n";

  private final LocalNodes nodes = new LocalNodes().set("EVENT_LOOPS", "2");
  private final List<Socket> sockets = new ArrayList<>();
  private String leader = "";
  private String follower = "";

  @AfterEach
  void stop() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    nodes.close();
  }

  private void startAndLock() throws Exception {
    follower = nodes.start("ROLE", "follower").url();
    leader = nodes.start("ROLE", "leader", "FOLLOWER_URLS", follower).url();
    until(() -> nodes.send("PUT", follower + WAIT, "holder").statusCode() == 200);
  }

  private static void until(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(5)).until(condition);
  }

  private double queued() throws Exception {
    return Scrape.of(nodes.get(leader + "/metrics").body()).value("quorate_queued_writes");
  }

  /** Sends a request on a new connection, and returns once the leader has queued it. */
  private Socket enqueue(String node, String line, String fields, String body) throws Exception {
    double before = queued();
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), URI.create(node).getPort());
    sockets.add(socket);
    socket.setSoTimeout(30_000);
    send(socket, line, fields, body);
    until(() -> queued() > before);
    return socket;
  }

  private Socket enqueue(String node, String value) throws Exception {
    return enqueue(node, "PUT " + WAIT, CLOSE, value);
  }

  private static void send(Socket socket, String line, String fields, String body)
      throws IOException {
    String head = line + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + body.length();
    socket.getOutputStream().write((head + "\r\n" + fields + "\r\n" + body).getBytes(US_ASCII));
  }

  private static String response(Socket socket) throws IOException {
    return new String(socket.getInputStream().readAllBytes(), US_ASCII);
  }

  private void assertHandsOverTo(Socket waiter, String value) throws Exception {
    nodes.send("DELETE", leader + LOCK, "");
    assertThat(response(waiter)).startsWith("HTTP/1.1 200").doesNotContain("ignored-parameters");
    assertThat(nodes.get(leader + LOCK).body()).isEqualTo(value);
  }

  @Test
  void waitersAreServedInOrderAndATicketKeepsItsPlace() throws Exception {
    startAndLock();
    HttpResponse<String> poll = nodes.send("PUT", follower + WAIT + "&poll=1ms", "first");
    assertThat(poll.statusCode()).isEqualTo(412);
    assertThat(poll.body()).contains("\"queued\":true");
    until(() -> queued() == 0);
    Socket second = enqueue(follower, "second");
    String batch = "[{'op':'put','key':'lock','value':'third','if_none_match':'*'}]";
    Socket third = enqueue(leader, "POST /v1/batch?wait=1h", CLOSE, batch.replace('\'', '"'));
    String ticket = poll.body().replaceAll("(?s).*\"ticket\":\"([0-9]+)\".*", "$1");
    Socket first = enqueue(leader, "PUT " + WAIT + "&ticket=" + ticket, CLOSE, "first");

    assertHandsOverTo(first, "first");
    assertHandsOverTo(second, "second");
    assertHandsOverTo(third, "third");
  }

  @Test
  void invalidExpiredAndExcessWaitsAreRefused() throws Exception {
    nodes.set("MAX_WAITING_WRITES", "2");
    startAndLock();
    for (String invalid :
        List.of(
            LOCK + "?wait=1s", WAIT + "x", WAIT + "&poll=0s", WAIT + "&ticket=-1", WAIT + "&w=9")) {
      assertThat(nodes.send("PUT", follower + invalid, "", "Idempotency-Key", "k").statusCode())
          .as(invalid)
          .isEqualTo(400);
    }
    HttpResponse<String> late = nodes.send("PUT", leader + WAIT.replace("1h", "1ms"), "");
    assertThat(late.statusCode()).isEqualTo(412);
    assertThat(late.headers().firstValue("ETag")).contains("\"1.1\"");

    Socket first = enqueue(leader, "first");
    enqueue(leader, "second");
    assertThat(nodes.send("PUT", leader + WAIT, "").statusCode()).isEqualTo(429);
    assertThat(nodes.send("PUT", leader + WAIT.replace("lock", "free"), "").statusCode())
        .isEqualTo(200);
    assertHandsOverTo(first, "first");
  }

  @Test
  void retryDoesNotWaitForItsOwnLock() throws Exception {
    startAndLock();
    String fields = CLOSE + "Idempotency-Key: once\r\n";
    Socket original = enqueue(leader, "PUT " + WAIT, fields, "mine");
    Socket retry = enqueue(follower, "PUT " + WAIT, fields, "mine");
    assertHandsOverTo(original, "mine");
    assertThat(response(retry)).contains("idempotency-replayed: true");
  }

  @Test
  void disconnectedWaiterLeavesTheQueue() throws Exception {
    startAndLock();
    for (String node : List.of(leader, follower)) {
      enqueue(node, "PUT " + WAIT, "", "gone").close();
      until(() -> queued() == 0);
      enqueue(node, "PUT " + WAIT, "Idempotency-Key: once\r\n", "gone").close();
      until(() -> queued() == 0);
      enqueue(node, "gone").shutdownOutput();
      until(() -> queued() == 0);
    }
    assertHandsOverTo(enqueue(leader, "next"), "next");
  }

  @Test
  void grantThatWasNeverSentIsRevoked() throws Exception {
    startAndLock();
    Socket socket = enqueue(leader, "PUT " + WAIT, "", "blocks the next response");
    send(socket, "PUT " + WAIT.replace("lock", "free"), "", "gone");
    until(() -> nodes.get(leader + "/v1/kv/free").statusCode() == 200);
    socket.close();
    until(() -> nodes.get(leader + "/v1/kv/free").statusCode() == 404);
  }

  @Test
  void releaseMayBePipelinedBehindAWaiter() throws Exception {
    startAndLock();
    for (String node : List.of(leader, follower)) {
      Socket socket = enqueue(node, "PUT " + WAIT, "", node);
      send(socket, "DELETE " + LOCK, CLOSE, "");
      assertThat(response(socket).split("HTTP/1.1 200", -1)).hasSize(3);
      assertThat(nodes.get(leader + LOCK).body()).isEqualTo(node);
    }
  }

  @Test
  void stoppingNodeEndsItsWaits() throws Exception {
    startAndLock();
    Socket forwarded = enqueue(follower, "forwarded");
    Socket direct = enqueue(leader, "direct");
    nodes.stop(0);
    assertThat(response(forwarded)).startsWith("HTTP/1.1 503").contains("is stopping");
    until(() -> queued() == 1);
    nodes.stop(0);
    assertThat(response(direct)).startsWith("HTTP/1.1 503").contains("not_applied", "ticket");
  }

  @Test
  void followerThatIsFullOfWaitersStillGrantsAFreeLock() throws Exception {
    follower = nodes.start("ROLE", "follower", "MAX_REQUESTS", "4").url();
    leader = nodes.start("ROLE", "leader", "FOLLOWER_URLS", follower).url();
    until(() -> nodes.send("PUT", follower + WAIT, "holder").statusCode() == 200);
    Socket first = enqueue(follower, "first");
    enqueue(follower, "second");

    HttpResponse<String> refused = nodes.send("PUT", follower + WAIT, "third");
    assertThat(refused.statusCode()).isEqualTo(429);
    assertThat(refused.body()).contains("too_many_waiting", "not_applied");
    assertThat(queued()).isEqualTo(2);
    String free = follower + WAIT.replace(LOCK, "/v1/kv/free");
    assertThat(nodes.send("PUT", free, "other").statusCode()).isEqualTo(200);
    assertHandsOverTo(first, "first");
  }

  @Test
  void forwardedReadWaitsForItsRevision() throws Exception {
    startAndLock();
    String etag = nodes.get(leader + LOCK).headers().firstValue("etag").orElseThrow();
    String[] revision = etag.replace("\"", "").split("\\.", -1);
    String next = revision[0] + "." + (Long.parseLong(revision[1]) + 1);
    String read = LOCK + "?consistency=confirmed&min_version=" + next;
    Socket reader = new Socket(InetAddress.getLoopbackAddress(), URI.create(follower).getPort());
    sockets.add(reader);
    reader.setSoTimeout(30_000);
    send(reader, "GET " + read + "&timeout=1h", CLOSE, "");
    assertThat(nodes.get(follower + read + "&timeout=300ms").statusCode()).isEqualTo(504);

    nodes.send("PUT", leader + LOCK, "next");
    assertThat(response(reader)).startsWith("HTTP/1.1 200").endsWith("next");
  }

  @Test
  void forwardedWaitOutlastsItsTimeout() throws Exception {
    startAndLock();
    String target = WAIT.replace("1h", "2s") + "&timeout=100ms";
    assertThat(nodes.send("PUT", follower + target, "").statusCode()).isEqualTo(412);
  }

  @Test
  void waitersKeepTheirOrderInASwitchover(@TempDir Path disks) throws Exception {
    try (SmallCluster cluster = new SmallCluster(disks, Map.of("FOLLOWER_WRITES", "redirect"))) {
      leader = cluster.leader();
      until(() -> nodes.send("PUT", leader + WAIT, "holder").statusCode() == 200);
      String forward = CLOSE + "Follower-Writes: forward\r\n";
      Socket redirected = enqueue(leader, "first");
      Socket second = enqueue(cluster.follower(), "PUT " + WAIT, forward, "second");
      Socket third = enqueue(cluster.follower(), "PUT " + WAIT + "&poll=59m", forward, "third");

      HttpResponse<String> switchover =
          nodes.send("POST", leader + "/v1/switchover?to=" + cluster.follower(), "");
      assertThat(switchover.statusCode()).as(switchover.body()).isEqualTo(200);
      leader = cluster.follower();
      until(() -> queued() == 2);
      String target = response(redirected).replaceAll("(?s).*location: \\w+://[^/]+(\\S+).*", "$1");
      assertHandsOverTo(enqueue(leader, "PUT " + target, CLOSE, "first"), "first");
      assertHandsOverTo(second, "second");
      assertHandsOverTo(third, "third");
    }
  }
}
