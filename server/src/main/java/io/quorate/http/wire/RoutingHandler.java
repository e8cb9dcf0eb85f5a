package io.quorate.http.wire;

import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Needs;
import io.quorate.http.exchange.RequestKind;
import io.quorate.http.exchange.Routes;
import io.quorate.http.request.Serving;

/** Finds the route that answers a request, which also limits the length of its body. */
@Sharable
public final class RoutingHandler extends ChannelInboundHandlerAdapter {

  private final Serving serving;
  private final Preflight preflight;
  private final Routes.Match ofPreflight;

  public RoutingHandler(Serving serving, HttpOptions options) {
    this.serving = serving;
    this.preflight = new Preflight(options.origins());
    this.ofPreflight =
        new Routes.Match(
            Needs.NOTHING, preflight, options.maxValueBytes(), null, RequestKind.OTHER);
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (message instanceof Exchange exchange) {
      exchange.match(
          preflight.is(exchange)
              ? ofPreflight
              : serving
                  .now()
                  .routes()
                  .find(exchange.method(), exchange.target().path())
                  .of(exchange.headers()));
    }
    ctx.fireChannelRead(message);
  }
}
