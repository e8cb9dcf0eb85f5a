package io.quorate.it.support.util;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Allocates loopback ports that stay free while their node is down. The ports are below the
 * ephemeral range of Linux, so an outgoing connection cannot occupy one before the node restarts.
 */
public final class FreePorts {

  private static final int LOWEST = 20_000;
  private static final int COUNT = 12_000;
  private static final int ATTEMPTS = 100;
  private static final Set<Integer> TAKEN = ConcurrentHashMap.newKeySet();

  private FreePorts() {}

  /** A port that nobody listens on, and that was not handed out before. */
  public static int next() {
    SplittableRandom random = new SplittableRandom();
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int port = LOWEST + random.nextInt(COUNT);
      if (TAKEN.add(port) && isFree(port)) {
        return port;
      }
    }
    throw new AssertionError("no free port from " + LOWEST + " up after " + ATTEMPTS + " attempts");
  }

  /** Finds ten consecutive free ports, and returns their common prefix: all digits but the last. */
  public static String blockOfTen() {
    SplittableRandom random = new SplittableRandom();
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int first = (LOWEST + random.nextInt(COUNT)) / 10 * 10;
      if (IntStream.range(first, first + 10).allMatch(port -> TAKEN.add(port) && isFree(port))) {
        return Integer.toString(first / 10);
      }
    }
    throw new AssertionError("no ten ports in a row are free");
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (IOException taken) {
      return false;
    }
  }
}
