package io.quorate.http.wire;

import io.netty.channel.ChannelConfig;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;

/**
 * Decides how many connections a listening channel accepts in one iteration of its event loop.
 * Netty's epoll transport would accept one, whatever its {@code maxMessagesPerRead}. An iteration
 * that serves thousands of connections takes a tenth of a second, so a new one would wait for
 * seconds, even if it brings a renewal, a health check or a follower.
 */
public final class AcceptBatches extends DefaultMaxMessagesRecvByteBufAllocator {
  /**
   * Applies at the connection limit. Each excess connection takes a file descriptor, and must be
   * able to send its first request before later ones evict it.
   */
  private static final int EXCESS_BATCH = 16;

  /** Bounds the time for which the open connections and the timers wait. */
  private static final int MAX_BATCH = 1024;

  private final ConnectionLimit limit;

  public AcceptBatches(ConnectionLimit limit) {
    this.limit = limit;
  }

  @Override
  public ExtendedHandle newHandle() {
    return new Batch();
  }

  private final class Batch extends MaxMessageHandle {
    private long accepted;
    private long remaining;

    @Override
    public void reset(ChannelConfig config) {
      super.reset(config);
      // The limit does not know yet of connections that wait for another event loop.
      long uncounted = Math.max(0, accepted - limit.counted());
      int fitting = limit.freeConnections(MAX_BATCH);
      remaining = Math.max(fitting, EXCESS_BATCH) - uncounted;
    }

    /** Called after each accepted connection. The transport stops by itself when none waits. */
    @Override
    public boolean continueReading(UncheckedBooleanSupplier maybeMoreData) {
      accepted++;
      return --remaining > 0;
    }

    /** A listening channel allocates no buffer. */
    @Override
    public int guess() {
      return 0;
    }
  }
}
