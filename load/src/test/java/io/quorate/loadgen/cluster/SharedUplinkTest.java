package io.quorate.loadgen.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.http.NodeUrl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class SharedUplinkTest {
  private static final int BYTES = 200_000;

  private final SharedUplink uplink = new SharedUplink();
  private final ServerSocket sender = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private final ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private final byte[] data = new byte[BYTES];

  SharedUplinkTest() throws IOException {
    new SplittableRandom(1).nextBytes(data);
  }

  @AfterEach
  void close() throws IOException {
    uplink.close();
    sender.close();
    other.close();
  }

  /**
   * A slow machine can only lengthen the time. With a limit for each connection, it would halve.
   */
  @Test
  void responsesOfTheSenderAndRequestsToOthersShareTheLimit() throws IOException {
    uplink.limit(Set.of(urlOf(sender)), 5 * BYTES);
    try (Socket reader = connect(sender);
        Socket response = sender.accept();
        Socket request = connect(other);
        Socket follower = other.accept()) {
      long startNanos = System.nanoTime();
      sendAndClose(response);
      sendAndClose(request);

      assertThat(reader.getInputStream().readAllBytes()).isEqualTo(data);
      assertThat(follower.getInputStream().readAllBytes()).isEqualTo(data);
      assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
          .isGreaterThan(Duration.ofMillis(350));
    }
  }

  @Test
  void whatTheSenderReceivesHasNoLimit() throws IOException {
    uplink.limit(Set.of(urlOf(sender)), 1);
    try (Socket writer = connect(sender);
        Socket request = sender.accept()) {
      sendAndClose(writer);

      assertThat(request.getInputStream().readAllBytes()).isEqualTo(data);
    }
  }

  private Socket connect(ServerSocket server) throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), uplink.relayTo(urlOf(server)).port());
  }

  private void sendAndClose(Socket socket) {
    var unused =
        CompletableFuture.runAsync(
            () -> {
              try (socket) {
                socket.getOutputStream().write(data);
              } catch (IOException failed) {
                throw new UncheckedIOException(failed);
              }
            });
  }

  private static NodeUrl urlOf(ServerSocket server) {
    return new NodeUrl(LocalCluster.HOST, server.getLocalPort());
  }
}
