package io.quorate.testkit;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A loopback port that stays available while its node is down. It is below the ephemeral ranges, so
 * no outgoing connection takes it. The UDP port with the same number is held as a lock against
 * other test clusters, in any JVM.
 */
final class ReservedPort implements AutoCloseable {
  static final String HOST = "127.0.0.1";

  private static final int LOWEST = 20_000;
  private static final int HIGHEST = 32_000;
  private static final int ATTEMPTS = 1_000;

  private final DatagramSocket lock;

  private ReservedPort(InetSocketAddress address) throws IOException {
    lock = new DatagramSocket(address);
    try (ServerSocket probe = new ServerSocket()) {
      probe.bind(address);
    } catch (IOException taken) {
      lock.close();
      throw taken;
    }
  }

  @SuppressWarnings("AddressSelection") // the loopback address could be ::1, unlike the URLs
  static ReservedPort find() throws IOException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try {
        return new ReservedPort(
            new InetSocketAddress(HOST, ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST)));
      } catch (BindException taken) {
        // The next attempt picks another port.
      }
    }
    throw new BindException("no port of " + HOST + " is free from " + LOWEST + " to " + HIGHEST);
  }

  int number() {
    return lock.getLocalPort();
  }

  @Override
  public void close() {
    lock.close();
  }
}
