package io.quorate.http;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.core.identity.ClusterHeader;
import io.quorate.error.ErrorCode;
import io.quorate.http.access.AccessControl;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.Permission;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Route;
import io.quorate.http.exchange.Routes;
import io.quorate.http.status.NodeActions;
import io.quorate.http.text.AcceptHeader;
import io.quorate.log.recovery.ReadProgress;
import io.quorate.peer.format.ReplicationFormat;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The routes of a node during recovery: {@code /livez} succeeds, and all other paths return 503
 * with the recovery progress. So do heartbeats, which tells a leader that the node is starting.
 * Other requests of peers get no response: their connections are closed, and the peers retry.
 */
final class StartingNode implements Action.Refusing {

  private static final long MEBIBYTE = 1 << 20;

  /** A stream that ends at once. An EventSource reconnects after it, but not after a 503. */
  private static final String RETRY = ": this node is starting\nretry: 1000\n\n";

  private final ReadProgress progress;

  private StartingNode(ReadProgress progress) {
    this.progress = progress;
  }

  static Routes routes(ReadProgress progress, HttpOptions options, HttpCounts counts) {
    StartingNode starting = new StartingNode(progress);
    return new Routes(null, counts, route -> starting.match(route, options));
  }

  private Routes.Match match(Route route, HttpOptions options) {
    Action action =
        switch (route) {
          case LIVE -> NodeActions::live;
          case REPLICATION -> this::refusePeer;
          default -> this;
        };
    return Routes.Match.other(Permission.NOTHING, action, options.bodies().maxValueBytes());
  }

  private void refusePeer(Exchange exchange) {
    if (exchange.request().subpath().equals(ReplicationFormat.HEARTBEAT)) {
      exchange.countAs(0);
      exchange.respond(refusal(exchange));
    } else {
      exchange.hangUp();
    }
  }

  /** The same, but passes on the cluster header of each authenticated peer request. */
  static Routes reportingPeers(
      Consumer<ClusterHeader> listener, HttpOptions options, HttpCounts counts) {
    Action report =
        exchange -> {
          Optional.ofNullable(exchange.request().cluster())
              .flatMap(ClusterHeader::parse)
              .ifPresent(listener);
          exchange.hangUp();
        };
    StartingNode starting = new StartingNode(new ReadProgress());
    var peers = Routes.Match.other(Permission.NODE, report, options.bodies().maxReplicationBytes());
    return new Routes(
        null, counts, route -> route == Route.REPLICATION ? peers : starting.match(route, options));
  }

  @Override
  public Response refusal(Exchange exchange) {
    if (isEventSource(exchange)) {
      return Response.of(
              HttpResponseStatus.OK,
              Response.EVENTS,
              Unpooled.copiedBuffer(RETRY, StandardCharsets.US_ASCII))
          .closing();
    }
    long read = progress.readBytes();
    long total = progress.totalBytes();
    Problem starting =
        total == 0 || !AccessControl.maySeeStatus(exchange)
            ? Problem.of(ErrorCode.STARTING, "this node is starting")
            : Problem.of(
                ErrorCode.STARTING,
                String.format(
                    Locale.ROOT,
                    "this node is starting: it has read %d %% of %d MiB from its disk",
                    100 * read / total,
                    (total + MEBIBYTE - 1) / MEBIBYTE));
    return exchange.refusal(
        AccessControl.maySeeStatus(exchange)
            ? starting.number("read_bytes", read).number("total_bytes", total)
            : starting);
  }

  private static boolean isEventSource(Exchange exchange) {
    return exchange.request().method().equals(HttpMethod.GET)
        && exchange.request().route().streaming() == Route.Streaming.EVENTS
        && AcceptHeader.prefersEvents(exchange.request().headers().getAll(HttpHeaderNames.ACCEPT));
  }
}
