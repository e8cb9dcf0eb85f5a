package io.quorate.core.state;

import io.quorate.core.data.CommitPoint;
import io.quorate.core.data.Disk;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Revision;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.state.Capacity.Fit;

/**
 * Keeps a snapshot from replacing confirmed writes before they are saved, as MongoDB does with its
 * rollback files.
 *
 * <p>Every failover may drop a tail of unconfirmed writes, and that is no loss. A loss shows in one
 * of two ways: the new state has forked before this node's {@link CommitPoint}, or a forced
 * promotion has made it unclean.
 */
public final class RollbackGuard {

  /** The port that saves dropped writes. */
  public interface Archive {
    /**
     * Begins to save the writes, unless it has begun already. Does not block, and is called again
     * until it succeeds.
     *
     * @return {@link Fit#FITS} once the writes may be dropped, and {@link Fit#FULL} if saving them
     *     has failed
     */
    Fit save(Rollback rollback);
  }

  private final NodeState state;
  private Archive archive = rollback -> Fit.FITS;

  /** The latest that this node has learned. An outdated one is still true, and only covers less. */
  private CommitPoint committed = CommitPoint.NONE;

  RollbackGuard(NodeState state) {
    this.state = state;
  }

  /** Resumes from a stored commit point, and saves dropped writes to this archive from now on. */
  public void attach(CommitPoint stored, Archive target) {
    committed = stored;
    archive = target;
  }

  public CommitPoint committed() {
    return committed;
  }

  /** The committed version of this leadership; 0 if none is known. */
  public long committedVersion(Leadership leadership) {
    return committed.leadership().equals(leadership) ? committed.version() : 0;
  }

  /** Records a commit point of the leadership whose epoch this node has entered. */
  public void onCommitted(Leadership leadership, long version) {
    if (version > committedVersion(leadership)) {
      committed = new CommitPoint(leadership, version);
    }
  }

  /** Whether the snapshot may begin. */
  Fit check(SnapshotHead head) {
    EpochState own = state.epochState();
    if (!head.isFull() || state.isUninitialised()) {
      return Fit.FITS;
    }
    Revision fork = own.forkFrom(head.epochState());
    if (fork == null || state.applied().last() <= fork.version()) {
      return Fit.FITS;
    }
    boolean dropsCommitted = committedInOwnLineage() > fork.version();
    // The commit point trails the last writes before a crash, so all of them count here.
    boolean forced = head.epochState().unclean() && !own.unclean() && state.disk() != Disk.NONE;
    if (!dropsCommitted && !forced) {
      return Fit.FITS;
    }
    Revision last = new Revision(own.leadership().epoch(), state.applied().last());
    return archive.save(
        new Rollback(fork, last, dropsCommitted && state.tombstoneFloor() > fork.version()));
  }

  /** The committed version, without the writes that an earlier rollback has dropped. */
  private long committedInOwnLineage() {
    return Math.min(
        committed.version(), state.epochState().inheritedThrough(committed.leadership()).orElse(0));
  }
}
