package io.quorate.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.quorate.access.Credentials;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Routes;
import io.quorate.http.request.CurrentRoutes;
import io.quorate.memory.NodeMemory;
import io.quorate.replication.api.Replica;
import java.nio.charset.StandardCharsets;

/** A client's connection to a node's own pipeline, without a socket. */
final class ClientConnection {

  private final EmbeddedChannel channel;

  ClientConnection(Replica replica) {
    HttpOptions options = HttpOptions.DEFAULT;
    Routes routes = HttpServer.routes(replica, options);
    channel =
        new EmbeddedChannel(
            new HttpChannelInitializer(
                new CurrentRoutes(CurrentRoutes.RoleRoutes.of(routes, options)),
                options,
                NodeMemory.unlimited(),
                Credentials.UNSECURED,
                new DefaultChannelGroup(GlobalEventExecutor.INSTANCE),
                () -> false,
                routes.counts(),
                System::nanoTime));
  }

  /** Makes the pipeline read the bytes as from a socket: in one pooled buffer outside the heap. */
  void send(byte[] bytes) {
    read(channel.alloc().directBuffer(bytes.length).writeBytes(bytes));
  }

  /** The same, but the caller keeps the bytes. */
  void send(ByteBuf bytes) {
    int length = bytes.readableBytes();
    read(channel.alloc().directBuffer(length).writeBytes(bytes, bytes.readerIndex(), length));
  }

  private void read(ByteBuf bytes) {
    channel.pipeline().fireChannelRead(bytes);
    channel.pipeline().fireChannelReadComplete();
  }

  /** Releases the responses written since the last call, and returns their size in bytes. */
  int receive() {
    channel.runPendingTasks();
    int received = 0;
    for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
      received += part.readableBytes();
      part.release();
    }
    return received;
  }

  /** The responses written since the last call. */
  String receiveText() {
    channel.runPendingTasks();
    StringBuilder text = new StringBuilder();
    for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
      text.append(part.toString(StandardCharsets.ISO_8859_1));
      part.release();
    }
    return text.toString();
  }
}
