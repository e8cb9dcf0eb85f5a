package io.quorate.log;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.state.Replay;
import io.quorate.core.state.StateHead;
import io.quorate.log.LogInvariantViolation.Invariant;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** The simplest model of a node: applies all journal calls to a state that can be compared. */
public final class StateModel implements Replay {

  private final NavigableMap<Key, Mutation> entries = new ConcurrentSkipListMap<>();
  private final TreeSet<Long> applied = new TreeSet<>();
  private EpochState epochState = EpochState.NONE;
  private Leadership votedFor = Leadership.NONE;
  private long lastVersion;
  private long tombstoneFloor;
  private boolean complete = true;
  private @Nullable Membership membership;
  private @Nullable SnapshotHead installing;
  private boolean inPlace;
  private int chunk = -1;
  private boolean hasHead;
  private boolean hasCalls;

  Iterator<Mutation> walk() {
    return entries.values().iterator();
  }

  public long lastVersion() {
    return lastVersion;
  }

  boolean isInstalling() {
    return installing != null;
  }

  StateHead stateHead() {
    long through = 0;
    while (applied.contains(through + 1)) {
      through++;
    }
    VersionRanges above = new VersionRanges();
    applied.tailSet(through, false).forEach(above::add);
    return new StateHead(
        epochState, votedFor, lastVersion, through, above, tombstoneFloor, complete, membership);
  }

  @Override
  public void head(StateHead head) {
    LogInvariantViolation.check(
        !hasHead && !hasCalls, Invariant.REPLAY_ORDER, "a head that is not first");
    hasHead = true;
    epochState = head.epochState();
    votedFor = head.votedFor();
    lastVersion = head.lastVersion();
    tombstoneFloor = head.tombstoneFloor();
    complete = head.intact();
    membership = head.membership();
    for (long version = 1; version <= head.appliedVersion(); version++) {
      applied.add(version);
    }
    for (int range = 0; range < head.appliedAbove().size(); range++) {
      long last = head.appliedAbove().last(range);
      for (long version = head.appliedAbove().first(range); version <= last; version++) {
        applied.add(version);
      }
    }
  }

  @Override
  public void checkpointEntry(Mutation mutation) {
    LogInvariantViolation.check(
        hasHead && !hasCalls,
        Invariant.REPLAY_ORDER,
        "an entry without a head before it, or after the log");
    put(mutation);
  }

  private void put(Mutation mutation) {
    Mutation entry = entries.get(mutation.key());
    if (entry == null
        || Revision.newer(mutation.epoch(), mutation.version(), entry.epoch(), entry.version())) {
      entries.put(mutation.key(), mutation);
    }
  }

  @Override
  public void stored(Mutation mutation) {
    hasCalls = true;
    put(mutation);
    applied.add(mutation.version());
    lastVersion = Math.max(lastVersion, mutation.version());
  }

  @Override
  public void storedBatch(List<Mutation> write) {
    write.forEach(this::stored);
  }

  @Override
  public void skipped(long version) {
    hasCalls = true;
    applied.add(version);
    lastVersion = Math.max(lastVersion, version);
  }

  @Override
  public void voted(Leadership leadership) {
    hasCalls = true;
    votedFor = leadership;
  }

  @Override
  public void tombstonesCollected(long floor) {
    hasCalls = true;
    tombstoneFloor = Math.max(tombstoneFloor, floor);
    entries.values().removeIf(entry -> entry.isDelete() && entry.version() <= tombstoneFloor);
  }

  @Override
  public void installStarted(SnapshotHead head) {
    hasCalls = true;
    installing = head;
    inPlace = false;
    chunk = -1;
    complete = false;
  }

  @Override
  public void snapshotMutation(Mutation mutation) {
    hasCalls = true;
    put(mutation);
  }

  @Override
  public void switchedToInPlace() {
    hasCalls = true;
    inPlace = true;
  }

  @Override
  public void chunkReceived(int number) {
    hasCalls = true;
    chunk = number;
  }

  @Override
  public void installed() {
    hasCalls = true;
    installing = null;
    inPlace = false;
    chunk = -1;
    complete = true;
  }

  @Override
  public void entered(EpochState entered) {
    hasCalls = true;
    epochState = entered;
  }

  @Override
  public void membership(Membership known) {
    hasCalls = true;
    membership = known;
  }

  /** The complete state as text. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    entries.forEach(
        (key, entry) ->
            text.append(entry)
                .append('=')
                .append(Arrays.toString(entry.value()))
                .append(entry.attributes())
                .append('\n'));
    return text.append(applied)
        .append(
            "\n"
                + epochState
                + votedFor
                + lastVersion
                + " "
                + tombstoneFloor
                + complete
                + membership)
        .append("\n" + installing + inPlace + chunk)
        .toString();
  }
}
