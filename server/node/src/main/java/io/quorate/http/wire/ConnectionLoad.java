package io.quorate.http.wire;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.quorate.http.exchange.ConnectionActivity;

/**
 * Accounts one connection's requests, input and response bytes to the node's totals. Owned by the
 * connection's event loop.
 */
final class ConnectionLoad {

  /** An ordinary head or response. */
  private static final long MAX_HARMLESS_BYTES = 4 << 10;

  private final NodeLoad load;
  private final ConnectionActivity traffic;
  private final StalledClientDetector stallDetector;

  /** This connection's contribution to the node's totals. */
  private int requests;

  private long heldBytes;
  private long unsentBytes;
  private long headBytes;
  private long inputBytes;

  /** Whether the connection has retained more since {@link #exceedsMemory} was last called. */
  private boolean hasGrown;

  /** Unsent bytes that are exempt from the node's totals, because another limit covers them. */
  private long exemptBytes;

  /** Bytes of a partly written response that are not yet written to the channel. */
  private long unwrittenBytes;

  /** Whether a listener is waiting for the outbound buffer to drain. */
  private boolean awaitsSent;

  private boolean ended;

  /**
   * @param stallTimeoutNanos how long a client may go without reading any of its responses
   */
  ConnectionLoad(NodeLoad load, ConnectionActivity traffic, long stallTimeoutNanos) {
    this.traffic = traffic;
    this.load = load;
    this.stallDetector = new StalledClientDetector(stallTimeoutNanos, this::countUnsent);
  }

  /** Records bytes written to the channel but not yet flushed. */
  void recordWritten(long bytes) {
    stallDetector.recordWritten(bytes);
  }

  /** Sets how many bytes of the current response are not yet written to the channel. */
  void setUnwritten(long bytes) {
    if (bytes != unwrittenBytes && !ended) {
      load.addResponseBytes(bytes - unwrittenBytes);
      addResponseBuffers(bytes - unwrittenBytes);
      unwrittenBytes = bytes;
    }
  }

  /**
   * @param open requests whose response is pending or queued behind another
   * @param held bytes of the queued responses
   */
  void setPending(int open, long held) {
    if (open != requests && !ended) {
      load.addRequests(open - requests);
      requests = open;
    }
    if (held != heldBytes && !ended) {
      load.addResponseBytes(held - heldBytes);
      addResponseBuffers(held - heldBytes);
      heldBytes = held;
    }
  }

  /**
   * @param head the heap of the request head that is being received, or whose body is
   * @param input the buffer of input that is not decoded yet
   */
  void setInput(long head, long input) {
    if ((head != headBytes || input != inputBytes) && !ended) {
      load.addInput(head - headBytes, input - inputBytes);
      addRetained(head - headBytes + input - inputBytes);
      headBytes = head;
      inputBytes = input;
    }
  }

  private void addResponseBuffers(long delta) {
    load.addResponseBuffers(delta);
    addRetained(delta);
  }

  private void addRetained(long delta) {
    traffic.addRetained(delta);
    hasGrown |= delta > 0;
  }

  /**
   * Whether the connection has to be closed, because it takes more although the node is overdrawn.
   * The {@link ConnectionEvictor} would come too late for thousands of connections that do so at
   * once.
   */
  boolean exceedsMemory() {
    boolean grown = hasGrown;
    hasGrown = false;
    return grown
        && traffic.retainedBytes() > MAX_HARMLESS_BYTES
        && !traffic.isUsedByLeader()
        && load.isOverdrawn();
  }

  /** Counts the bytes that the socket did not accept. Call after each flush. */
  void flushed(ChannelHandlerContext ctx) {
    countUnsent(ctx);
    if (unsentBytes > 0 && !awaitsSent && !ended) {
      awaitsSent = true;
      // The listener runs in the middle of a write, when the written bytes still count as unsent.
      ctx.writeAndFlush(Unpooled.EMPTY_BUFFER)
          .addListener(sent -> ctx.executor().execute(() -> allSent(ctx)));
    }
    if (unsentBytes > 0 && !ended) {
      stallDetector.watch(ctx, unsentBytes);
    }
  }

  /** The bytes of the responses that have left the queue, and that the socket has not accepted. */
  long sendingBytes() {
    return unwrittenBytes + unsentBytes;
  }

  /** Whether response bytes are waiting in the outbound buffer. */
  boolean isSending(ChannelHandlerContext ctx) {
    return unsent(ctx) > 0;
  }

  private void allSent(ChannelHandlerContext ctx) {
    awaitsSent = false;
    if (!ended) {
      flushed(ctx);
    }
  }

  private long countUnsent(ChannelHandlerContext ctx) {
    count(unsent(ctx));
    return unsentBytes;
  }

  private void count(long unsent) {
    if (unsent != unsentBytes && !ended) {
      load.addResponseBytes(shared(unsent) - shared(unsentBytes));
      addResponseBuffers(unsent - unsentBytes);
      unsentBytes = unsent;
    }
  }

  private long shared(long unsent) {
    return Math.max(0, unsent - exemptBytes);
  }

  /** Exempts this many unsent bytes from the node's totals. */
  void exempt(long bytes) {
    long before = shared(unsentBytes);
    exemptBytes = bytes;
    load.addResponseBytes(shared(unsentBytes) - before);
  }

  private static long unsent(ChannelHandlerContext ctx) {
    ChannelOutboundBuffer buffer = ctx.channel().unsafe().outboundBuffer();
    return buffer == null ? 0 : buffer.totalPendingWriteBytes() - buffer.currentProgress();
  }

  /** Removes a closed connection's contribution. */
  void end() {
    setPending(0, 0);
    setUnwritten(0);
    setInput(0, 0);
    count(0);
    ended = true;
    stallDetector.end();
  }
}
