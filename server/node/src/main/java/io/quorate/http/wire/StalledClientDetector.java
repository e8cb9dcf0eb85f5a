package io.quorate.http.wire;

import io.netty.channel.ChannelHandlerContext;
import java.util.function.ToLongFunction;

/**
 * Closes a connection whose client has read no response bytes for the timeout, or up to a quarter
 * longer. Owned by the connection's event loop.
 */
final class StalledClientDetector {

  private static final int CHECKS = 4;

  private final ToLongFunction<ChannelHandlerContext> unsentBytes;
  private final RepeatedCheck checks;

  /** Total bytes written to the channel. */
  private long writtenBytes;

  /** Bytes sent as of the last check, minus the outbound buffer's per-entry overhead. */
  private long sentBytes;

  /** Consecutive checks without progress. */
  private int stalledChecks;

  /**
   * @param unsentBytes returns the bytes written to the channel but not yet sent
   */
  StalledClientDetector(long timeoutNanos, ToLongFunction<ChannelHandlerContext> unsentBytes) {
    this.unsentBytes = unsentBytes;
    this.checks = new RepeatedCheck(timeoutNanos / CHECKS, this::check);
  }

  /** Records bytes written to the channel but not yet flushed. */
  void recordWritten(long bytes) {
    writtenBytes += bytes;
  }

  /** Monitors the client until the unsent bytes have drained. */
  void watch(ChannelHandlerContext ctx, long unsent) {
    if (!checks.isRunning()) {
      stalledChecks = 0;
      sentBytes = writtenBytes - unsent;
      checks.start(ctx);
    }
  }

  private boolean check(ChannelHandlerContext ctx) {
    long unsent = unsentBytes.applyAsLong(ctx);
    long sent = writtenBytes - unsent;
    stalledChecks = sent > sentBytes ? 0 : stalledChecks + 1;
    sentBytes = sent;
    if (unsent > 0 && stalledChecks >= CHECKS) {
      LingeringCloseHandler.abort(ctx.channel());
      return false;
    }
    return unsent > 0;
  }

  /** Stops monitoring a closed connection. */
  void end() {
    checks.stop();
  }
}
