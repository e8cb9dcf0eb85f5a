package io.quorate.log.recovery;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.state.Replay;
import io.quorate.core.state.StateHead;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Replays a log only to find the newest epoch entered, its lineage, and the newest version seen.
 */
public final class LatestRevisionFinder implements Replay {

  private final Set<Long> leadershipIds = new HashSet<>();
  private long epoch;
  private long version;

  /** The epoch after the incoming snapshot is installed. */
  private EpochState incomingEpoch = EpochState.NONE;

  public long epoch() {
    return epoch;
  }

  public long version() {
    return version;
  }

  /** Whether a leadership with this ID was entered, or is an ancestor of one that was. */
  public boolean descendsFrom(long leadershipId) {
    return leadershipIds.contains(leadershipId);
  }

  private void enter(EpochState entered) {
    epoch = entered.leadership().epoch();
    leadershipIds.add(entered.leadership().id());
    entered.ancestors().forEach(ancestor -> leadershipIds.add(ancestor.leadership().id()));
  }

  private void observe(long seen) {
    version = Math.max(version, seen);
  }

  @Override
  public void head(StateHead head) {
    enter(head.epochState());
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
    enter(epochState);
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
    incomingEpoch = head.epochState();
  }

  @Override
  public void switchedToInPlace() {}

  @Override
  public void chunkReceived(int number) {}

  @Override
  public void installed() {
    enter(incomingEpoch);
  }

  @Override
  public void membership(Membership membership) {}
}
