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

    /** The node drops writes that it does not know to be committed, and does not save them. */
    default void onTailDropped(Revision after, Revision through) {}

    /** An unclean state replaces this node's, and does not show whether it has these writes. */
    default void onUnknownFork(Revision through) {}
  }

  private final NodeState state;
  private Archive archive = rollback -> Fit.FITS;

  /** The latest that this node has learned. An outdated one is still true, and only covers less. */
  private CommitPoint committed = CommitPoint.NONE;

  /** The end of the last state that was reported as replaced without being saved. */
  private Revision reported = Revision.NONE;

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
    EpochState sent = head.epochState();
    Revision fork = own.forkFrom(sent);
    Revision last = new Revision(own.leadership().epoch(), state.applied().last());
    if (fork != null && last.version() <= fork.version()) {
      return Fit.FITS;
    }
    if (fork != null && (committedInOwnLineage() > fork.version() || wasForced(sent, fork))) {
      return archive.save(new Rollback(fork, last, state.tombstoneFloor() > fork.version()));
    }
    if (!last.equals(reported)) {
      reported = last;
      if (fork != null) {
        archive.onTailDropped(fork, last);
      } else if (sent.unclean()) {
        archive.onUnknownFork(last);
      }
    }
    return Fit.FITS;
  }

  /**
   * The commit point trails the last writes before a crash, so after a forced promotion all count.
   */
  private boolean wasForced(EpochState sent, Revision fork) {
    return state.disk() != Disk.NONE
        && sent.unclean()
        && (!state.epochState().unclean() || sent.wasForcedAfter(fork.epoch()));
  }

  /** The committed version, without the writes that an earlier rollback has dropped. */
  private long committedInOwnLineage() {
    return Math.min(
        committed.version(), state.epochState().inheritedThrough(committed.leadership()).orElse(0));
  }
}
