package io.quorate.bench.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class DelayRelayTest {
  private static final InetAddress HOST = InetAddress.getLoopbackAddress();
  private static final Duration ROUND_TRIP = Duration.ofMillis(100);

  @Test
  void dataArrivesInOrderBeforeTheCloseAndNeverEarly() throws Exception {
    byte[] response = new byte[1 << 20];
    new SplittableRandom(1).nextBytes(response);
    try (DelayRelay relay = new DelayRelay()) {
      relay.setRoundTrip(ROUND_TRIP);
      Network.Endpoint endpoint = relay.endpoints(1).get(0);
      long startNanos = System.nanoTime();
      try (ServerSocket server = new ServerSocket(endpoint.bound().port(), 1, HOST);
          Socket client = new Socket(HOST, endpoint.advertised().port())) {
        client.getOutputStream().write(7);
        try (Socket accepted = server.accept()) {
          assertThat(accepted.getInputStream().read()).isEqualTo(7);
          accepted.getOutputStream().write(response);
        }
        assertThat(client.getInputStream().readAllBytes()).isEqualTo(response);
        assertThat(System.nanoTime() - startNanos)
            .as("a handshake and a request")
            .isGreaterThanOrEqualTo(2 * ROUND_TRIP.toNanos());
      }
    }
  }

  @Test
  void connectionToAStoppedServerIsClosed() throws Exception {
    try (DelayRelay relay = new DelayRelay();
        Socket client = new Socket(HOST, relay.endpoints(1).get(0).advertised().port())) {
      assertThat(client.getInputStream().read()).isEqualTo(-1);
    }
  }
}
