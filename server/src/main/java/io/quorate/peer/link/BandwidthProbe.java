package io.quorate.peer.link;

import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.quorate.peer.format.ReplicationFormat;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Finds out whether a link transfers a number of bytes in time, by sending them as the bodies of
 * pings. Owned by the core's loop.
 */
final class BandwidthProbe implements LinkConnectionHandler.Exchange {
  static final int PING_BYTES = 256 << 10;
  static final int MAX_IN_FLIGHT = 8;

  private final LinkPool pool;
  private final long timeoutNanos;
  private final int pings;
  private final byte[] body = new byte[PING_BYTES];
  private final CompletableFuture<Boolean> result = new CompletableFuture<>();
  private int sent;
  private int responses;

  /**
   * @param pool closed when the probe ends
   */
  BandwidthProbe(LinkPool pool, int bytes, long timeoutNanos) {
    this.pool = pool;
    this.timeoutNanos = timeoutNanos;
    this.pings = (bytes + PING_BYTES - 1) / PING_BYTES;
    new SplittableRandom().nextBytes(body); // a tunnel may compress its traffic
  }

  /** Completes with whether all bytes have arrived before the timeout. */
  CompletableFuture<Boolean> run(EventLoop loop) {
    loop.schedule(() -> complete(false), timeoutNanos, TimeUnit.NANOSECONDS);
    sendPings();
    return result;
  }

  private void sendPings() {
    while (!result.isDone() && sent < Math.min(pings, responses + MAX_IN_FLIGHT)) {
      sent++;
      pool.send(LinkPool.Stream.DATA, ReplicationFormat.PING, Unpooled.wrappedBuffer(body), this);
    }
  }

  private void complete(boolean passed) {
    if (result.complete(passed)) {
      pool.closeAll();
    }
  }

  @Override
  public long timeoutNanos() {
    return timeoutNanos;
  }

  @Override
  public void onResponse(LinkResponse response) {
    responses++;
    if (response.status() != 200) {
      complete(false);
    } else if (responses == pings) {
      complete(true);
    } else {
      sendPings();
    }
  }

  @Override
  public void failed(Throwable cause) {
    complete(false);
  }
}
