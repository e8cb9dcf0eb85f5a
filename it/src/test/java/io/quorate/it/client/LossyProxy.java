package io.quorate.it.client;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/** A TCP proxy that can lose the confirmation of a list of writes, together with its connection. */
final class LossyProxy implements AutoCloseable {

  private final ServerSocket listening =
      new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final int nodePort;
  private final BooleanSupplier loses;

  /**
   * @param loses called for each read that contains a confirmation
   */
  LossyProxy(String nodeUrl, BooleanSupplier loses) throws IOException {
    this.nodePort = URI.create(nodeUrl).getPort();
    this.loses = loses;
    threads.execute(this::accept);
  }

  String url() {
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
        if (new String(buffer, 0, bytes, StandardCharsets.ISO_8859_1).contains("\"versions\"")
            && loses.getAsBoolean()) {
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
