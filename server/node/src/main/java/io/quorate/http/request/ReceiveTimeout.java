package io.quorate.http.request;

import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.Future;
import io.quorate.http.exchange.HttpOptions;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Limits the time to receive a head and a body, each measured from its first byte, so trickling
 * bytes do not extend it. Peer bodies get ten times as long for every 16 KiB, because they may be
 * large and cross a slow link. Owned by the connection's event loop.
 */
public final class ReceiveTimeout {

  private static final int PEER_FACTOR = 10;
  private static final int PEER_PROGRESS_BYTES = 16 << 10;

  private enum Phase {
    NONE,
    HEAD,
    BODY
  }

  private final HttpOptions.Timeouts timeouts;
  private final Consumer<InvalidRequestException> onTimeout;

  private Phase phase = Phase.NONE;

  /** Bytes received since the timer started. */
  private long receivedBytes;

  /** Null if and only if no timer is running. */
  private @Nullable Future<?> timer;

  /**
   * @param onTimeout called with the error for the client when the timer expires
   */
  ReceiveTimeout(HttpOptions.Timeouts timeouts, Consumer<InvalidRequestException> onTimeout) {
    this.timeouts = timeouts;
    this.onTimeout = onTimeout;
  }

  /** Starts the head timer unless it is already running. */
  void head(ChannelHandlerContext ctx) {
    start(ctx, Phase.HEAD, timeouts.headNanos(), "the head of the request");
  }

  /**
   * Starts the body timer unless it is already running, or restarts it if a peer makes progress.
   */
  void body(ChannelHandlerContext ctx, boolean fromPeer, int bytes) {
    receivedBytes += bytes;
    if (fromPeer && receivedBytes >= PEER_PROGRESS_BYTES) {
      cancel();
    }
    start(
        ctx,
        Phase.BODY,
        fromPeer ? PEER_FACTOR * timeouts.bodyNanos() : timeouts.bodyNanos(),
        "the body");
  }

  /** Cancels the timer, because nothing is partially received or another timer is starting. */
  void cancel() {
    Future<?> scheduled = timer;
    if (scheduled != null) {
      scheduled.cancel(false);
      timer = null;
      phase = Phase.NONE;
    }
  }

  private void start(ChannelHandlerContext ctx, Phase next, long nanos, String name) {
    if (phase == next) {
      return;
    }
    cancel();
    phase = next;
    receivedBytes = 0;
    timer = ctx.executor().schedule(() -> expire(name, nanos), nanos, TimeUnit.NANOSECONDS);
  }

  private void expire(String name, long nanos) {
    cancel();
    onTimeout.accept(
        InvalidRequestException.timedOut(
            name
                + " was not complete "
                + TimeUnit.NANOSECONDS.toMillis(nanos)
                + " ms after its first byte, which is the limit"));
  }
}
