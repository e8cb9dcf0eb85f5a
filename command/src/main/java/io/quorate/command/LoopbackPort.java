package io.quorate.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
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

  private LoopbackPort(int number) throws IOException {
    lock = new DatagramSocket(address(number));
    if (!isFree(number)) {
      lock.close();
      throw new BindException("port " + number + " is in use");
    }
  }

  /** Reserves a port until it is closed. */
  public static LoopbackPort reserve() throws IOException {
    return reserveBlock(1).get(0);
  }

  /** Reserves a port until the JVM exits. */
  public static int next() {
    return nextBlock(1);
  }

  /**
   * Reserves consecutive ports until the JVM exits, and returns the first, a multiple of {@code
   * size}.
   */
  public static int nextBlock(int size) {
    try {
      List<LoopbackPort> block = reserveBlock(size);
      KEPT.addAll(block);
      return block.get(0).number();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static List<LoopbackPort> reserveBlock(int size) throws IOException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int first = size * ThreadLocalRandom.current().nextInt(LOWEST / size, HIGHEST / size);
      List<LoopbackPort> block = new ArrayList<>();
      try {
        while (block.size() < size) {
          block.add(new LoopbackPort(first + block.size()));
        }
        return block;
      } catch (BindException taken) {
        block.forEach(LoopbackPort::close);
      }
    }
    throw new BindException("no port of " + HOST + " is free from " + LOWEST + " to " + HIGHEST);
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
