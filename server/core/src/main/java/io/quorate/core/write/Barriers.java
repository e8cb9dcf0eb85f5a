package io.quorate.core.write;

import io.quorate.core.data.Mutation;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Detachments;
import io.quorate.core.kv.Reads;
import io.quorate.core.kv.Results;
import io.quorate.core.state.Backlog;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Determines which versions must reach a follower no later than a write does. Elections keep
 * whatever any voter holds, so otherwise a write could survive without one that it has read.
 */
final class Barriers {

  private final NodeState state;
  private final Backlog backlog;
  private final PendingWrites pending;
  private final Detachments detachments;

  /** The newest version with a quorum of 0. Such a write can be lost although it is confirmed. */
  private long newestWithoutQuorum;

  Barriers(NodeState state, PendingWrites pending, Detachments detachments) {
    this.state = state;
    this.backlog = state.history().backlog();
    this.pending = pending;
    this.detachments = detachments;
  }

  /** Records what the changes of a write read. Call it just before the write is stored. */
  Reads read(Write write, List<Change> changes, Results results) {
    List<Reads.Read> reads = null;
    long barrier = 0;
    for (int i = 0; i < changes.size(); i++) {
      Change change = changes.get(i);
      barrier = Math.max(barrier, detachments.barrier(change));
      if (change.reads()) {
        Entry entry = state.store().newest(change.key());
        if (reads == null) {
          reads = new ArrayList<>(changes.size());
        }
        reads.add(
            new Reads.Read(change.key(), entry == null ? 0 : entry.version(), change.isQuery()));
        barrier = Math.max(barrier, afterReading(entry, write));
      }
    }
    return reads == null && barrier == 0 && !results.hasNumbers()
        ? Reads.NONE
        : new Reads(reads == null ? List.of() : reads, barrier, results);
  }

  private long afterReading(@Nullable Entry entry, Write write) {
    // A key without an entry may have had a tombstone that some follower lacks.
    long version = entry == null ? state.tombstoneFloor() : entry.version();
    boolean isPending = entry != null && pending.covering(version) != null;
    // The loss of a zone can also take confirmed writes, if they required only one.
    return isPending || write.requiredZones() > 1
        ? version
        : Math.min(version, newestWithoutQuorum);
  }

  void onAppended(Write write) {
    if (write.writeQuorum() == 0) {
      newestWithoutQuorum = write.version();
      if (write.reads().barrier() > 0) {
        backlog.markDependent(write.version());
      }
    }
  }

  /**
   * Keeps the barrier of a write that becomes visible without its zones. Otherwise it could reach
   * them, and be confirmed, without what it has read.
   */
  void onStuck(Write write) {
    if (write.requiredZones() > 1
        && write.reads().barrier() > 0
        && backlog.contains(write.version())) {
      backlog.markDependent(write.version());
    }
  }

  /**
   * The current barrier of the write with these mutations; 0 for none. Once a write with a quorum
   * is confirmed, every election finds what the write has read.
   */
  long of(List<Mutation> mutations) {
    long version = mutations.get(mutations.size() - 1).version();
    Write write = pending.get(version);
    if (write != null) {
      return write.reads().barrier();
    }
    boolean dependent = !backlog.contains(version) || backlog.isDependent(version);
    return dependent ? mutations.get(0).version() - 1 : 0;
  }
}
