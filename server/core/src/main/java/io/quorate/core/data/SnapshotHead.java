package io.quorate.core.data;

import java.util.OptionalLong;

/**
 * Describes a snapshot.
 *
 * @param leadership the leadership that the state belongs to
 * @param attempt increases with each snapshot that this leadership starts for this receiver
 * @param version for each key, the snapshot contains the newest entry through this version, or a
 *     newer one
 * @param since 0 for a full snapshot, which also removes the keys that it lacks. An incremental
 *     snapshot contains only entries newer than this version, through which the receiver already
 *     has the same state
 * @param tombstoneFloor the sender has removed tombstones at or below this version
 * @param epochState the epoch that the receiver enters, except for {@link EpochState#ledBySelf}
 * @param everyWrite whether the snapshot contains every write after {@code since}, in version
 *     order, instead of the newest entry of each key. A voter adds the writes that it has applied
 *     above {@code version}, beyond a gap
 */
public record SnapshotHead(
    Leadership leadership,
    long attempt,
    long version,
    long since,
    long tombstoneFloor,
    EpochState epochState,
    boolean everyWrite) {

  /** A snapshot with the newest entry of each key. */
  public SnapshotHead(
      Leadership leadership,
      long attempt,
      long version,
      long since,
      long tombstoneFloor,
      EpochState epochState) {
    this(leadership, attempt, version, since, tombstoneFloor, epochState, false);
  }

  /** Whether the receiver would enter the epoch of the leadership that the snapshot names. */
  public boolean isConsistent() {
    return leadership.equals(epochState.leadership());
  }

  /** Whether the snapshot is full rather than incremental. */
  public boolean isFull() {
    return since == 0;
  }

  /**
   * If no write has led to this state, the epoch of its last version; otherwise empty. A leadership
   * that succeeds an empty one skips version 1, which counts as the predecessor's.
   */
  public OptionalLong epochIfNeverWritten() {
    if (version != 1) {
      return version == 0 ? OptionalLong.of(0) : OptionalLong.empty();
    }
    return epochState.ancestors().stream()
        .filter(ancestor -> ancestor.through() == 0 && !ancestor.leadership().isAbandoned())
        .mapToLong(ancestor -> ancestor.leadership().epoch())
        .max();
  }
}
