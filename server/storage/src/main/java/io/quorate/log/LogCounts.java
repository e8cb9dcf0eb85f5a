package io.quorate.log;

import io.quorate.log.directory.Quarantine;
import io.quorate.metrics.DurationCounts;

/**
 * Sizes and positions of a log, for the status.
 *
 * @param logBytes size of the segments in use
 * @param snapshotVersion last version of the newest snapshot; 0 when there is none
 * @param snapshotBytes size of that snapshot
 * @param position end of all appended records
 * @param persisted position through which they are persisted, as {@link Fsync} defines it
 * @param fsynced position through which they were fsynced
 * @param fsyncs number and durations of the fsyncs
 * @param damagedDirectories subdirectories of the {@link Quarantine} that nobody has deleted yet
 */
public record LogCounts(
    long logBytes,
    long snapshotVersion,
    long snapshotBytes,
    long position,
    long persisted,
    long fsynced,
    DurationCounts fsyncs,
    long damagedDirectories) {

  /** Bytes that are appended but not persisted yet. */
  public long queueBytes() {
    return position - persisted;
  }
}
