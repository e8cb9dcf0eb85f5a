package io.quorate.http.wire;

import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Runs a check on a connection at intervals. Owned by the connection's event loop. */
final class RepeatedCheck {

  private final long intervalNanos;
  private final Predicate<ChannelHandlerContext> check;

  /** Null while the check is stopped. */
  private @Nullable Future<?> next;

  /**
   * @param check returns whether to run again
   */
  RepeatedCheck(long intervalNanos, Predicate<ChannelHandlerContext> check) {
    this.intervalNanos = intervalNanos;
    this.check = check;
  }

  boolean isRunning() {
    return next != null;
  }

  /** Schedules the first check after one interval. */
  void start(ChannelHandlerContext ctx) {
    next = ctx.executor().schedule(() -> run(ctx), intervalNanos, TimeUnit.NANOSECONDS);
  }

  private void run(ChannelHandlerContext ctx) {
    next = null;
    if (check.test(ctx)) {
      start(ctx);
    }
  }

  void stop() {
    Future<?> scheduled = next;
    if (scheduled != null) {
      scheduled.cancel(false);
      next = null;
    }
  }
}
