package io.quorate.it.support.client;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** A TCP proxy that can lose a message with its connection, or respond in place of the node. */
public final class LossyProxy implements AutoCloseable {
  public enum Action {
    FORWARD,
    DROP,
    /** Responds to a request with status 200 and a maintenance page. */
    PAGE
  }

  private static final String PAGE =
      "HTTP/1.1 200 OK\r\nContent-Type: text/html\r\nContent-Length: 11\r\n"
          + "Connection: close\r\n\r\nmaintenance";

  private final ServerSocket listening =
      new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final int nodePort;
  private final Function<String, Action> faults;

  /**
   * @param faults called with the bytes of each read, in both directions
   */
  public LossyProxy(String nodeUrl, Function<String, Action> faults) throws IOException {
    this.nodePort = URI.create(nodeUrl).getPort();
    this.faults = faults;
    threads.execute(this::accept);
  }

  public String url() {
    return "http://127.0.0.1:" + listening.getLocalPort();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listening.accept();
        threads.execute(() -> relay(client));
      }
    } catch (IOException closed) {
      threads.shutdown();
    }
  }

  private void relay(Socket client) {
    try (client;
        Socket node = new Socket(InetAddress.getLoopbackAddress(), nodePort)) {
      threads.execute(() -> copy(client, node));
      copy(node, client);
    } catch (IOException nodeIsDown) {
      // The client sees its connection close.
    }
  }

  private void copy(Socket from, Socket to) {
    byte[] buffer = new byte[64 << 10];
    try (from;
        to) {
      to.setTcpNoDelay(true);
      InputStream in = from.getInputStream();
      for (int bytes = in.read(buffer); bytes >= 0; bytes = in.read(buffer)) {
        Action action = faults.apply(new String(buffer, 0, bytes, StandardCharsets.ISO_8859_1));
        if (action == Action.PAGE) {
          from.getOutputStream().write(PAGE.getBytes(StandardCharsets.ISO_8859_1));
        }
        if (action != Action.FORWARD) {
          return;
        }
        to.getOutputStream().write(buffer, 0, bytes);
      }
    } catch (IOException closed) {
      // Both sockets are closed now.
    }
  }

  /** Accepts no more connections. The open ones end with their client or node. */
  @Override
  public void close() throws IOException {
    listening.close();
  }
}
