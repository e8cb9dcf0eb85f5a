package io.quorate.http.wire;

import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.ArrayList;
import java.util.List;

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

  /**
   * The accepted connections that may still wait for another event loop, so that the limit does not
   * know of them yet. Owned by the listening channel's loop.
   */
  private final List<Channel> handedOver = new ArrayList<>();

  public AcceptBatches(ConnectionLimit limit) {
    this.limit = limit;
  }

  /** The handler that the listening channel needs, before the one that hands connections over. */
  public ChannelHandler handler() {
    return new ChannelInboundHandlerAdapter() {
      @Override
      public void channelRead(ChannelHandlerContext context, Object accepted) {
        handedOver.add((Channel) accepted);
        context.fireChannelRead(accepted);
      }
    };
  }

  @Override
  public ExtendedHandle newHandle() {
    return new Batch();
  }

  private final class Batch extends MaxMessageHandle {
    private int remaining;

    @Override
    public void reset(ChannelConfig config) {
      super.reset(config);
      // A connection that fails on its way is closed, and never reaches the limit.
      handedOver.removeIf(connection -> connection.isRegistered() || !connection.isOpen());
      int fitting = limit.freeConnections(MAX_BATCH);
      remaining = Math.max(fitting, EXCESS_BATCH) - handedOver.size();
    }

    /** Called after each accepted connection. The transport stops by itself when none waits. */
    @Override
    public boolean continueReading(UncheckedBooleanSupplier maybeMoreData) {
      return --remaining > 0;
    }

    /** A listening channel allocates no buffer. */
    @Override
    public int guess() {
      return 0;
    }
  }
}
