package io.quorate.it.support.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.NodeAddress;
import io.quorate.it.support.util.Eventually;
import io.quorate.loadgen.history.Operation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nothing that a node says about itself keeps its reads from the history checker. */
final class ReadLoadTest implements NodeAddress {

  private final History history = new History();
  private final HttpServer server;

  private volatile String incarnation = "a";
  private volatile int votedEpoch = 1;
  private volatile int confirmedReadStatus = 404;
  private volatile int dataLosses;

  ReadLoadTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  @Test
  void nodeThatReportsAVoteStillGetsConfirmedReads() {
    votedEpoch = 2;
    try (ReadLoad readers = start()) {
      Eventually.asserted(
          () ->
              assertThat(history.operations())
                  .extracting(Operation::kind)
                  .containsOnly(Operation.Kind.CONFIRMED_READ));
      votedEpoch = 1;
      readers.awaitReads(this, 1);
      readers.stop();
    }
  }

  @Test
  void clusterThatRefusesEveryConfirmedReadFails() {
    confirmedReadStatus = 503;
    try (ReadLoad readers = start()) {
      readers.awaitReads(this, 1);
      assertThatThrownBy(() -> readers.stop(Duration.ofSeconds(1)))
          .hasStackTraceContaining("any confirmed read");
    }
  }

  @Test
  void newIncarnationNeedsALossOfDataThatTheTestCaused() {
    var reader = new RecordingReader(this, Eventually.LIMIT, history);
    assertThat(reader.incarnation()).contains("a, epoch 1");
    dataLosses = 1;
    incarnation = "b";
    assertThat(reader.incarnation()).contains("b, epoch 1");
    incarnation = "c";
    assertThatThrownBy(reader::incarnation).hasMessageContaining("has kept its data");
  }

  private ReadLoad start() {
    return ReadLoad.ofAnyLeader(List.of(this), WriteLoad.Shape.of("key-", 1, 1), history);
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String target = exchange.getRequestURI().toString();
      int readStatus = target.contains("confirmed") ? confirmedReadStatus : 404;
      byte[] body =
          JsonNodeFactory.instance
              .objectNode()
              .put("incarnation", incarnation)
              .put("epoch", 1)
              .put("granted_epoch", votedEpoch)
              .toString()
              .getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(target.equals("/v1/status") ? 200 : readStatus, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public String name() {
    return "stub";
  }

  @Override
  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  @Override
  public NodeClient client() {
    return new NodeClient(url());
  }

  @Override
  public OptionalInt dataLosses() {
    return OptionalInt.of(dataLosses);
  }
}
