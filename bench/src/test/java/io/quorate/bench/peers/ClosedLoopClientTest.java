package io.quorate.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.command.CommandException;
import io.quorate.command.LoopbackPort;
import io.quorate.loadgen.engine.client.StopSignal;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClosedLoopClientTest {
  private static final Duration SHORT = Duration.ofMillis(200);
  private static final String OK = "+OK\r\n:1\r\n";

  @TempDir private Path directory = Path.of("");

  @Test
  void everyResponseIsCounted() throws Exception {
    try (ServerSocket server = stubServer(OK, Integer.MAX_VALUE)) {
      ClosedLoopClient.Load load = load(server.getLocalPort());
      assertThat(load.responses()).isPositive();
      assertThat(load.seconds()).isGreaterThanOrEqualTo(0.2);
      assertThat(load.perSecond()).isPositive();
    }
  }

  @Test
  void wrongResponseIsNoMeasurement() throws Exception {
    try (ServerSocket server = stubServer("-ERR no\r\n", Integer.MAX_VALUE)) {
      assertThatThrownBy(() -> load(server.getLocalPort()))
          .isInstanceOf(CommandException.class)
          .hasMessage("the server responded with -ERR no");
    }
  }

  @Test
  void closedConnectionIsNoMeasurement() throws Exception {
    try (ServerSocket server = stubServer(OK, 3)) {
      assertThatThrownBy(() -> load(server.getLocalPort()))
          .isInstanceOf(CommandException.class)
          .hasMessageContaining("a connection");
    }
  }

  @Test
  void missingServerIsAnError() throws Exception {
    int port = LoopbackPort.next();
    assertThatThrownBy(() -> load(port)).hasMessageStartingWith("the server: ");
  }

  @Test
  void userStopsTheLoad() throws Exception {
    try (TestBench bench = new TestBench(directory);
        ServerSocket server = stubServer(OK, Integer.MAX_VALUE)) {
      bench.stop().request();
      assertThatThrownBy(() -> load(bench, server.getLocalPort())).hasMessage(StopSignal.STOPPED);
    }
  }

  @Test
  @Tag("slow")
  void bareReplicationConfirmsWrites() throws Exception {
    try (TestBench bench = new TestBench(directory);
        BareReplicas bare = BareReplicas.start(bench.bench(), 2)) {
      double perSecond = bare.store().puts(bench.bench(), 1, 64, SHORT);
      assertThat(perSecond).isPositive();
    }
  }

  private ClosedLoopClient.Load load(int port) throws CommandException {
    try (TestBench bench = new TestBench(directory)) {
      return load(bench, port);
    }
  }

  private static ClosedLoopClient.Load load(TestBench bench, int port) throws CommandException {
    return ClosedLoopClient.run(
        bench.bench(), "the server", port, new ValkeySets(1, 100_000), 1, SHORT);
  }

  /** Responds to this many requests of 100,000 bytes and their WAIT, then closes the connection. */
  static ServerSocket stubServer(String response, int requests) throws IOException {
    int requestBytes = new ValkeySets(1, 100_000).requests().get(0).remaining();
    ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    Thread thread =
        new Thread(
            () -> {
              try (Socket client = server.accept()) {
                InputStream in = client.getInputStream();
                for (int nth = 0; nth < requests; nth++) {
                  if (in.readNBytes(requestBytes).length < requestBytes) {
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
