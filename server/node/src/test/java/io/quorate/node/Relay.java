package io.quorate.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * A proxy in front of a node. The proxy can be set to discard data, as if the node were paused, or
 * to be slow.
 */
final class Relay implements AutoCloseable {

  private final URI node;
  private final ServerSocket listening;
  private final Collection<Socket> open = new ConcurrentLinkedQueue<>();

  private volatile boolean discarding;
  private volatile long pauseNanos;

  Relay(String node) throws IOException {
    this.node = URI.create(node);
    this.listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    start(this::accept);
  }

  String url() {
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
        Socket from = listening.accept();
        open.add(from);
        Socket to = new Socket(node.getHost(), node.getPort());
        open.add(to);
        start(() -> pump(from, to));
        start(() -> pump(to, from));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private void pump(Socket from, Socket to) {
    byte[] buffer = new byte[8 << 10];
    try (InputStream in = from.getInputStream();
        OutputStream out = to.getOutputStream()) {
      for (int bytes = in.read(buffer); bytes >= 0; bytes = in.read(buffer)) {
        LockSupport.parkNanos(pauseNanos);
        if (!discarding) {
          out.write(buffer, 0, bytes);
        }
      }
    } catch (IOException closed) {
      // The other side is closed as well.
    }
  }

  @Override
  public void close() throws IOException {
    listening.close();
    for (Socket socket : open) {
      socket.close();
    }
  }
}
