package io.quorate.core.health;

/**
 * Measures one follower's progress: how much it has taken, how long ago, and at what rate it
 * catches up. Replies to heartbeats are no progress, because a hung follower sends them, too.
 */
public final class ProgressMeter {

  /** The bytes of all writes and chunks that the follower has acknowledged. Never decreases. */
  private long deliveredBytes;

  /** Invariant: at least {@link #sinceProgressNanos}. */
  private long sinceAcknowledgedNanos;

  private long sinceProgressNanos;

  /**
   * Whether the link has failed since the follower last acknowledged anything. The part of a
   * request that arrives is then no progress, since a request that always fails would arrive for
   * ever.
   */
  private boolean linkFailed;

  /** The rate is these bytes in this time. Both decay, so that recent deliveries weigh more. */
  private double rateBytes;

  private double rateNanos;

  /** {@link #deliveredBytes} when the rate was last updated, and the time since then. */
  private long measuredBytes;

  private long unmeasuredNanos;

  /** The follower has acknowledged a write that it had not acknowledged before. */
  public void onWritesAcknowledged(long bytes) {
    sinceAcknowledgedNanos = 0;
    onChunkAcknowledged(bytes);
  }

  public void onChunkAcknowledged(long bytes) {
    deliveredBytes += bytes;
    onReturned();
  }

  /** The follower replies as a new process or after a silence, and gets time for a first step. */
  public void onReturned() {
    sinceProgressNanos = 0;
    linkFailed = false;
  }

  /** Another part of a large request has arrived at the follower. */
  public void onTransferProgress() {
    if (!linkFailed) {
      sinceProgressNanos = 0;
    }
  }

  public void onLinkFailed() {
    linkFailed = true;
  }

  /**
   * @param elapsedNanos the time since the last tick, without pauses of the leader
   * @param backlogged whether the follower has had work throughout. The rate of any other follower
   *     shows only how much the clients write
   * @param memoryNanos after this time, a delivery has lost about half of its weight in the rate
   */
  void tick(long elapsedNanos, boolean backlogged, long memoryNanos) {
    sinceAcknowledgedNanos += elapsedNanos;
    sinceProgressNanos += elapsedNanos;
    unmeasuredNanos += elapsedNanos;
    if (backlogged && deliveredBytes == measuredBytes) {
      return;
    }
    if (backlogged) {
      double kept = (double) memoryNanos / (memoryNanos + unmeasuredNanos);
      rateBytes = kept * rateBytes + (double) (deliveredBytes - measuredBytes);
      rateNanos = kept * rateNanos + (double) unmeasuredNanos;
    } else {
      rateBytes = 0;
      rateNanos = 0;
    }
    measuredBytes = deliveredBytes;
    unmeasuredNanos = 0;
  }

  public long deliveredBytes() {
    return deliveredBytes;
  }

  /** The time since the follower last acknowledged a write. */
  long sinceAcknowledgedNanos() {
    return sinceAcknowledgedNanos;
  }

  /** The time since the follower last took a write, a chunk or a part of either, or returned. */
  long sinceProgressNanos() {
    return sinceProgressNanos;
  }

  /**
   * How long the follower needs for this many bytes; 0 until its rate has been measured so long.
   */
  long nanosFor(long bytes, long measuredForNanos) {
    return rateNanos < measuredForNanos ? 0 : (long) (rateNanos * (double) bytes / rateBytes);
  }
}
