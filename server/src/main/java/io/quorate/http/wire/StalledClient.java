package io.quorate.http.wire;

import io.netty.channel.ChannelHandlerContext;
import java.util.function.ToLongFunction;

/**
 * Closes a connection whose client has read nothing of its answers for the time limit, or up to a
 * quarter longer. Owned by the connection's loop.
 */
final class StalledClient {

  private static final int CHECKS = 4;

  private final ToLongFunction<ChannelHandlerContext> unsentBytes;
  private final RepeatedCheck checks;

  /** Bytes ever handed to the socket. */
  private long handedBytes;

  /** How many of them the client had taken at the last check, less what the queue itself adds. */
  private long takenBytes;

  /** Checks in a row that found nothing taken. */
  private int quietChecks;

  /**
   * @param unsentBytes bytes that were handed to the socket and are not sent yet
   */
  StalledClient(long answerNanos, ToLongFunction<ChannelHandlerContext> unsentBytes) {
    this.unsentBytes = unsentBytes;
    this.checks = new RepeatedCheck(answerNanos / CHECKS, this::check);
  }

  /** These bytes are handed to the socket, to be flushed. */
  void handOver(long bytes) {
    handedBytes += bytes;
  }

  /** The socket did not take all: watches the client until it has. */
  void watch(ChannelHandlerContext ctx, long unsent) {
    if (!checks.isRunning()) {
      quietChecks = 0;
      takenBytes = handedBytes - unsent;
      checks.start(ctx);
    }
  }

  private boolean check(ChannelHandlerContext ctx) {
    long unsent = unsentBytes.applyAsLong(ctx);
    long taken = handedBytes - unsent;
    quietChecks = taken > takenBytes ? 0 : quietChecks + 1;
    takenBytes = taken;
    if (unsent > 0 && quietChecks >= CHECKS) {
      LingeringCloseHandler.cut(ctx.channel());
      return false;
    }
    return unsent > 0;
  }

  /** The connection is gone. */
  void end() {
    checks.stop();
  }
}
