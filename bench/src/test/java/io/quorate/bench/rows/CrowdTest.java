package io.quorate.bench.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.bench.tools.Ports;
import io.quorate.command.CommandException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The crowd stays connected throughout a measurement, or reports that it could not. */
final class CrowdTest {

  private static final int BACKLOG = 4096;
  private static final int TIMEOUT_MILLIS = 10_000;

  @Test
  void crowdConnectsAndReplacesClosedConnections() throws Exception {
    List<Socket> accepted = new ArrayList<>();
    try (ServerSocket node = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
        Crowd crowd = Crowd.open(node.getLocalPort())) {
      node.setSoTimeout(TIMEOUT_MILLIS);
      for (int i = 0; i < Crowd.IDLE + Crowd.SLOW; i++) {
        accepted.add(node.accept());
      }
      Socket slow = accepted.get(Crowd.IDLE);
      assertThat(new String(slow.getInputStream().readNBytes(4), StandardCharsets.US_ASCII))
          .isEqualTo("GET ");
      slow.close();
      accepted.add(node.accept());
      crowd.check();
    } finally {
      for (Socket socket : accepted) {
        socket.close();
      }
    }
  }

  @Test
  void crowdReportsAnUnreachableNode() throws Exception {
    int port = Ports.free(1).get(0);
    assertThatThrownBy(() -> Crowd.open(port))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("a crowd cannot connect");
  }
}
