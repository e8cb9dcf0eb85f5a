package io.quorate.http.peer;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.PercentEncoding;
import io.quorate.peer.format.ReplicationResponse;
import io.quorate.replication.api.NodeServices;
import io.quorate.replication.api.Replica;

/** Dispatches peer requests to this node's replica. */
public final class ReplicationAction implements Action {

  private static final AsciiString CLUSTER = AsciiString.cached(NodeServices.CLUSTER);

  private final Replica replica;

  public ReplicationAction(Replica replica) {
    this.replica = replica;
  }

  @Override
  public void onBodyProgress() {
    replica.node().onReplicationProgress();
  }

  @Override
  public void handle(Exchange exchange) {
    exchange.traffic().markUsedByLeader();
    String path = exchange.request().subpath();
    ByteBuf body = exchange.retainBody();
    int bytes = body.readableBytes();
    exchange.traffic().addUnpersisted(bytes);
    AsyncResponse.respond(
        exchange,
        replica
            .node()
            .onReplication(
                path,
                exchange.request().headers().get(NodeServices.FORMATS),
                exchange.request().cluster(),
                body),
        reply -> {
          exchange.traffic().addUnpersisted(-bytes);
          return toResponse(exchange, reply);
        });
  }

  /**
   * Errors that have no body in the replication format become problem responses, as on all other
   * paths.
   */
  private static Response toResponse(Exchange exchange, ReplicationResponse reply) {
    Runnable onDisconnect = reply.onDisconnect();
    if (onDisconnect != null) {
      exchange.traffic().whenClosed(onDisconnect);
    }
    HttpResponseStatus status = HttpResponseStatus.valueOf(reply.status());
    if (status.equals(HttpResponseStatus.NOT_FOUND)) {
      reply.body().release();
      return exchange.refusal(
          Problem.of(
              ErrorCode.NOT_FOUND,
              "there is nothing at " + PercentEncoding.excerpt(exchange.request().path())));
    }
    if (status.equals(HttpResponseStatus.BAD_REQUEST)) {
      reply.body().release();
      return exchange.refusal(
          Problem.badRequest(
              "the body is not a valid request from a node to " + exchange.request().path()));
    }
    Response response = Response.of(status, Response.OCTETS, reply.body());
    String cluster = reply.cluster();
    return cluster == null ? response : response.with(Response.field(CLUSTER, cluster));
  }
}
