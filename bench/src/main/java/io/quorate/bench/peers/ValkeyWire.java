package io.quorate.bench.peers;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.quorate.loadgen.engine.client.Connection;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Valkey's protocol at this port of loopback. Each write is followed by {@code WAIT}. */
public record ValkeyWire(int port) implements Wire {
  private static final int REPLICAS = 1;
  private static final int MAX_RESPONSE_BYTES = 1_024;

  @Override
  public byte[] read(String key) {
    return Requests.bytes(ValkeySets.command("GET", key));
  }

  @Override
  public byte[] write(String key, String value) {
    return Requests.bytes(ValkeySets.command("SET", key, value) + ValkeySets.waitFor(REPLICAS));
  }

  @Override
  public byte[] batch(Map<String, String> values) {
    return Requests.bytes(ValkeySets.DIALECT.batch(values, REPLICAS));
  }

  @Override
  public Connection connect(HttpClient client) {
    return new Session(client.loop(), port);
  }

  /**
   * Checks the response to a write, or to a read of a key that exists and has no line break.
   *
   * @param received from 0 to its position, at least one byte
   */
  static Protocol.Received check(ByteBuffer received) {
    if (received.get(0) != '$') {
      return ValkeySets.read(received, REPLICAS);
    }
    int lines = 0;
    for (int at = 0; at < received.position(); at++) {
      if (received.get(at) == '\n') {
        lines++;
      }
    }
    if (lines > 0 && received.get(1) == '-') {
      return Protocol.Received.UNEXPECTED;
    }
    return lines < 2 ? Protocol.Received.INCOMPLETE : Protocol.Received.SUCCESS;
  }

  /** One TCP connection, which any failure closes for good. Confined to the event loop. */
  private static final class Session extends SimpleChannelInboundHandler<ByteBuf>
      implements Connection {
    private final ByteBuffer received = ByteBuffer.allocate(MAX_RESPONSE_BYTES);
    private final ChannelFuture connect;

    /** Invariant: not null exactly while a request is in flight. */
    private @Nullable Consumer<Response> callback;

    private long sentNanos;

    Session(EventLoop loop, int port) {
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
      Protocol.Received state = check(received);
      if (state == Protocol.Received.SUCCESS) {
        received.clear();
        end(Response.ok(sentNanos));
      } else if (state == Protocol.Received.UNEXPECTED) {
        close();
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      close();
    }

    private void failLater() {
      connect.channel().eventLoop().execute(() -> end(Response.none("no valid response")));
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
}
