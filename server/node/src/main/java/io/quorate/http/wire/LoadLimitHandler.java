package io.quorate.http.wire;

import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;

/** Rejects requests that exceed the node-wide limits, before their bodies are read. */
@Sharable
public final class LoadLimitHandler extends ChannelInboundHandlerAdapter {

  private final NodeLoad load;

  public LoadLimitHandler(NodeLoad load) {
    this.load = load;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    Problem problem = message instanceof Exchange exchange ? load.refusal(exchange) : null;
    if (problem == null) {
      ctx.fireChannelRead(message);
      return;
    }
    Exchange exchange = (Exchange) message;
    Response refusal = exchange.refusal(problem);
    exchange.respond(exchange.request().announcesBody() ? refusal.closing() : refusal);
  }
}
