package io.quorate.http.wire;

import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Permission;
import io.quorate.http.exchange.Routes;
import io.quorate.http.request.CurrentRoutes;

/**
 * Looks up how the current role serves a request's route, which also determines the body size
 * limit.
 */
@Sharable
public final class RoutingHandler extends ChannelInboundHandlerAdapter {

  private final CurrentRoutes currentRoutes;
  private final Preflight preflight;
  private final Routes.Match preflightRoute;

  public RoutingHandler(CurrentRoutes currentRoutes, HttpOptions options) {
    this.currentRoutes = currentRoutes;
    this.preflight = new Preflight(options.origins());
    this.preflightRoute =
        Routes.Match.other(Permission.NOTHING, preflight, options.bodies().maxValueBytes());
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (message instanceof Exchange exchange) {
      exchange.match(
          preflight.matches(exchange)
              ? preflightRoute
              : currentRoutes
                  .get()
                  .routes()
                  .match(exchange.request().route())
                  .of(exchange.request().headers()));
    }
    ctx.fireChannelRead(message);
  }
}
