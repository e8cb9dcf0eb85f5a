package io.quorate.http.wire;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.quorate.http.exchange.ConnectionActivity;
import io.quorate.http.request.InvalidRequestException;
import io.quorate.http.request.RequestDecoder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a connection that has been idle for the timeout, or up to a quarter longer. Idle means
 * that no request head was completed, no body bytes arrived, and no response was pending or being
 * sent. A partially received request is rejected first. A keep-alive connection between requests
 * gets 1.5 times the timeout, which is more than was advertised to its client. A connection that a
 * leader has used gets ten times the timeout, because leaders use some connections rarely.
 */
public final class IdleCloseHandler extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(IdleCloseHandler.class);

  private static final int CHECKS = 4;
  private static final int LINK_CHECKS = 10 * CHECKS;

  /** 1.5 times the timeout, for clients whose request interval is close to the timeout. */
  private static final int KEEP_ALIVE_CHECKS = CHECKS + CHECKS / 2;

  private final RequestDecoder decoder;
  private final HttpPipeliningHandler pipelining;
  private final ConnectionActivity traffic;
  private final RepeatedCheck checks;

  /** Checks in a row that found the connection idle. */
  private int idleChecks;

  /** What {@link ConnectionActivity#parts} was at the last check. */
  private long partsSeen;

  /**
   * @param idleNanos how long a connection may idle
   */
  public IdleCloseHandler(
      RequestDecoder decoder,
      HttpPipeliningHandler pipelining,
      ConnectionActivity traffic,
      long idleNanos) {
    this.decoder = decoder;
    this.pipelining = pipelining;
    this.traffic = traffic;
    this.checks = new RepeatedCheck(idleNanos / CHECKS, this::isInUse);
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    checks.start(ctx);
    ctx.fireChannelActive();
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    checks.stop();
    traffic.onClosed();
    ctx.fireChannelInactive();
  }

  /** Whether the connection may stay open; closes it if not. */
  private boolean isInUse(ChannelHandlerContext ctx) {
    boolean busy = pipelining.awaitsResponse() || pipelining.isSending(ctx);
    boolean received = traffic.parts() != partsSeen;
    partsSeen = traffic.parts();
    idleChecks = busy ? 0 : received ? 1 : idleChecks + 1;
    if (idleChecks > (traffic.isUsedByLeader() ? LINK_CHECKS : CHECKS)
        && (decoder.failPartialRequest(idle()) || !mayBeUsedAgain())) {
      LOG.debug("closing the idle connection from {}", ctx.channel().remoteAddress());
      ctx.close();
      return false;
    }
    return true;
  }

  /** A client that relies on the advertised timeout may be about to send its next request. */
  private boolean mayBeUsedAgain() {
    return traffic.parts() > 0 && idleChecks <= KEEP_ALIVE_CHECKS;
  }

  private static InvalidRequestException idle() {
    return InvalidRequestException.timedOut(
        "the rest of the request did not arrive within the idle timeout");
  }
}
