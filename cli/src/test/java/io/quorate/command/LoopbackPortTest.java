package io.quorate.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LoopbackPortTest {

  @Test
  void portsAreNeverHandedOutTwice() {
    Set<Integer> ports = new HashSet<>();
    for (int round = 0; round < 220; round++) {
      assertThat(ports.add(LoopbackPort.next())).isTrue();
    }
  }

  @Test
  void reservedPortIsFreeUntilItsServerListens() throws IOException {
    try (LoopbackPort port = LoopbackPort.reserve()) {
      assertThat(LoopbackPort.isFree(port.number())).isTrue();
      try (var server = new ServerSocket(port.number(), 1, InetAddress.getLoopbackAddress())) {
        assertThat(LoopbackPort.isFree(server.getLocalPort())).isFalse();
      }
    }
  }
}
