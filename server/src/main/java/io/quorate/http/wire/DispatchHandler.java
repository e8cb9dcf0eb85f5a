package io.quorate.http.wire;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.ReceivedBytes;
import io.quorate.http.request.BodyLimitHandler;
import io.quorate.replication.api.Fatal;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has each complete request answered by its route. Exceptions that no handler expected end here:
 * they are logged once and the connection is closed, after a 500 if a route threw them.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails is seen as the channel closing
public final class DispatchHandler extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(DispatchHandler.class);

  private final HttpPipeliningHandler order;

  public DispatchHandler(HttpPipeliningHandler order) {
    this.order = order;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    dispatch((Exchange) message);
  }

  /** Passes a complete request to its route. */
  static void dispatch(Exchange exchange) {
    try {
      exchange.match().action().handle(exchange);
    } catch (Throwable bug) {
      Fatal.check(bug);
      exchange.fail(bug);
    }
    exchange.dropBody();
  }

  /** The same for a body that came in one read; it counts as being received meanwhile. */
  static void dispatchReceived(Exchange exchange) {
    ReceivedBytes budget = exchange.match().budget();
    int length = exchange.body().length;
    if (budget == null || length == 0) {
      dispatch(exchange);
    } else if (budget.reserve(length)) {
      dispatch(exchange);
      budget.release(length);
    } else {
      exchange.respond(BodyLimitHandler.overBudget(exchange).closing());
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    Fatal.check(cause);
    if (cause instanceof IOException) {
      LOG.debug("connection {} broke", ctx.channel(), cause);
    } else {
      LOG.error("connection {} failed", ctx.channel(), cause);
    }
    order.ignoreInput();
    ctx.close();
  }
}
