package io.quorate.http.access;

import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.quorate.http.exchange.Exchange;

/** Rejects unauthorized requests before their bodies are read. */
@Sharable
public final class AccessCheckHandler extends ChannelInboundHandlerAdapter {

  private final AccessControl guard;

  public AccessCheckHandler(AccessControl guard) {
    this.guard = guard;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (!(message instanceof Exchange exchange)
        || !guard.refuses(exchange, exchange.request().announcesBody())) {
      ctx.fireChannelRead(message);
    }
  }
}
