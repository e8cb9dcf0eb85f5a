package io.quorate.bench.peers;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.quorate.bench.tools.ToolOutput;
import io.quorate.loadgen.engine.client.Connection;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of a {@link ValkeyWire} on one TCP connection, which any failure closes for
 * good. Confined to the event loop.
 */
final class ValkeyConnection extends SimpleChannelInboundHandler<ByteBuf> implements Connection {
  private static final int MAX_RESPONSE_BYTES = 1_024;

  /** The response to a write, up to the number of replicas that have it. */
  private static final byte[] WRITTEN = "+OK\r\n:".getBytes(StandardCharsets.US_ASCII);

  private static final int WRITTEN_BYTES = WRITTEN.length + "1\r\n".length();

  /** The state of the response so far. */
  enum Received {
    INCOMPLETE,
    SUCCESS,
    UNEXPECTED
  }

  private final ByteBuffer received = ByteBuffer.allocate(MAX_RESPONSE_BYTES);
  private final int replicas;
  private final ChannelFuture connect;

  /** Invariant: not null exactly while a request is in flight. */
  private @Nullable Consumer<Response> callback;

  private long sentNanos;

  ValkeyConnection(EventLoop loop, int port, int replicas) {
    this.replicas = replicas;
    connect = SingleEventLoop.client(loop, this).connect(LocalCluster.HOST, port);
    connect.channel().closeFuture().addListener(closed -> failLater());
  }

  @Override
  public void send(ByteBuf request, boolean keepsBody, Consumer<Response> onResponse) {
    callback = onResponse;
    sentNanos = System.nanoTime();
    Channel channel = connect.channel();
    if (channel.isActive()) {
      channel.writeAndFlush(request, channel.voidPromise());
    } else if (connect.isDone()) {
      request.release();
      failLater();
    } else {
      connect.addListener(done -> channel.writeAndFlush(request, channel.voidPromise()));
    }
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
    received.put(bytes.nioBuffer());
    Received state = check(received, replicas);
    if (state == Received.SUCCESS) {
      received.clear();
      end(Response.ok(sentNanos));
    } else if (state == Received.UNEXPECTED) {
      String text = StandardCharsets.ISO_8859_1.decode(received.flip()).toString();
      close();
      end(Response.none("responded with " + ToolOutput.excerpt(text)));
    }
  }

  /**
   * Checks the response to a write, or to a read of a key that exists and has no line break.
   *
   * @param received from 0 to its position, at least one byte
   */
  static Received check(ByteBuffer received, int replicas) {
    return received.get(0) == '$' ? checkRead(received) : checkWrite(received, replicas);
  }

  private static Received checkRead(ByteBuffer received) {
    int lines = 0;
    for (int at = 0; at < received.position(); at++) {
      if (received.get(at) == '\n') {
        lines++;
      }
    }
    if (lines > 0 && received.get(1) == '-') {
      return Received.UNEXPECTED;
    }
    return lines < 2 ? Received.INCOMPLETE : Received.SUCCESS;
  }

  private static Received checkWrite(ByteBuffer received, int replicas) {
    int end = received.position();
    for (int at = 0; at < Math.min(end, WRITTEN.length); at++) {
      if (received.get(at) != WRITTEN[at]) {
        return Received.UNEXPECTED;
      }
    }
    if (end < WRITTEN_BYTES) {
      return Received.INCOMPLETE;
    }
    boolean enough = received.get(WRITTEN.length) - '0' >= replicas;
    return end == WRITTEN_BYTES && enough ? Received.SUCCESS : Received.UNEXPECTED;
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    close();
  }

  private void failLater() {
    connect.channel().eventLoop().execute(() -> end(Response.none("the connection is closed")));
  }

  private void end(Response response) {
    Consumer<Response> pending = callback;
    callback = null;
    if (pending != null) {
      pending.accept(response);
    }
  }

  @Override
  public void close() {
    connect.channel().close();
  }
}
