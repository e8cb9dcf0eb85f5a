package io.quorate.bench.peers;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.quorate.bench.fixtures.RetryingClients;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Calls etcd over gRPC, one call at a time. The first call connects, and the first one after a
 * disconnect reconnects. All state is confined to the event loop.
 *
 * <p>jetcd would handicap etcd where few clients write. After 40 s of warm-up, one client's median
 * write took 42 % longer (22 to 66) through jetcd: 2.4 instead of 1.6 ms. With 64 clients, or at
 * 2,500 requests a second, no handicap showed. Measured with jetcd 0.8.6 and three members of etcd
 * 3.4, on two cores and Java 17.
 */
public final class EtcdGrpcConnection {
  private static final String NO_RESPONSE = "no response";
  private static final String STATUS = "grpc-status";
  private static final String SUCCESS = "0";

  private final EventLoop loop;
  private final int port;
  private @Nullable Session session;

  EtcdGrpcConnection(EventLoop loop, int port) {
    this.loop = loop;
    this.port = port;
  }

  /**
   * A connection that puts this value.
   *
   * @param keys returns the key of each request's number
   */
  public static RetryingClients.Connection puts(
      EventLoop loop, int port, LongFunction<String> keys, byte[] value) {
    EtcdGrpcConnection connection = new EtcdGrpcConnection(loop, port);
    Http2Headers headers = EtcdMessages.headers(port, "Put");
    return new RetryingClients.Connection() {
      @Override
      public void send(long number, Consumer<@Nullable String> onEnd) {
        connection.call(headers, EtcdMessages.message(keys.apply(number), value), onEnd);
      }

      @Override
      public void close() {
        connection.close();
      }
    };
  }

  /**
   * Sends a message and releases it.
   *
   * @param onEnd receives the failure, or null
   */
  void call(Http2Headers headers, ByteBuf message, Consumer<@Nullable String> onEnd) {
    if (session == null || !session.connect.channel().isOpen()) {
      session = new Session();
    }
    session.call(headers, message, onEnd);
  }

  void close() {
    if (session != null) {
      session.connect.channel().close();
    }
  }

  /** One TCP connection. */
  private final class Session extends Http2EventAdapter {
    private final Http2ConnectionHandler http2 =
        new Http2ConnectionHandlerBuilder()
            .server(false)
            .validateHeaders(false)
            .gracefulShutdownTimeoutMillis(0)
            .frameListener(this)
            .build();
    private final ChannelFuture connect =
        SingleEventLoop.client(loop, http2).connect(LocalCluster.HOST, port);

    /** Invariant: not null exactly while a call is in flight. */
    private @Nullable Consumer<@Nullable String> callback;

    Session() {
      connect.channel().closeFuture().addListener(closed -> endLater(NO_RESPONSE));
    }

    void call(Http2Headers headers, ByteBuf message, Consumer<@Nullable String> onEnd) {
      callback = onEnd;
      // The listener runs before the channel is active, and so before the preface of HTTP/2.
      connect.addListener(done -> loop.execute(() -> write(headers, message)));
    }

    private void write(Http2Headers headers, ByteBuf message) {
      if (!connect.channel().isActive()) {
        message.release();
        end(NO_RESPONSE);
        return;
      }
      ChannelHandlerContext context = connect.channel().pipeline().context(http2);
      int stream = http2.connection().local().incrementAndGetNextStreamId();
      http2.encoder().writeHeaders(context, stream, headers, 0, false, context.newPromise());
      http2.encoder().writeData(context, stream, message, 0, true, context.newPromise());
      connect.channel().flush();
    }

    private void endLater(String failure) {
      loop.execute(() -> end(failure));
    }

    private void end(@Nullable String failure) {
      Consumer<@Nullable String> pending = callback;
      callback = null;
      if (pending != null) {
        pending.accept(failure);
      }
    }

    @Override
    public void onHeadersRead(
        ChannelHandlerContext context, int stream, Http2Headers fields, int padding, boolean end) {
      if (end) {
        String status = String.valueOf(fields.get(STATUS));
        end(status.equals(SUCCESS) ? null : "gRPC status " + status);
      }
    }

    @Override
    public void onHeadersRead(
        ChannelHandlerContext context,
        int stream,
        Http2Headers fields,
        int dependency,
        short weight,
        boolean exclusive,
        int padding,
        boolean end) {
      onHeadersRead(context, stream, fields, padding, end);
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext context, int stream, long code) {
      context.close();
    }
  }
}
