package io.quorate.replication;

import io.quorate.core.handle.DiskHandle;
import io.quorate.replication.api.HealthProblem;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Publishes the core's verdict on the speed of this node's disk to all threads. */
final class DiskHealth {

  /** However short the timeouts are, a faster fsync is not slow. Ticks could not measure it. */
  private static final long MIN_SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** A write waits for the fsync that is running, and then for its own. */
  private static final int FSYNCS_PER_WRITE = 2;

  private final DiskHandle monitor;

  /** How long an fsync takes; 0 unless the disk is slow. */
  private volatile long slowFsyncNanos;

  /** How long the latest fsync took, or the current one has taken. */
  private volatile long latestFsyncNanos;

  private volatile boolean logPaused;

  /** Also makes the monitor count every disk as slow on which default writes could time out. */
  DiskHealth(DiskHandle monitor, long writeTimeoutNanos) {
    this.monitor = monitor;
    long slowNanos = Math.min(monitor.slowNanos(), writeTimeoutNanos / FSYNCS_PER_WRITE);
    monitor.setSlowNanos(Math.max(MIN_SLOW_NANOS, slowNanos));
  }

  /** Runs on the core's loop, after each tick. */
  void refresh() {
    logPaused = monitor.isLogPaused();
    slowFsyncNanos = monitor.speed().isSlow() ? monitor.waitNanos() : 0;
    latestFsyncNanos = monitor.latestWaitNanos();
  }

  Optional<HealthProblem> problem() {
    if (logPaused) {
      return Optional.of(
          HealthProblem.Kind.DISK_SLOW.because(
              "the disk of DATA_DIR is slow: writes wait for a snapshot or a new segment"));
    }
    long nanos = slowFsyncNanos;
    return nanos == 0
        ? Optional.empty()
        : Optional.of(
            HealthProblem.Kind.DISK_SLOW.because(
                "the disk of DATA_DIR is slow: an fsync takes about "
                    + TimeUnit.NANOSECONDS.toMillis(nanos)
                    + " ms"));
  }

  /** The problem, if the disk is so slow that writes with this timeout fail. */
  Optional<HealthProblem> problemForWrites(long timeoutNanos) {
    return logPaused || FSYNCS_PER_WRITE * latestFsyncNanos > timeoutNanos
        ? problem()
        : Optional.empty();
  }
}
