package io.quorate.core.replicate;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.data.VersionSet;
import io.quorate.core.health.LagDetector;
import io.quorate.core.message.Outbox;
import io.quorate.core.message.Reply;
import io.quorate.core.state.Backlog;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.RequestNumbers;
import io.quorate.core.state.SnapshotReader;
import io.quorate.core.view.FollowerState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends a follower the writes that it lacks, from the backlog or in a snapshot, and counts its
 * acknowledgements.
 */
final class CatchUp {

  private final LeadershipClaim claim;
  private final NodeState state;
  private final Backlog backlog;
  private final ReplicatedWrites writes;
  private final LagDetector lag;
  private final Outbox outbox;
  private final LeaderLimits limits;
  private final RequestNumbers numbers;

  CatchUp(
      LeadershipClaim claim,
      NodeState state,
      ReplicatedWrites writes,
      LagDetector lag,
      Outbox outbox,
      LeaderLimits limits,
      RequestNumbers numbers) {
    this.claim = claim;
    this.writes = writes;
    this.state = state;
    this.backlog = state.history().backlog();
    this.lag = lag;
    this.outbox = outbox;
    this.limits = limits;
    this.numbers = numbers;
  }

  /** Queues the writes that the follower lacks on its link, as far as its window allows. */
  void pump(FollowerProgress follower) {
    pump(follower, null, false);
  }

  /**
   * As {@link #pump(FollowerProgress)}, right after an append.
   *
   * @param newest the appended write, which saves decoding it from the backlog; may be null
   * @param hold whether that write is held back until the next call
   */
  void pump(FollowerProgress follower, @Nullable List<Mutation> newest, boolean hold) {
    while (follower.next <= backlog.last() && isWindowOpen(follower)) {
      List<Mutation> write =
          newest != null && follower.next == newest.get(0).version()
              ? newest
              : writes.fromBacklog(follower.next);
      if (write == null) {
        beginSnapshot(follower);
        return;
      }
      if (!follower.acknowledged.contains(follower.next)) {
        sendOrHold(follower, write, hold);
      }
      follower.next += write.size();
    }
    if (!hold) {
      sendDependent(follower);
    }
    if (follower.health.isLagging()) {
      lag.update(follower.health, follower);
    }
    long behind = backlog.last() + 1 - follower.next;
    if (behind == 0 && follower.snapshot == null && !follower.health.isLagging()) {
      follower.state = FollowerState.STREAMING;
    } else if (behind >= limits.windowVersions()) {
      follower.state = FollowerState.CATCHING_UP;
    }
  }

  private void sendOrHold(FollowerProgress follower, List<Mutation> write, boolean hold) {
    if (hold || writes.barrierOf(write) > follower.acknowledged.through()) {
      follower.dependent.add(write);
    } else {
      outbox.append(follower.index, processOf(follower), write);
    }
  }

  private void sendDependent(FollowerProgress follower) {
    while (follower.dependent.hasGroup(follower.acknowledged, writes)) {
      List<Mutation> group = follower.dependent.nextGroup(follower.acknowledged, writes);
      outbox.append(follower.index, processOf(follower), group);
    }
  }

  /**
   * Whether the flow-control window admits another write. The bytes in flight are known only while
   * the backlog has all of them; otherwise the window stays closed.
   */
  private boolean isWindowOpen(FollowerProgress follower) {

    long inFlight = follower.inFlight();
    long base = follower.base();
    long maxBytes = limits.windowBytes();
    if (follower.snapshot != null) {
      // A dependent write may be held until the snapshot ends. Others must keep passing it.
      base = follower.dependent.skip(base, follower.acknowledged);
      maxBytes -= follower.dependent.skippedBytes();
    }
    return inFlight == 0
        || (inFlight < limits.windowVersions()
            && base + 1 >= backlog.first()
            && backlog.bytesBetween(base, follower.next - 1) < maxBytes);
  }

  /** Resets the follower's link, which drops everything in flight, including a heartbeat. */
  void openSession(FollowerProgress follower) {
    follower.heartbeats.inFlight = false;
    follower.heartbeats.number = numbers.next();
    follower.session++;
    follower.dependent.clear();
    outbox.openSession(follower.index, follower.session);
  }

  /**
   * Starts the snapshot with which the follower enters this epoch. The snapshot contains everything
   * after the last common version, write by write if the history still has it all, or else the full
   * state.
   */
  void beginEntering(FollowerProgress follower, Reply reply, boolean merged) {

    long since = state.commonVersion(reply, merged);
    beginSnapshot(follower, since, since > 0 && state.history().holdsAllAfter(since));
  }

  /**
   * Starts a snapshot of what has left the backlog, or a full one if tombstones that the follower
   * may lack have been collected.
   */
  private void beginSnapshot(FollowerProgress follower) {
    beginSnapshot(follower, incrementalBase(follower.acknowledged.through()), false);
  }

