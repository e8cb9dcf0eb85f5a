package io.quorate.loadgen.play;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

/** {@code --port} moves the whole playground. */
final class PlayTest {

  @Test
  void nodesTakeTheFreePortsAfterThePage() throws IOException, CommandException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int port = taken.getLocalPort();
      assertThat(Play.firstNodePort(port - 1, 3)).isBetween(port + 1, port + 1_000);
    }
  }

  @Test
  void nodesTakeTheUsualPortsIfNoneFollowThePage() throws CommandException {
    assertThat(Play.firstNodePort(65_535, 3)).isBetween(8_080, 9_000);
  }
}
