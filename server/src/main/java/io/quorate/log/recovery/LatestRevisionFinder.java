package io.quorate.log.recovery;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.state.Replay;
import io.quorate.core.state.StateHead;
import java.util.List;

/** Replays a log only to find the newest epoch entered and the newest version seen. */
public final class LatestRevisionFinder implements Replay {

  private long epoch;
  private long version;

  /** The epoch after the incoming snapshot is installed. */
  private long incomingEpoch;

  public long epoch() {
    return epoch;
  }

  public long version() {
    return version;
  }

  private void observe(long seen) {
    version = Math.max(version, seen);
  }

  @Override
  public void head(StateHead head) {
    epoch = head.epochState().leadership().epoch();
    observe(head.lastVersion());
  }

  @Override
  public void checkpointEntry(Mutation mutation) {
    observe(mutation.version());
  }

  @Override
  public void stored(Mutation mutation) {
    observe(mutation.version());
  }

  @Override
  public void storedBatch(List<Mutation> write) {
    write.forEach(this::stored);
  }

  @Override
  public void skipped(long skipped) {
    observe(skipped);
  }

  @Override
  public void entered(EpochState epochState) {
    epoch = epochState.leadership().epoch();
    observe(epochState.startVersion());
  }

  @Override
  public void snapshotMutation(Mutation mutation) {
    observe(mutation.version());
  }

  @Override
  public void voted(Leadership leadership) {}

  @Override
  public void tombstonesCollected(long tombstoneFloor) {}

  @Override
  public void installStarted(SnapshotHead head) {
    incomingEpoch = head.epochState().leadership().epoch();
  }

  @Override
  public void switchedToInPlace() {}

  @Override
  public void chunkReceived(int number) {}

  @Override
  public void installed() {
    epoch = incomingEpoch;
  }

  @Override
  public void membership(Membership membership) {}
}
