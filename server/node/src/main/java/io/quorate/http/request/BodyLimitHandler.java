package io.quorate.http.request;

import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.memory.MemoryAccount;

/**
 * Rejects a body before any of it is read, if its declared length exceeds the route's limit or the
 * free memory budget.
 */
@Sharable
public final class BodyLimitHandler extends ChannelInboundHandlerAdapter {

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (message instanceof Exchange exchange) {
      MemoryAccount budget = exchange.match().budget();
      if (exchange.request().declaredLength() > exchange.match().maxBodyBytes()) {
        exchange.respond(refusal(exchange).closing());
        return;
      }
      if (budget != null && !budget.fits(exchange.request().declaredLength())) {
        exchange.respond(overBudget(exchange).closing());
        return;
      }
    }
    ctx.fireChannelRead(message);
  }

  static Response refusal(Exchange exchange) {
    return exchange.refusal(
        Problem.of(
            ErrorCode.TOO_LARGE,
            "the body is longer than "
                + exchange.match().maxBodyBytes()
                + " bytes, which is the limit"));
  }

  public static Response overBudget(Exchange exchange) {
    return exchange.refusal(
        Problem.of(
            ErrorCode.BODIES_FULL,
            "this node's memory for incoming request bodies is exhausted; retry later"));
  }
}
