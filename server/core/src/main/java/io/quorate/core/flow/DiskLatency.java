package io.quorate.core.flow;

import io.quorate.core.message.DiskSpeed;
import io.quorate.core.replicate.FollowerProgress;
import io.quorate.core.state.Backlog;

/**
 * Measures how long a follower with a slow disk takes to acknowledge a write that has not queued
 * behind much data. Holding writes back cannot shorten that time, so {@link ReplicationPace} takes
 * it for distance. Heartbeats do not show it, because their replies do not wait for a slow disk.
 */
final class DiskLatency {
  /** Up to so many unacknowledged bytes are no queue: twice what back pressure always allows. */
  private static final long UNQUEUED_BYTES = 128 << 10;

  private static final long NO_VERSION = 0;

  /** The version that is being timed. */
  private long version = NO_VERSION;

  private long sinceNanos;

  /**
   * The writes after this version count as its queue. A single write is none, whatever its size.
   */
  private long queueBase;

  private long nanos;

  void tick(FollowerProgress follower, Backlog backlog, long nowNanos) {
    if (follower.health().diskSpeed() == DiskSpeed.NORMAL) {
      version = NO_VERSION;
      nanos = 0;
      return;
    }
    long base = follower.base();
    if (version != NO_VERSION && base >= version) {
      // A queue must not lengthen the latency, or the longer one would allow a longer queue.
      // Later writes count too, if the disk has persisted them in the same step.
      boolean unqueued = backlog.bytesBetween(queueBase, base) <= UNQUEUED_BYTES;
      nanos = unqueued ? nowNanos - sinceNanos : Math.min(nanos, nowNanos - sinceNanos);
      version = NO_VERSION;
    }
    if (version == NO_VERSION && base < backlog.last()) {
      version = backlog.last();
      sinceNanos = nowNanos;
      queueBase = version == base + 1 ? version : base;
    }
  }

  /** The latency; 0 while the disk is fast. */
  long nanos() {
    return nanos;
  }
}
