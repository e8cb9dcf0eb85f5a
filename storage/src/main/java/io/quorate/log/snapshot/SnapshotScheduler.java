package io.quorate.log.snapshot;

/**
 * Decides when a snapshot is due, and keeps position, size and version of the newest one. Any
 * thread.
 */
public final class SnapshotScheduler {

  private static final long RETRY_NANOS = 10_000_000_000L;

  private final long snapshotBytes;
  private boolean inProgress;

  /** Whether the last snapshot was aborted. */
  private boolean aborted;

  private long retryAtNanos;

  /** Log position of the newest snapshot. Its size and last version follow. */
  private long position;

  private long bytes;
  private long version;

  public SnapshotScheduler(long snapshotBytes) {
    this.snapshotBytes = snapshotBytes;
  }

  public synchronized boolean isDue(long logPosition, long nowNanos) {
    return !inProgress
        && logPosition - position > Math.max(snapshotBytes, bytes)
        && !(aborted && nowNanos - retryAtNanos < 0);
  }

  public synchronized void begun() {
    if (inProgress) {
      throw new IllegalStateException("a snapshot is already in progress");
    }
    inProgress = true;
  }

  public synchronized void completed(SnapshotFile.Summary newest) {
    inProgress = false;
    aborted = false;
    position = newest.head().position();
    bytes = newest.bytes();
    version = newest.head().state().lastVersion();
  }

  public synchronized void aborted(long nowNanos) {
    inProgress = false;
    aborted = true;
    retryAtNanos = nowNanos + RETRY_NANOS;
  }

  public synchronized long version() {
    return version;
  }

  public synchronized long bytes() {
    return bytes;
  }
}