  /**
   * Returns {@code since} if an incremental snapshot would still contain every delete; else 0, for
   * a full snapshot.
   */
  private long incrementalBase(long since) {
    return state.tombstoneFloor() <= since ? since : 0;
  }

  /**
   * Starts a snapshot, which covers all writes queued before. Later writes are sent in parallel, or
   * afterwards if the follower has yet to enter the epoch.
   */
  private void beginSnapshot(FollowerProgress follower, long since, boolean everyWrite) {
    openSession(follower);
    follower.state = FollowerState.CATCHING_UP;
    follower.interrupted = null;
    follower.snapshotAttempts++;

    SnapshotHead head =
        new SnapshotHead(
            claim.leadership(),
            follower.snapshotAttempts,
            backlog.last(),
            since,
            state.tombstoneFloor(),
            state.epochState(),
            everyWrite);
    OutgoingSnapshot snapshot =
        new OutgoingSnapshot(new SnapshotReader(state, head, limits.chunkBytes()));
    follower.snapshot = snapshot;
    follower.next = follower.base() + 1;
    sendChunks(follower, snapshot);
  }

  /**
   * Resumes the snapshot that the last link reset interrupted, if the follower still expects the
   * rest and no tombstone that the rest needs has been collected.
   *
   * @return whether the snapshot was resumed
   */
  boolean resume(FollowerProgress follower, Reply reply) {
    OutgoingSnapshot snapshot = follower.interrupted;
    follower.interrupted = null;
    if (snapshot == null
        || reply.install().attempt() != snapshot.head().attempt()
        || writes.tombstoneFloor() > snapshot.tombstonesNeededAbove()
        || !snapshot.rewindTo(reply.install().nextNumber(), reply.process())) {
      return false;
    }
    follower.snapshot = snapshot;
    sendChunks(follower, snapshot);
    follower.next = Math.max(follower.next, follower.base() + 1);
    return true;
  }

  /**
   * Sends as many chunks as the link takes. If their writes have left the history, restarts the
   * snapshot with the newest entry of each key.
   */
  void sendChunks(FollowerProgress follower, OutgoingSnapshot snapshot) {
    while (snapshot.maySend(outbox.maxChunksInFlight(follower.index), limits.windowBytes() / 2)) {
      if (snapshot.hasFallenBehind()) {
        beginSnapshot(follower, incrementalBase(snapshot.head().since()), false);
        return;
      }
      if (!follower.admitted && snapshot.isNextChunkLast(processOf(follower))) {
        return;
      }
      outbox.snapshot(follower.index, snapshot.nextChunk(processOf(follower)));
    }
  }

  /** Counts the follower's new acknowledgements from version {@code first} to {@code last}. */
  void acknowledge(FollowerProgress follower, long first, long last) {
    VersionSet acknowledged = follower.acknowledged;
    long end = Math.min(last, backlog.last());
    long start = Math.max(first, acknowledged.through() + 1);
    if (start <= end) {
      follower.health.meter().onWritesAcknowledged(bytesBetween(start - 1, end));
    }
    for (long version = start; version <= end; version++) {
      if (acknowledged.add(version)) {
        writes.acknowledge(follower.index, version);
      }
    }
    follower.next = Math.max(follower.next, acknowledged.through() + 1);
  }

  /**
   * The size of the mutations in (after, through]. Those that have left the backlog are average.
   */
  private long bytesBetween(long after, long through) {
    long dropped = Math.min(through, backlog.first() - 1) - after;
    long bytes = backlog.bytesBetween(after, through);
    if (dropped > 0) {
      bytes += dropped * backlog.sizeBytes() / Math.max(1, backlog.last() + 1 - backlog.first());
    }
    return bytes;
  }

  /**
   * Counts the version that a reply to a heartbeat or an append reports. That reply can overtake
   * those to other appends, so the writes that were sent count as delivered now.
   */
  void acknowledgeReported(FollowerProgress follower, long version) {
    long before = follower.acknowledged.through();
    long sent = Math.min(version, follower.next - 1);
    if (sent > before && follower.state != FollowerState.PROBING && follower.snapshot == null) {
      follower.health.meter().onWritesAcknowledged(bytesBetween(before, sent));
    }
    acknowledgeThrough(follower, version);
  }

  /**
   * Counts the follower's acknowledgement of all versions through this one. A lower version than
   * before comes from a stale reply, and is ignored.
   */
  void acknowledgeThrough(FollowerProgress follower, long version) {
    long before = follower.acknowledged.through();
    if (version <= before || version > backlog.last()) {
      return;
    }
    follower.health.meter().onWritesAcknowledged(0); // the follower may have had them before
    follower.acknowledged.addThrough(version);
    follower.next = Math.max(follower.next, follower.acknowledged.through() + 1);
    writes.acknowledgeBetween(follower.index, before, version);
  }

  private static ProcessIdentity processOf(FollowerProgress follower) {
    ProcessIdentity process = follower.process;
    if (process == null) {
      throw new IllegalStateException(follower.name + " has never replied");
    }
    return process;
  }
}
