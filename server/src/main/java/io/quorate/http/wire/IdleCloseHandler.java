package io.quorate.http.wire;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.quorate.http.exchange.Traffic;
import io.quorate.http.request.BrokenRequest;
import io.quorate.http.request.RequestDecoder;

/**
 * Closes a connection that has been idle for the time limit, or up to a quarter longer. Idle means:
 * no head of a request was completed, nothing of a body came, no request waited for its answer and
 * no answer was on its way. A request that has begun is refused first. A connection that has
 * carried a request and waits for the next may idle half as long again, which is more than its
 * client was told. Leaders use some of their connections rarely, so one that has carried a request
 * of a leader may idle ten times as long.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails is seen as the channel closing
public final class IdleCloseHandler extends ChannelInboundHandlerAdapter {

  private static final int CHECKS = 4;
  private static final int LINK_CHECKS = 10 * CHECKS;

  /** Half as long again, for clients that send about as often as they may idle. */
  private static final int CHECKS_AFTER_ANSWERS = CHECKS + CHECKS / 2;

  private final RequestDecoder decoder;
  private final HttpPipeliningHandler order;
  private final Traffic traffic;
  private final RepeatedCheck checks;

  /** Checks in a row that found the connection idle. */
  private int quietChecks;

  /** What {@link Traffic#parts} was at the last check. */
  private long partsSeen;

  /**
   * @param idleNanos how long a connection may idle
   */
  public IdleCloseHandler(RequestDecoder decoder, HttpPipeliningHandler order, Traffic traffic, long idleNanos) {
    this.decoder = decoder;
    this.order = order;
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
    ctx.fireChannelInactive();
  }

  /** Whether the connection may stay open; closes it if not. */
  private boolean isInUse(ChannelHandlerContext ctx) {
    boolean busy = order.awaitsAnswer() || order.isSending(ctx);
    boolean received = traffic.parts() != partsSeen;
    partsSeen = traffic.parts();
    quietChecks = busy ? 0 : received ? 1 : quietChecks + 1;
    if (quietChecks > (traffic.isOfLeader() ? LINK_CHECKS : CHECKS)
        && (decoder.giveUp(idle()) || !mayBeUsedAgain())) {
      ctx.close();
      return false;
    }
    return true;
  }

  /** A client that was told how long it may idle may be about to send its next request. */
  private boolean mayBeUsedAgain() {
    return traffic.parts() > 0 && quietChecks <= CHECKS_AFTER_ANSWERS;
  }

  private static BrokenRequest idle() {
    return BrokenRequest.late("the rest of the request did not arrive within the idle timeout");
  }
}
