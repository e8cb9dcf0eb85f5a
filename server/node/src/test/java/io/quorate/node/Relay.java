package io.quorate.node;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * A TCP proxy in front of a node. The proxy can be slow, discard data as if the node were paused,
 * lose a message with its connection, or respond in place of the node.
 */
public final class Relay implements AutoCloseable {
  /** What becomes of the bytes of one read. */
  public enum Action {
    FORWARD,
    /** Closes the connection. */
    DROP,
    /** Responds to a request with status 200 and a maintenance page. */
    PAGE
  }

  private static final int READ_BYTES = 64 << 10;
  private static final int SLOW_READ_BYTES = 8 << 10;
  private static final String PAGE =
      "HTTP/1.1 200 OK\r\nContent-Type: text/html\r\nContent-Length: 11\r\n"
          + "Connection: close\r\n\r\nmaintenance";

  private final ServerSocket listening =
      new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
  private final int nodePort;
  private final Function<String, Action> faults;

  private volatile boolean discarding;
  private volatile long pauseNanos;

  Relay(String nodeUrl) throws IOException {
    this(nodeUrl, message -> Action.FORWARD);
  }

  /**
   * @param faults called with the bytes of each read, in both directions
   */
  public Relay(String nodeUrl, Function<String, Action> faults) throws IOException {
    this.nodePort = URI.create(nodeUrl).getPort();
    this.faults = faults;
    start(this::accept);
  }

  public String url() {
    return "http://127.0.0.1:" + listening.getLocalPort();
  }

  /** From now on, takes this long for each read of up to 8 KiB. */
  void slowDown(Duration pause) {
    pauseNanos = pause.toNanos();
  }

  /** Starts discarding data in both directions. */
  void startDiscarding() {
    discarding = true;
  }

  private static void start(Runnable loop) {
    Thread thread = new Thread(loop, "relay");
    thread.setDaemon(true);
    thread.start();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listening.accept();
        clients.add(client);
        start(() -> relay(client));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private void relay(Socket client) {
    try (client;
        Socket node = new Socket(InetAddress.getLoopbackAddress(), nodePort)) {
      start(() -> copy(client, node));
      copy(node, client);
    } catch (IOException nodeIsDown) {
      // The client sees its connection close.
    } finally {
      clients.remove(client);
    }
  }

  private void copy(Socket from, Socket to) {
    byte[] buffer = new byte[READ_BYTES];
    try (from;
        to) {
      to.setTcpNoDelay(true);
      InputStream in = from.getInputStream();
      for (int bytes = read(in, buffer); bytes >= 0; bytes = read(in, buffer)) {
        LockSupport.parkNanos(pauseNanos);
        Action action = faults.apply(new String(buffer, 0, bytes, StandardCharsets.ISO_8859_1));
        if (action == Action.PAGE) {
          from.getOutputStream().write(PAGE.getBytes(StandardCharsets.ISO_8859_1));
        }
        if (action != Action.FORWARD) {
          return;
        }
        if (!discarding) {
          to.getOutputStream().write(buffer, 0, bytes);
        }
      }
    } catch (IOException closed) {
      // Both sockets are closed now.
    }
  }

  private int read(InputStream in, byte[] buffer) throws IOException {
    return in.read(buffer, 0, pauseNanos == 0 ? READ_BYTES : SLOW_READ_BYTES);
  }

  @Override
  public void close() throws IOException {
    listening.close();
    for (Socket client : clients) {
      client.close();
    }
  }
}
