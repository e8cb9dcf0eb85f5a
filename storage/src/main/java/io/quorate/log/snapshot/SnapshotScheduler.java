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
    return mayBegin(nowNanos) && logPosition - position > Math.max(snapshotBytes, bytes);
  }

  /**
   * Whether a snapshot is due early, because the log has an interrupted transfer and is larger than
   * the data. Further attempts could fill a small disk before the usual size is reached.
   */
  public synchronized boolean isDueAfterInterruption(
      long logPosition, long dataBytes, long nowNanos) {
    return mayBegin(nowNanos) && logPosition - position > Math.min(snapshotBytes, dataBytes);
  }

  private boolean mayBegin(long nowNanos) {
    return !inProgress && !(aborted && nowNanos - retryAtNanos < 0);
  }

  /**
   * The position that the log should not pass before the next snapshot is complete. It leaves space
   * for a transfer of all data, and for as many writes meanwhile.
   */
  public synchronized long limitPosition(long dataBytes) {
    return position + snapshotBytes + 2 * Math.max(Math.max(snapshotBytes, bytes), dataBytes);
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
