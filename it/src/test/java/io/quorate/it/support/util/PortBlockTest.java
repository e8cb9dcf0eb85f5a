package io.quorate.it.support.util;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.LoopbackPort;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PortBlockTest {

  @Test
  void portsAreNeverHandedOutTwice() {
    Set<Integer> ports = new HashSet<>();
    for (int round = 0; round < 20; round++) {
      assertThat(ports.add(LoopbackPort.next())).isTrue();
      int first = PortBlock.next(10);
      assertThat(first % 10).isZero();
      for (int port = first; port < first + 10; port++) {
        assertThat(ports.add(port)).as("%s", port).isTrue();
      }
    }
  }
}
