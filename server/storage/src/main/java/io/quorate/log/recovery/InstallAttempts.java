package io.quorate.log.recovery;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.state.Replay;
import io.quorate.core.state.StateHead;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the entries of a log that nothing depends on: those of snapshots from other nodes that were
 * never completed. Without them, the node is in the state that it would have if they had never
 * arrived. Attempts are numbered from 1, in the order of the log.
 */
final class InstallAttempts implements Replay {

  private static final class Attempt {
    private boolean completed;
    private long bytes;

    /** The lowest version that was skipped after this attempt began. */
    private long lowestSkipped = Long.MAX_VALUE;
  }

  /** The attempt at index 0 stands for the records before the first. */
  private final List<Attempt> attempts = new ArrayList<>(List.of(new Attempt()));

  /** The latest attempt that began before an epoch was entered without a snapshot. */
  private int lastBeforeEntering;

  private long writeBytes;

  /** Whether this entry of this attempt can be left out of the log. */
  boolean isDispensable(int number, Mutation entry) {
    // A skipped write was acknowledged because the store had its version or a newer one of its key.
    // The log does not say which key that was.
    return isAbandoned(number) && entry.version() < attempts.get(number).lowestSkipped;
  }

  /**
   * The last attempt may be resumed. A forced promotion may have begun its epoch with the remains
   * of the attempts before it.
   */
  private boolean isAbandoned(int number) {
    return !attempts.get(number).completed
        && number < attempts.size() - 1
        && number > lastBeforeEntering;
  }

  /** An estimate of how much the log adds to the state. Abandoned attempts repeat each other. */
  long growthBytes() {
    long bytes = writeBytes;
    long largestAbandoned = 0;
    for (int number = 0; number < attempts.size(); number++) {
      if (isAbandoned(number)) {
        largestAbandoned = Math.max(largestAbandoned, attempts.get(number).bytes);
      } else {
        bytes += attempts.get(number).bytes;
      }
    }
    return bytes + largestAbandoned;
  }

  private Attempt latest() {
    return attempts.get(attempts.size() - 1);
  }

  @Override
  public void installStarted(SnapshotHead head) {
    attempts.add(new Attempt());
  }

  @Override
  public void snapshotMutation(Mutation mutation) {
    latest().bytes += mutation.sizeBytes();
  }

  @Override
  public void installed() {
    latest().completed = true;
  }

  @Override
  public void entered(EpochState entered) {
    lastBeforeEntering = attempts.size() - 1;
  }

  @Override
  public void skipped(long version) {
    for (int i = attempts.size() - 1; i >= 0 && attempts.get(i).lowestSkipped > version; i--) {
      attempts.get(i).lowestSkipped = version;
    }
  }

  @Override
  public void stored(Mutation mutation) {
    writeBytes += mutation.sizeBytes();
  }

  @Override
  public void storedBatch(List<Mutation> write) {
    writeBytes += Mutation.sizeBytes(write);
  }

  @Override
  public void head(StateHead head) {}

  @Override
  public void checkpointEntry(Mutation mutation) {}

  @Override
  public void voted(Leadership leadership) {}

  @Override
  public void tombstonesCollected(long tombstoneFloor) {}

  @Override
  public void switchedToInPlace() {}

  @Override
  public void chunkReceived(int number) {}

  @Override
  public void membership(Membership membership) {}
}
