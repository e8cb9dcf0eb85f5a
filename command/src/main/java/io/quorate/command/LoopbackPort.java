package io.quorate.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A loopback port that stays available while its server is down. It is below the ephemeral ranges,
 * so no outgoing connection takes it. The UDP port with the same number is held as a lock against
 * other reservations, in any JVM.
 */
public final class LoopbackPort implements AutoCloseable {
  public static final String HOST = "127.0.0.1";

  private static final int LOWEST = 20_000;
  private static final int HIGHEST = 32_000;
  private static final int ATTEMPTS = 1_000;

  /** Reservations that last as long as the JVM. The collector would close an unreachable lock. */
  private static final Queue<LoopbackPort> KEPT = new ConcurrentLinkedQueue<>();

  private final DatagramSocket lock;

  /** Reserves this port until it is closed. */
  public LoopbackPort(int number) throws IOException {
    lock = new DatagramSocket(address(number));
    if (!isFree(number)) {
      lock.close();
      throw new BindException("port " + number + " is in use");
    }
  }

  /** Reserves a port until it is closed. */
  public static LoopbackPort reserve() throws IOException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try {
        return new LoopbackPort(ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST));
      } catch (BindException taken) {
        // The next attempt draws another port.
      }
    }
    throw new BindException("no port of " + HOST + " is free from " + LOWEST + " to " + HIGHEST);
  }

  /** Reserves a port until the JVM exits. */
  public static int next() {
    try {
      LoopbackPort port = reserve();
      KEPT.add(port);
      return port.number();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Whether a server could listen on this port now. Reserves nothing. */
  public static boolean isFree(int number) {
    try (ServerSocket probe = new ServerSocket()) {
      probe.bind(address(number));
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  @SuppressWarnings("AddressSelection") // the loopback address could be ::1, unlike the URLs
  private static InetSocketAddress address(int number) {
    return new InetSocketAddress(HOST, number);
  }

  public int number() {
    return lock.getLocalPort();
  }

  @Override
  public void close() {
    lock.close();
  }
}
