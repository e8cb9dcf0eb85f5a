package io.quorate.peer.link;

import io.netty.buffer.Unpooled;
import io.quorate.peer.format.ReplicationFormat;
import io.quorate.peer.link.LinkPool.Stream;
import java.util.concurrent.TimeUnit;

/**
 * Pings one node to measure the {@link NetworkRoundTrip}. Pings also open the connection for
 * appends before a write needs it, and keep it open. Owned by the core's loop.
 */
final class Pinger implements LinkConnectionHandler.Exchange {

  private static final long BUSY_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long IDLE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LinkPool pool;
  private final NetworkRoundTrip roundTrip;
  private final long timeoutNanos;
  private long sentNanos = System.nanoTime();
  private boolean inFlight;

  /** Whether a batch was sent since the latest ping. */
  private boolean busy;

  /** Whether the latest ping got no response from a node. */
  private boolean failing;

  Pinger(LinkPool pool, NetworkRoundTrip roundTrip, long timeoutNanos) {
    this.pool = pool;
    this.roundTrip = roundTrip;
    this.timeoutNanos = timeoutNanos;
  }

  void onBatch() {
    busy = true;
  }

  /** Sends a ping if one is due. */
  void tick(long nowNanos) {
    boolean urgent = !failing && (roundTrip.isUncertain() || !pool.isOpen(Stream.DATA));
    if (inFlight
        || (!urgent && nowNanos - sentNanos < (busy ? BUSY_INTERVAL_NANOS : IDLE_INTERVAL_NANOS))) {
      return;
    }
    inFlight = true;
    busy = false;
    sentNanos = nowNanos;
    // Behind an append, the response would wait for the follower's disk.
    Stream stream = pool.isBusy(Stream.DATA) ? Stream.NONE : Stream.DATA;
    pool.send(stream, ReplicationFormat.PING, Unpooled.EMPTY_BUFFER, this);
  }

  @Override
  public long timeoutNanos() {
    return timeoutNanos;
  }

  @Override
  public void sending() {
    sentNanos = System.nanoTime();
  }

  @Override
  public void onResponse(LinkResponse response) {
    inFlight = false;
    failing = response.status() != 200;
    if (!failing) {
      roundTrip.add(System.nanoTime() - sentNanos);
    }
  }

  /** Only heartbeats and transfers decide whether the node is lost. */
  @Override
  public void failed(Throwable cause) {
    inFlight = false;
    failing = true;
  }
}
