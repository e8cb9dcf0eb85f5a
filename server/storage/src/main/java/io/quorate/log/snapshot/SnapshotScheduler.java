package io.quorate.log.snapshot;

/**
 * Decides when a snapshot is due, and keeps position, size and version of the newest one. Any
 * thread.
 */
public final class SnapshotScheduler {

  private static final long RETRY_NANOS = 10_000_000_000L;

  /** More rounds of turns make snapshots less early, but bring those of two nodes closer. */
  private static final int MIN_ROUNDS_PER_INTERVAL = 4;

  private final long snapshotBytes;
  private boolean inProgress;

  /** Whether the last snapshot was aborted. */
  private boolean aborted;

  private long retryAtNanos;

  /** Log position of the newest snapshot. Its size and last version follow. */
  private long position;

  private long bytes;
  private long version;

  /** The disk space to keep free for the next snapshot. */
  private long nextBytes;

  /** No space is kept free until the log has grown by more than this since the last snapshot. */
  private long unreservedLogBytes;

  /** The size of the files that the snapshot in progress replaces. */
  private long replacedBytes;

  public SnapshotScheduler(long snapshotBytes) {
    this.snapshotBytes = snapshotBytes;
  }

  public synchronized boolean isDue(long logPosition, long nowNanos) {
    return mayBegin(nowNanos) && logPosition - position > intervalBytes();
  }

  private long intervalBytes() {
    return Math.max(snapshotBytes, bytes);
  }

  /**
   * Whether a snapshot is due early, because this node has no further turn before {@link #isDue}.
   * The logs of a cluster grow alike, so all nodes would otherwise be slow at the same time.
   *
   * @param uncountedBytes moves the deadline, and leaves the length of the turns as it is
   */
  public synchronized boolean isDueInTurn(
      SnapshotTurn turn, long logPosition, long uncountedBytes, long lastVersion, long nowNanos) {
    long grownBytes = logPosition - position;
    long countedBytes = bytes == 0 ? turn.firstInterval(snapshotBytes) : intervalBytes();
    long roundBytes = countedBytes / MIN_ROUNDS_PER_INTERVAL;
    long dueBytes = countedBytes + uncountedBytes;
    if (!mayBegin(nowNanos) || grownBytes <= dueBytes - roundBytes) {
      return false;
    }
    // An estimate, which assumes that the writes keep their average size.
    double versionsPerByte = (double) (lastVersion - version) / grownBytes;
    long deadline = version + Math.round(versionsPerByte * dueBytes);
    return grownBytes > dueBytes
        || turn.isLastBefore(deadline, lastVersion, Math.round(versionsPerByte * roundBytes));
  }

  /**
   * Whether a snapshot is due early, because the log has an interrupted transfer and is larger than
   * the data. Further attempts could fill a small disk before the usual size is reached.
   */
  public synchronized boolean isDueAfterInterruption(
      long logPosition, long dataBytes, long nowNanos) {
    return mayBegin(nowNanos) && logPosition - position > Math.min(snapshotBytes, dataBytes);
  }

  /** Whether no snapshot is in progress, and none was aborted a moment ago. */
  public synchronized boolean mayBegin(long nowNanos) {
    return !inProgress && !(aborted && nowNanos - retryAtNanos < 0);
  }

  /**
   * The position that the log should not pass before the next snapshot is complete. It leaves space
   * for a transfer of all data, and for as many writes meanwhile.
   */
  public synchronized long limitPosition(long dataBytes) {
    return position + snapshotBytes + 2 * Math.max(intervalBytes(), dataBytes);
  }

  /**
   * How far a snapshot may be postponed: to the log's limit for an empty store. A few deletes can
   * empty the store at any moment, and the bound on disk use then falls with it.
   */
  public synchronized long maxPostponementBytes() {
    return limitPosition(0) - position - intervalBytes();
  }

  /** Reserves disk space for the next snapshot, once the log has grown by more than logBytes. */
  public synchronized void expectNext(long fileBytes, long logBytes) {
    nextBytes = fileBytes;
    unreservedLogBytes = logBytes;
  }

  /**
   * The disk space to keep free for the next snapshot. One that is in progress has its own
   * reservation, and leaves the space of the files that it replaces to the next.
   */
  public synchronized long nextBytes(long logPosition) {
    if (logPosition - position <= unreservedLogBytes) {
      return 0;
    }
    return inProgress ? Math.max(0, nextBytes - replacedBytes) : nextBytes;
  }

  /** Whether the last snapshot that has ended was aborted. */
  public synchronized boolean wasAborted() {
    return aborted;
  }

  /**
   * A snapshot has begun.
   *
   * @param sealedBytes the size of the segments that the snapshot replaces
   */
  public synchronized void begun(long sealedBytes) {
    if (inProgress) {
      throw new IllegalStateException("a snapshot is already in progress");
    }
    inProgress = true;
    replacedBytes = bytes + sealedBytes;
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

  public synchronized long position() {
    return position;
  }

  public synchronized long version() {
    return version;
  }

  public synchronized long bytes() {
    return bytes;
  }
}
