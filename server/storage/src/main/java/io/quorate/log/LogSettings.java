package io.quorate.log;

import io.quorate.log.recovery.Recovery;
import io.quorate.log.storage.Storage;
import java.io.IOException;

/**
 * Settings of a log.
 *
 * @param fsync when the log is fsynced
 * @param segmentBytes size of a segment file, at least {@link #MIN_SEGMENT_BYTES}; a mutation is
 *     accepted only if it fits in seven eighths of a segment
 * @param snapshotBytes a new snapshot is due when the log after the last one is larger than both
 *     this size and that snapshot
 * @param queueBytes the log is busy while this many bytes of records wait to be persisted
 * @param appendBytes the most capacity that one append waits for, at most half of a segment
 */
public record LogSettings(
    Fsync fsync, int segmentBytes, long snapshotBytes, long queueBytes, long appendBytes) {

  public static final int MIN_SEGMENT_BYTES = 1024;

  /** Fsync always, segments of 64 MiB, a snapshot after 256 MiB. */
  public static final LogSettings DEFAULT = new LogSettings(Fsync.ALWAYS, 64 << 20, 256L << 20);

  private static final int MAX_RESERVE_BYTES = 64 << 10;

  private static final int MIN_SEGMENTS_PER_DISK = 8;

  public LogSettings {
    if (segmentBytes < MIN_SEGMENT_BYTES) {
      throw new IllegalArgumentException("segments of " + segmentBytes + " bytes are too small");
    }
    if (appendBytes > segmentBytes / 2) {
      throw new IllegalArgumentException("appends of " + appendBytes + " bytes are too large");
    }
  }

  /** Settings for appends of up to half a segment. */
  public LogSettings(Fsync fsync, int segmentBytes, long snapshotBytes, long queueBytes) {
    this(fsync, segmentBytes, snapshotBytes, queueBytes, segmentBytes / 2);
  }

  /** Settings in which only the capacity of the segments limits the queue. */
  public LogSettings(Fsync fsync, int segmentBytes, long snapshotBytes) {
    this(fsync, segmentBytes, snapshotBytes, Long.MAX_VALUE);
  }

  /**
   * These settings, with smaller segments if the directory's disk has space for only a few. The
   * active and the spare segment are never freed, so they must leave space for the snapshots.
   */
  public LogSettings fittedTo(Storage storage) throws IOException {
    long shareBytes =
        storage.usableBytes() / MIN_SEGMENTS_PER_DISK
            + Recovery.fileBytes(storage) / MIN_SEGMENTS_PER_DISK;
    if (shareBytes >= segmentBytes) {
      return this;
    }
    long minBytes = Math.max(MIN_SEGMENT_BYTES, 2 * appendBytes);
    int fittedBytes = (int) Math.max(minBytes, Long.highestOneBit(shareBytes));
    return new LogSettings(fsync, fittedBytes, snapshotBytes, queueBytes, appendBytes);
  }

  /** Space reserved for records other than mutations, which may always be appended. */
  long reserveBytes() {
    return Math.min(MAX_RESERVE_BYTES, segmentBytes / 8);
  }

  /**
   * With less space than this in a segment, an append may have to wait for the next one. The
   * reserve counts twice, to allow for headers and for the key of the append's last value.
   */
  long appendSpaceBytes() {
    return appendBytes + 2 * reserveBytes();
  }
}
