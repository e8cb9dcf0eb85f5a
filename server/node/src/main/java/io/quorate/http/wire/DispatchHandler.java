package io.quorate.http.wire;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.request.BodyLimitHandler;
import io.quorate.memory.MemoryAccount;
import io.quorate.process.Fatal;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches each complete request to its route, and handles unexpected exceptions: they are logged
 * once and close the connection, after a 500 if a route threw them.
 */
public final class DispatchHandler extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(DispatchHandler.class);

  private final HttpPipeliningHandler pipelining;

  public DispatchHandler(HttpPipeliningHandler pipelining) {
    this.pipelining = pipelining;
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

  /**
   * Dispatches a request whose body arrived in one read, charging the body to the budget meanwhile.
   */
  static void dispatchReceived(Exchange exchange) {
    MemoryAccount budget = exchange.match().budget();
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
      LOG.debug("connection from {} broke: {}", ctx.channel().remoteAddress(), cause.toString());
    } else {
      LOG.error("connection {} failed", ctx.channel(), cause);
    }
    pipelining.ignoreInput();
    ctx.close();
  }
}
