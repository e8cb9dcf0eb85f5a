package io.quorate.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.command.CommandException;
import io.quorate.command.LoopbackPort;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.load.Quota;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClosedLoadTest {
  private static final byte[] REQUEST = new ValkeyWire(1, 1).write("key", "x".repeat(100_000));
  private static final String OK = "+OK\r\n:1\r\n";

  @AutoClose private final TestBench bench = new TestBench(Path.of(""));

  @Test
  void everyResponseHasALatency() throws Exception {
    try (ServerSocket server = stubServer(OK, 5)) {
      ClosedLoad.Result result = send(server.getLocalPort(), Quota.ofWrites(5));

      assertThat(result.latencies().getTotalCount()).isEqualTo(5);
      assertThat(result.perSecond()).isPositive();
    }
  }

  @Test
  void finishWaitsForTheRequestInFlight() throws Exception {
    try (ServerSocket server = stubServer(OK, Integer.MAX_VALUE);
        ClosedLoad load =
            new ClosedLoad(
                bench.bench(),
                client(server.getLocalPort()),
                number -> REQUEST,
                ClosedLoad.ENDLESS)) {
      assertThat(load.finish().latencies().getTotalCount()).isPositive();
    }
  }

  @Test
  void wrongResponseIsNoMeasurement() throws Exception {
    try (ServerSocket server = stubServer("-ERR no\r\n", Integer.MAX_VALUE)) {
      assertThatThrownBy(() -> send(server.getLocalPort(), ClosedLoad.ENDLESS))
          .isInstanceOf(CommandException.class)
          .hasMessage("the server: responded with -ERR no");
    }
  }

  @Test
  void closedConnectionIsNoMeasurement() throws Exception {
    try (ServerSocket server = stubServer(OK, 3)) {
      assertThatThrownBy(() -> send(server.getLocalPort(), Quota.ofWrites(5)))
          .isInstanceOf(CommandException.class)
          .hasMessage("the server: the connection is closed");
    }
  }

  @Test
  void missingServerIsAnError() {
    int port = LoopbackPort.next();
    assertThatThrownBy(() -> send(port, ClosedLoad.ENDLESS)).hasMessageStartingWith("the server: ");
  }

  @Test
  void userStopsTheLoad() throws Exception {
    try (ServerSocket server = stubServer(OK, Integer.MAX_VALUE)) {
      bench.stop().request();
      assertThatThrownBy(() -> send(server.getLocalPort(), ClosedLoad.ENDLESS))
          .hasMessage(StopSignal.STOPPED);
    }
  }

  @Test
  @Tag("slow")
  void bareReplicationConfirmsWrites(@TempDir Path directory) throws Exception {
    try (TestBench withLogs = new TestBench(directory);
        BareReplicas bare = BareReplicas.start(withLogs.bench(), 2)) {
      SmallPuts puts = bare.store().puts(withLogs.bench(), 1);
      Duration length = Duration.ofMillis(200);

      assertThat(puts.perSecond(length)).isPositive();
      assertThat(puts.latencies(2, Duration.ofMillis(1), length).getTotalCount()).isPositive();
    }
  }

  private ClosedLoad.Clients client(int port) {
    return new ClosedLoad.Clients(
        "the server", 1, () -> new ValkeyWire(port, 1).connect(bench.client()));
  }

  private ClosedLoad.Result send(int port, Quota quota) throws CommandException {
    return ClosedLoad.run(bench.bench(), client(port), number -> REQUEST, quota);
  }

  /** Responds to this many requests, then closes the connection. */
  private static ServerSocket stubServer(String response, int requests) throws IOException {
    ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    Thread thread =
        new Thread(
            () -> {
              try (Socket client = server.accept()) {
                InputStream in = client.getInputStream();
                for (int nth = 0; nth < requests; nth++) {
                  if (in.readNBytes(REQUEST.length).length < REQUEST.length) {
                    return;
                  }
                  client.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
                }
              } catch (IOException over) {
                // The client has what it wanted.
              }
            });
    thread.setDaemon(true);
    thread.start();
    return server;
  }
}
