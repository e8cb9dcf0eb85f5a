package io.quorate.http.wire;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.quorate.http.exchange.Exchange;
import io.quorate.process.Fatal;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes each complete request to the {@link RequestDispatcher}, and handles unexpected exceptions:
 * they are logged once and close the connection.
 */
public final class DispatchHandler extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(DispatchHandler.class);

  private final HttpPipeliningHandler pipelining;

  public DispatchHandler(HttpPipeliningHandler pipelining) {
    this.pipelining = pipelining;
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    pipelining.dispatcher().dispatch((Exchange) message);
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
