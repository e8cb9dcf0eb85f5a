package io.quorate.http.wire;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Permission;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Route;
import io.quorate.http.text.AsciiBuilder;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides on a connection beyond the limit by its first authorized request. A peer keeps the
 * connection. A health check or an administrative request gets its response, as does a renewal or a
 * delete if only memory is short. Any other gets 503, and then the connection is closed.
 */
public final class ExcessConnectionHandler extends ChannelInboundHandlerAdapter {
  /** How long a connection without TLS may stay silent. */
  public static final long PLAINTEXT_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Channel channel;
  private final ConnectionLimit limit;
  private final HttpPipeliningHandler pipelining;
  private final @Nullable ResponseHeadEncoder framing;
  private final long waitNanos;
  private boolean decided;

  /**
   * @param framing for the 503 to a silent client; null to close without one, as with TLS
   * @param waitNanos how long to wait for the first request
   */
  public ExcessConnectionHandler(
      Channel channel,
      ConnectionLimit limit,
      HttpPipeliningHandler pipelining,
      @Nullable ResponseHeadEncoder framing,
      long waitNanos) {
    this.channel = channel;
    this.limit = limit;
    this.pipelining = pipelining;
    this.framing = framing;
    this.waitNanos = waitNanos;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    pipelining.checkFastPathWith(this);
    Future<?> timeout = ctx.executor().schedule(() -> expire(ctx), waitNanos, TimeUnit.NANOSECONDS);
    channel.closeFuture().addListener(closed -> timeout.cancel(false));
  }

  private void expire(ChannelHandlerContext ctx) {
    if (decided) {
      return;
    }
    decided = true;
    Problem problem = limit.refuse();
    if (framing != null && pipelining.traffic().parts() == 0) {
      Response response = problem.toResponse();
      AsciiBuilder head = AsciiBuilder.begin();
      framing.closingHead(head, response);
      ctx.write(Unpooled.wrappedBuffer(Unpooled.wrappedBuffer(head.toBytes()), response.body()));
    }
    pipelining.stop();
  }

  /** Closes an excess connection at once. Call on its event loop. */
  static void evict(Channel channel) {
    ExcessConnectionHandler handler = channel.pipeline().get(ExcessConnectionHandler.class);
    if (handler != null && !handler.decided) {
      handler.decided = true;
      handler.limit.refuse();
    }
    LingeringCloseHandler.abort(channel);
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (!(message instanceof Exchange exchange) || admits(exchange)) {
      ctx.fireChannelRead(message);
    }
  }

  /** Returns false after refusing the request. */
  boolean admits(Exchange exchange) {
    if (decided) {
      return true; // a connection that was not admitted for good reads no further request
    }
    if (exchange.request().isConnectionCheck()) {
      return true; // the follower sends its client's request next
    }
    decided = true;
    if (exchange.match().permission() == Permission.NODE
        ? limit.keep(channel)
        : limit.admitClient(channel)) {
      return true;
    }
    boolean admitted =
        switch (exchange.match().permission()) {
          case NOTHING -> true;
          case METRICS, ADMIN ->
              exchange.request().route().streaming() != Route.Streaming.EVENTS
                  && limit.admitOperator(channel);
          default -> exchange.request().isRenewalOrDelete() && limit.admitWithoutMemory(channel);
        };
    if (admitted) {
      pipelining.closeAfterLast();
    } else {
      limit.evictFirst(channel);
      exchange.respond(exchange.refusal(limit.refuse()).closing());
    }
    return admitted;
  }
}
