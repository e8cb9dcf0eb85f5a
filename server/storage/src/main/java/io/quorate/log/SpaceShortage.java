package io.quorate.log;

import io.quorate.core.state.NodeState;
import io.quorate.log.segment.PreallocatedSegment;

/**
 * Decides when a snapshot has to free the log before its interval has ended, because the disk is
 * short of space. Runs on the thread that owns the state.
 *
 * <p>Only a snapshot frees the log, so a log that takes the snapshot's space fills the disk for
 * good. Two rules prevent that: the snapshot begins while further segments would still fit, and no
 * new segment takes its space. Both apply only to a snapshot that fits and frees something.
 */
final class SpaceShortage {

  private final Log log;
  private final NodeState state;

  SpaceShortage(Log log, NodeState state) {
    this.log = log;
    this.state = state;
  }

  /** Keeps the next snapshot's space from new segments. Call it whenever the store may differ. */
  void reserveSpace() {
    // A transfer may take that space while the log holds no more than its next attempt would.
    long transferBytes =
        state.incoming().isInProgress()
            ? state.store().sizeBytes() + state.incoming().stagedBytes()
            : 0;
    log.scheduler().expectNext(log.snapshotFileBytes(state.store()), transferBytes);
  }

  boolean isSnapshotDue() {
    long freeBytes = log.space().freeBytes().orElse(Long.MAX_VALUE);
    long fileBytes = log.snapshotFileBytes(state.store());
    if (fileBytes > freeBytes || log.isLost() || !log.scheduler().mayBegin(log.nanoTime())) {
      return false;
    }
    long segmentBytes = log.settings().segmentBytes();
    long sealedBytes = log.segments().segments().bytes();
    boolean full = log.segments().capacity().full();
    if (sealedBytes == 0) {
      return full && makesSpaceForASegment(freeBytes, log.scheduler().bytes() - fileBytes);
    }
    // The log goes on growing while the snapshot is written, and the longer the larger that is.
    long growthBytes = Math.max(segmentBytes, Math.min(sealedBytes, fileBytes));
    long neededBytes = PreallocatedSegment.withGrowth(fileBytes, segmentBytes) + segmentBytes;
    return full || freeBytes < neededBytes + growthBytes;
  }

  /** Deletes can make the last snapshot the only file to free. */
  private boolean makesSpaceForASegment(long freeBytes, long freedBytes) {
    long missingBytes = log.settings().segmentBytes() - freeBytes;
    return missingBytes > 0
        && freedBytes >= missingBytes
        && log.position() > log.scheduler().position();
  }

  /** Whether the disk is full, and the log may have too little capacity for another chunk. */
  boolean stallsTransfer() {
    return log.isFull() && log.capacityBytes() < log.settings().appendBytes();
  }
}
