package io.quorate.bench.rows;

import io.quorate.command.CommandException;
import io.quorate.loadgen.client.StopSignal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Connections that occupy a node without completing a request: idle ones, and slow ones that send a
 * request head that never ends, a byte a second each. If the node closes a slow one, it is opened
 * again.
 */
final class Crowd implements AutoCloseable {
  static final int IDLE = 1_000;
  static final int SLOW = 500;

  private static final byte[] HEAD =
      "GET /v1/kv/slow HTTP/1.1\r\nHost: slow\r\nX: ".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] MORE = {'x'};

  /** Each slow connection sends in one of this many time slots. */
  private static final int SLOTS = 10;

  private static final long SLOT_MILLIS = 100;
  private static final long JOIN_MILLIS = 5_000;

  /**
   * Pause between two slow connections. The node gives each the same time, so it also closes them
   * spread out.
   */
  private static final long CONNECT_PAUSE_MILLIS = 10;

  private final SocketAddress node;
  private final List<SocketChannel> idle = new ArrayList<>();
  private final List<SocketChannel> slow = new ArrayList<>();
  private final Thread sender = new Thread(this::trickle, "crowd");
  private final ByteBuffer response = ByteBuffer.allocate(4096);

  /** Why the crowd is incomplete; empty while it is complete. */
  private volatile String problem = "";

  private Crowd(SocketAddress node) {
    this.node = node;
  }

  /** Opens all connections to a node on loopback, the slow ones one after the other. */
  static Crowd open(int port) throws CommandException {
    Crowd crowd = new Crowd(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    try {
      for (int i = 0; i < IDLE; i++) {
        crowd.idle.add(crowd.connect());
      }
      for (int i = 0; i < SLOW; i++) {
        crowd.slow.add(crowd.connectSlow());
        Thread.sleep(CONNECT_PAUSE_MILLIS);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      crowd.close();
      throw CommandException.failed(StopSignal.STOPPED);
    } catch (IOException failed) {
      crowd.close();
      throw CommandException.failed("a crowd cannot connect: " + failed.getMessage());
    }
    crowd.sender.start();
    return crowd;
  }

  private SocketChannel connect() throws IOException {
    SocketChannel channel = SocketChannel.open(node);
    channel.configureBlocking(false);
    return channel;
  }

  private SocketChannel connectSlow() throws IOException {
    SocketChannel channel = connect();
    channel.write(ByteBuffer.wrap(HEAD));
    return channel;
  }

  private void trickle() {
    try {
      for (int slot = 0; !Thread.currentThread().isInterrupted(); slot = (slot + 1) % SLOTS) {
        for (int i = slot; i < SLOW; i += SLOTS) {
          if (!trySend(slow.get(i))) {
            slow.get(i).close();
            slow.set(i, connectSlow());
          }
        }
        Thread.sleep(SLOT_MILLIS);
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    } catch (IOException failed) {
      problem = "a slow connection could not reconnect: " + failed.getMessage();
    }
  }

  private boolean trySend(SocketChannel channel) {
    try {
      response.clear();
      return channel.read(response) >= 0 && channel.write(ByteBuffer.wrap(MORE)) >= 0;
    } catch (IOException closed) {
      return false;
    }
  }

  /** Fails the measurement if the crowd was not complete to the end. */
  void check() throws CommandException {
    if (!problem.isEmpty()) {
      throw CommandException.failed(problem);
    }
  }

  @Override
  public void close() {
    sender.interrupt();
    try {
      sender.join(JOIN_MILLIS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    idle.forEach(Crowd::close);
    slow.forEach(Crowd::close);
  }

  private static void close(SocketChannel channel) {
    try {
      channel.close();
    } catch (IOException closed) {
      // It is closed anyway.
    }
  }
}
