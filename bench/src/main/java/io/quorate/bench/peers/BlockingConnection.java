package io.quorate.bench.peers;

import io.quorate.bench.tools.ToolOutput;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/**
 * A blocking connection to a server on loopback. Another thread may close it to end an exchange.
 */
final class BlockingConnection implements Closeable {
  private static final int MAX_RESPONSE_BYTES = 64 << 10;

  private final SocketChannel channel;
  private final Protocol protocol;
  private final ByteBuffer received = ByteBuffer.allocateDirect(MAX_RESPONSE_BYTES);

  /** The protocol must not be shared with another thread. */
  BlockingConnection(int port, Protocol protocol) throws IOException {
    this.channel =
        SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    this.protocol = protocol;
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
  }

  /** Sends a request, and returns the nanoseconds until its successful response has arrived. */
  long exchange(ByteBuffer request) throws IOException {
    long startNanos = System.nanoTime();
    while (request.hasRemaining()) {
      channel.write(request);
    }
    received.clear();
    Protocol.Received state = Protocol.Received.INCOMPLETE;
    while (state == Protocol.Received.INCOMPLETE && received.hasRemaining()) {
      if (channel.read(received) < 0) {
        throw new IOException("closed a connection");
      }
      state = protocol.read(received);
    }
    if (state != Protocol.Received.SUCCESS) {
      String response = StandardCharsets.ISO_8859_1.decode(received.flip()).toString();
      throw new IOException("responded with " + ToolOutput.excerpt(response));
    }
    return System.nanoTime() - startNanos;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
