package io.quorate.log.segment;

import io.quorate.core.data.Invariants;
import io.quorate.log.storage.NoSpaceException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import io.quorate.log.storage.Zeros;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The spare segment, which is allocated ahead of time so that the log can roll over at once and
 * refuse writes before the file system is full. One thread, except for {@link #leaveFree} and
 * {@link #onSpaceFreed}.
 */
public final class PreallocatedSegment {

  private static final long RETRY_NANOS = 1_000_000_000;

  /** A snapshot's space allows for a store that grows by a quarter. */
  private static final int GROWTH_DIVISOR = 4;

  private final Storage storage;
  private @Nullable StorageFile file;
  private long number;
  private long sizeBytes;

  /** Zeros written and fsynced so far. Invariant: at most {@link #sizeBytes}. */
  private long filledBytes;

  private final AtomicLong writtenBytes = new AtomicLong();

  private boolean ready;
  private boolean full;
  private volatile long retryAtNanos;

  /** Whether overwriting an existing segment allocates new disk space. */
  private boolean copiesOnWrite;

  /** Free space that a new segment must not take. */
  private volatile long reservedBytes;

  private final LongSupplier nextSnapshotBytes;

  /**
   * @param nextSnapshotBytes the space for a snapshot that would free segments, or 0. A new segment
   *     leaves that space free, unless the snapshot does not fit anyway
   */
  public PreallocatedSegment(Storage storage, LongSupplier nextSnapshotBytes) {
    this.storage = storage;
    this.nextSnapshotBytes = nextSnapshotBytes;
  }

  /** From now on, the disk counts as full if a new segment would leave less than this free. */
  public void leaveFree(long bytes) {
    reservedBytes = bytes;
  }

  /** Makes the next attempt on a full disk due at once. */
  public void onSpaceFreed(long nowNanos) {
    retryAtNanos = nowNanos;
  }

  /** The zeros written for this segment and all before it. Any thread. */
  public long writtenBytes() {
    return writtenBytes.get();
  }

  /** The zeros of the spare segment so far. */
  public long filledBytes() {
    return file == null ? 0 : filledBytes;
  }

  public boolean isReady() {
    return ready;
  }

  /** Size of the spare segment; 0 while it is not ready. */
  public long readyBytes() {
    return ready ? sizeBytes : 0;
  }

  /** Whether an attempt found the disk full, and no segment has been completed since. */
  public boolean wasRefused() {
    return full;
  }

  /** Whether the last attempt found the disk full and the retry is not yet due. */
  boolean isBackingOff(long nowNanos) {
    return full && nowNanos - retryAtNanos < 0;
  }

  /** Time until the next attempt on a full disk; 0 if there is no need to wait. */
  public long waitNanos(long nowNanos) {
    return isBackingOff(nowNanos) ? retryAtNanos - nowNanos : 0;
  }

  /**
   * Zero-fills more of the segment, unless it is backing off from a full disk.
   *
   * @param next the segment number
   * @param wantedBytes the segment size
   * @param maxBytes how many bytes to write in this call
   * @throws IOException when the disk failed; a full disk is not a failure
   */
  public void prepare(long next, long wantedBytes, long maxBytes, long nowNanos)
      throws IOException {
    if (ready || isBackingOff(nowNanos)) {
      return;
    }
    try {
      StorageFile target = file == null ? begin(next, wantedBytes) : file;
      if (reservedBytes > 0 || nextSnapshotBytes.getAsLong() > 0) {
        // The segment may have begun before the snapshot needed the space.
        requireSpace(sizeBytes - filledBytes, sizeBytes);
      }
      long to = Math.min(sizeBytes, filledBytes + maxBytes);
      Zeros.write(target, filledBytes, to);
      target.fsync();
      writtenBytes.addAndGet(to - filledBytes);
      filledBytes = to;
      Invariants.check(filledBytes <= sizeBytes, "zeros end with the segment");
      if (filledBytes == sizeBytes) {
        storage.fsyncDirectory();
        ready = true;
        full = false;
      }
    } catch (NoSpaceException noSpace) {
      discard();
      full = true;
      retryAtNanos = nowNanos + RETRY_NANOS;
    }
  }

  /** Completes the segment with at least that size, and returns whether it is ready. */
  public boolean finish(long next, long wantedBytes, long nowNanos) throws IOException {
    if (file != null && sizeBytes < wantedBytes) {
      discard();
    }
    prepare(next, wantedBytes, wantedBytes, nowNanos);
    return ready;
  }

  /** The file of the spare segment, which has to be ready. */
  public StorageFile file() {
    StorageFile segment = file;
    if (segment == null || !ready) {
      throw new IllegalStateException("no spare segment is ready");
    }
    return segment;
  }

  /** Marks the segment as in use by the log, and so no longer spare. */
  public void markTaken() {
    file = null;
    ready = false;
  }

  /**
   * Deletes the spare segment to free space, after a write to the active segment found the disk
   * full.
   *
   * @return whether there was a spare segment
   */
  public boolean release(long nowNanos) throws IOException {
    copiesOnWrite = true;
    full = true;
    retryAtNanos = nowNanos + RETRY_NANOS;
    boolean existed = file != null;
    discard();
    return existed;
  }

  /** Whether the disk has space for that many bytes of writes to segments. */
  public boolean canBeWritten(long bytes) throws IOException {
    return !copiesOnWrite || storage.usableBytes() >= bytes;
  }

  /** Closes the file without deleting it. */
  public void close() throws IOException {
    if (file != null) {
      file.close();
      file = null;
      ready = false;
    }
  }

  /**
   * The free space that a snapshot of this size needs. The store can grow before the snapshot has
   * read it, by at most the capacity of the active and the spare segment.
   */
  public static long withGrowth(long snapshotBytes, long segmentBytes) {
    return snapshotBytes + Math.min(snapshotBytes / GROWTH_DIVISOR, 2 * segmentBytes);
  }

  private void requireSpace(long bytes, long segmentBytes) throws IOException {
    long usableBytes = storage.usableBytes();
    long runningBytes = reservedBytes;
    long bothBytes = runningBytes + nextSnapshotBytes.getAsLong();
    long snapshotBytes = bothBytes - filledBytes() <= usableBytes ? bothBytes : runningBytes;
    if (withGrowth(snapshotBytes, segmentBytes) + bytes > usableBytes) {
      throw new NoSpaceException("not enough free space for a segment in " + storage.name());
    }
  }

  private StorageFile begin(long next, long wantedBytes) throws IOException {
    requireSpace((copiesOnWrite ? 2 : 1) * wantedBytes, wantedBytes);
    StorageFile segment = storage.create(SegmentFormat.name(next));
    file = segment;
    number = next;
    sizeBytes = wantedBytes;
    filledBytes = 0;
    return segment;
  }

  private void discard() throws IOException {
    if (file != null) {
      file.close();
      file = null;
      try {
        storage.delete(SegmentFormat.name(number));
      } catch (NoSpaceException noSpace) {
        // The next file of that name replaces it.
      }
    }
    ready = false;
  }
}
