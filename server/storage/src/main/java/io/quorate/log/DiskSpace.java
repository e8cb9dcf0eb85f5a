package io.quorate.log;

import io.quorate.log.storage.Storage;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Measures the free space of a log's disk, and judges whether it will suffice.
 *
 * <p>Free space falls and rises with every snapshot. So the verdict compares two figures that do
 * not: the space that the node has, used or free, and the space that it needs at its peak.
 */
public final class DiskSpace {

  private static final long UNKNOWN = Long.MAX_VALUE;

  /** Those at both ends of the log, the spare one, and one to prepare the next. */
  private static final int EXTRA_SEGMENTS = 4;

  /**
   * The disk as it would be without the snapshot that is being written.
   *
   * @param usedBytes size of the log and the last snapshot
   */
  private record Sample(long freeBytes, long usedBytes) {}

  private final Storage storage;
  private final LogSettings settings;
  private final LongSupplier usedBytes;

  private volatile long freeBytes = UNKNOWN;
  private volatile Sample sample = new Sample(UNKNOWN, 0);

  /** Size of the snapshot that is being written. Guarded by this. */
  private long unfinishedBytes;

  /** Whether files are being deleted, whose space is neither used nor free. Guarded by this. */
  private boolean deleting;

  /** The last verdict. Owned by the appending thread. */
  private boolean nearlyFull;

  DiskSpace(Storage storage, LogSettings settings, LongSupplier usedBytes) {
    this.storage = storage;
    this.settings = settings;
    this.usedBytes = usedBytes;
  }

  /** Queries the file system, which may block. Any thread but an event loop. */
  public synchronized void measure() {
    try {
      freeBytes = storage.usableBytes();
    } catch (IOException unreported) {
      freeBytes = UNKNOWN;
    }
    if (freeBytes != UNKNOWN && !deleting) {
      sample = new Sample(freeBytes + unfinishedBytes, usedBytes.getAsLong());
    }
  }

  synchronized void onSnapshotGrown(long sizeBytes) {
    unfinishedBytes = sizeBytes;
  }

  synchronized void onDeletionBegun() {
    deleting = true;
  }

  synchronized void onSnapshotEnded() {
    unfinishedBytes = 0;
    deleting = false;
    measure();
  }

  /** As last measured; empty if the file system reports no size. Any thread. */
  public OptionalLong freeBytes() {
    long bytes = freeBytes;
    return bytes == UNKNOWN ? OptionalLong.empty() : OptionalLong.of(bytes);
  }

  /** The space that a node with a store of this size needs at its peak. */
  public static long peakBytes(LogSettings settings, long storeBytes) {
    long intervalBytes = Math.max(settings.snapshotBytes(), storeBytes);
    // The second interval is for the writes during a snapshot, and gives an operator time to act.
    return 2 * (storeBytes + intervalBytes) + EXTRA_SEGMENTS * (long) settings.segmentBytes();
  }

  /**
   * Judges the last measurement for a store of this size. Called on the appending thread.
   *
   * @return how many bytes must be freed for the disk not to be nearly full; 0 if it is not
   */
  public long checkShortfall(long storeBytes) {
    Sample disk = sample;
    long neededBytes = neededBytes(disk, storeBytes);
    // The spare segment and the store vary in size. Neither may end the warning.
    long clearingBytes =
        neededBytes + settings.segmentBytes() + peakBytes(settings, storeBytes) / 10;
    nearlyFull = disk.freeBytes() < (nearlyFull ? clearingBytes : neededBytes);
    return nearlyFull ? clearingBytes - disk.freeBytes() : 0;
  }

  /** Whether the last measurement has too little space for a store of this size. Any thread. */
  boolean isNearlyFull(long storeBytes) {
    Sample disk = sample;
    return disk.freeBytes() < neededBytes(disk, storeBytes);
  }

  private long neededBytes(Sample disk, long storeBytes) {
    // However large the log already is, only a snapshot can free its space.
    return Math.max(
        peakBytes(settings, storeBytes) - disk.usedBytes(), storeBytes + settings.segmentBytes());
  }
}
