package io.quorate.it.support.util;

import io.quorate.command.LoopbackPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Consecutive loopback ports, for a cluster that numbers its nodes' ports. */
public final class PortBlock {
  private static final int ATTEMPTS = 1_000;

  /** The collector would close the lock of an unreachable reservation. */
  private static final Queue<LoopbackPort> KEPT = new ConcurrentLinkedQueue<>();

  private PortBlock() {}

  /** Reserves ports until the JVM exits, and returns the first, a multiple of {@code size}. */
  public static int next(int size) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      List<LoopbackPort> block = new ArrayList<>();
      try {
        int first = anyPort() / size * size;
        while (block.size() < size) {
          block.add(new LoopbackPort(first + block.size()));
        }
        KEPT.addAll(block);
        return first;
      } catch (BindException taken) {
        block.forEach(LoopbackPort::close);
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
    throw new IllegalStateException("found no " + size + " free ports in a row");
  }

  private static int anyPort() throws IOException {
    try (LoopbackPort port = LoopbackPort.reserve()) {
      return port.number();
    }
  }
}
