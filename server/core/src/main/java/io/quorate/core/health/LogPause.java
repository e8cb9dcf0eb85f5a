package io.quorate.core.health;

import io.quorate.core.data.Disk;
import io.quorate.core.state.NodeState;

/**
 * Measures for how long a log has kept a write waiting although it has nothing to persist and its
 * disk is not full, as behind a snapshot. No fsync is slow then. Owned by {@link DiskMonitor}.
 */
final class LogPause {
  private static final long NOT_PAUSED = Long.MIN_VALUE;

  /** The capacity that was too small. The pause outlasts the write that has found that out. */
  private long freeBytes = NOT_PAUSED;

  private long lastVersion;
  private long nanos;

  /** The disk's count of background bytes when the pause began. */
  private long backgroundBytesBefore;

  /**
   * @param writeWaits whether a write waits for capacity in the log
   * @param idleNanos for how long the log has had nothing to persist since the previous call
   */
  void tick(NodeState state, boolean writeWaits, long idleNanos) {
    Disk disk = state.disk();
    // At the first tick, the capacity may have grown since the write was tried. Only a write that
    // still waits at the second shows that this capacity is too small.
    boolean confirmed = writeWaits || nanos > 0;
    long free = disk.freeBytes();
    // Between two ticks, writes may have used up all the capacity that was added.
    boolean gained = free > freeBytes || (free == freeBytes && state.lastVersion() != lastVersion);
    lastVersion = state.lastVersion();
    if (confirmed && !gained && !disk.isFull()) {
      freeBytes = free;
      nanos += idleNanos;
    } else {
      freeBytes = writeWaits ? free : NOT_PAUSED;
      nanos = 0;
      backgroundBytesBefore = disk.backgroundBytesWritten();
    }
  }

  /** How much of a snapshot or a new segment the disk has written during the pause. */
  long backgroundBytes(Disk disk) {
    return disk.backgroundBytesWritten() - backgroundBytesBefore;
  }

  long nanos() {
    return nanos;
  }
}
