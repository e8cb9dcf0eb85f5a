package io.quorate.it.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.memory.RawConnection.Reply;
import io.quorate.it.support.cluster.NodeHandle;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Copies of one request that fill a queue of a node, and their connections. */
final class Flood implements AutoCloseable {

  /** The response that shows that a queue is full, with a part of its body. */
  record Full(int status, String text) {}

  /** About three times as many as any queue takes of a {@link Shape} that it retains. */
  private static final int MAX_CONNECTIONS = 600;

  private static final byte[] PING = Shape.request("GET /livez", "", "");

  private final List<RawConnection> connections = new ArrayList<>();

  private Flood() {}

  /** Sends the request on more and more connections, until the node says that it is full. */
  static Flood fill(NodeHandle node, Shape shape, byte[] request, Full full) {
    Flood flood = new Flood();
    try (RawConnection pacer = new RawConnection(node)) {
      while (!flood.isRefused(shape, full)) {
        assertThat(flood.connections.size())
            .as("connections of %s without %s", shape, full)
            .isLessThan(MAX_CONNECTIONS);
        RawConnection connection = new RawConnection(node);
        flood.connections.add(connection);
        connection.send(request, shape.requestsPerConnection());
        awaitRead(pacer);
      }
      assertThat(flood.connections).as("connections of %s", shape).hasSizeGreaterThan(1);
      return flood;
    } catch (UncheckedIOException | AssertionError failure) {
      flood.close();
      throw new AssertionError(node.name() + " failed under " + shape, failure);
    }
  }

  /**
   * Lets a node with one event loop accept and read what other connections have sent. The requests
   * then fill the queue under test, not the budget for bodies that are being received.
   */
  static void awaitRead(RawConnection pacer) {
    for (int iteration = 0; iteration < 4; iteration++) {
      pacer.send(PING, 1);
      pacer.drain();
    }
  }

  private boolean isRefused(Shape shape, Full full) {
    for (RawConnection connection : connections) {
      if (connection.hasReply()) {
        Reply reply = connection.receive();
        assertThat(reply.status()).as("%s: %s", shape, reply).isEqualTo(full.status());
        assertThat(reply.body()).as("%s", shape).contains(full.text());
        return true;
      }
    }
    return false;
  }

  /** Waits for the response to every request, after which the queue is empty. */
  void drain() {
    connections.forEach(RawConnection::drain);
  }

  @Override
  public void close() {
    connections.forEach(RawConnection::close);
  }
}
