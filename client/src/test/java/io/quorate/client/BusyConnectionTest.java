package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.ManualNode.Pending;
import io.quorate.client.http.Credentials;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.NotSentException;
import io.quorate.client.http.Request;
import io.quorate.client.http.Threads;
import io.quorate.client.http.Transport;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * How a blocking connection in constant use ends. Such a connection keeps its timer task, and skips
 * the probe unless the thread is delayed. Each claim holds with and without the probe.
 */
@Timeout(60)
final class BusyConnectionTest {
  /** More than a connection needs before it skips the probe. */
  private static final int REQUESTS = 64;

  private static final Duration NEVER = Duration.ofDays(1);

  private final List<Pending> received = new CopyOnWriteArrayList<>();
  private final List<Thread> timerThreads = new CopyOnWriteArrayList<>();
  private final ManualNode node;
  private final NodeUrl url;
  private final Transport transport;
  private final Thread responder;

  BusyConnectionTest() throws IOException {
    node = new ManualNode();
    url = Objects.requireNonNull(NodeUrl.parse(node.url()));
    transport = new Transport(Credentials.NONE, null, this::newTimerThread);
    responder = Threads.daemon("test", this::serve);
  }

  @BeforeEach
  void start() {
    responder.start();
  }

  @AfterEach
  void close() throws IOException {
    transport.abort();
    responder.interrupt();
    node.close();
  }

  private Thread newTimerThread(Runnable task) {
    Thread thread = Threads.daemon("timer", task);
    timerThreads.add(thread);
    return thread;
  }

  private void serve() {
    try {
      while (true) {
        respond(node.next());
      }
    } catch (InterruptedException stopped) {
      // The test is over.
    }
  }

  private void respond(Pending request) {
    received.add(request);
    try {
      if (request.line().startsWith("GET /hang-up ")) {
        request.connection().close();
      } else if (request.line().startsWith("GET /last ")) {
        request.respond(200, "connection: close\r\n", "{}");
      } else if (!request.line().startsWith("GET /silent ")) {
        request.confirm();
      }
    } catch (IOException closed) {
      // The request has crossed a close.
    }
  }

  private void get(String target) throws IOException {
    assertThat(transport.send(url, Request.get(target), NEVER).status()).isEqualTo(200);
  }

  private void keepBusy() throws IOException {
    for (int i = 0; i < REQUESTS; i++) {
      get("/");
    }
  }

  @RepeatedTest(5)
  void writeAfterAnUnannouncedCloseIsConfirmedUnderOneKey() throws IOException {
    try (QuorateClient client = QuorateClient.connect(node.url())) {
      for (int i = 0; i < REQUESTS; i++) {
        client.put("k", "before");
      }
      Socket closed = received.get(received.size() - 1).connection();
      // The node still reads, so it records a copy that is sent without a probe.
      closed.shutdownOutput();
      client.put("k", "after");

      List<Pending> copies = received.stream().filter(put -> put.body().equals("after")).toList();
      assertThat(copies).anyMatch(put -> !put.connection().equals(closed));
      List<String> keys =
          copies.stream().map(put -> put.headers().getOrDefault("Idempotency-Key", "")).toList();
      assertThat(keys).containsOnly(keys.get(0)).doesNotContain("");
    }
  }

  @Test
  void announcedCloseEndsTheReuseAlthoughTheSocketIsOpen() throws IOException {
    keepBusy();
    get("/last");
    get("/");
    assertThat(node.connections()).hasSize(2);
  }

  @Test
  void requestThatCrossesACloseIsInDoubtAndNotResent() throws IOException {
    keepBusy();
    assertThatThrownBy(() -> get("/hang-up"))
        .isInstanceOf(IOException.class)
        .isNotInstanceOf(NotSentException.class)
        .isNotInstanceOf(SocketTimeoutException.class);
    get("/");
    assertThat(received).hasSize(REQUESTS + 2);
    assertThat(node.connections()).hasSize(2);
  }

  @Test
  void closeByTheNodeLeavesNoTimerTask() throws Exception {
    keepBusy();
    assertThatThrownBy(() -> get("/hang-up")).isInstanceOf(IOException.class);
    transport.close();
    assertThat(timerThreads).isNotEmpty();
    for (Thread thread : timerThreads) {
      thread.join(); // a remaining task would keep the thread for a day
    }
  }

  @Test
  void requestExpiresBeforeTheTimerTaskOfEarlierOnes() throws IOException {
    keepBusy();
    assertThatThrownBy(() -> transport.send(url, Request.get("/silent"), Duration.ofMillis(1)))
        .isInstanceOf(SocketTimeoutException.class);
    get("/");
    assertThat(node.connections()).hasSize(2);
  }
}
