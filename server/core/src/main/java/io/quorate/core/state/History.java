package io.quorate.core.state;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.util.ArrayList;
import java.util.List;

/**
 * The newest writes that produced this node's state, in version order and without a gap. The size
 * in bytes is bounded, including writes that were applied out of order; the newest write is always
 * complete. A leader adds each write that it appends. Other nodes add a write once their applied
 * prefix reaches it. The history survives changes of leadership; versions that no node holds when
 * an epoch begins are skipped. If this node missed individual writes, as with a snapshot of only
 * the newest value of each key, the history restarts after them. Owned by {@link NodeState}.
 *
 * <pre>
 *  dropped |  epoch 1    | skipped  | epoch 2         |  ahead: applied, but
 *          |  8  9 10 11 | 12 13    | 14 15 16 17 18  |  20 21     19 is missing
 *          first                            last = 18, the applied version
 * </pre>
 *
 * A snapshot that contains every write adds them while it is still arriving, above the applied
 * version. Such a write may also be ahead, and stays there in case the snapshot is abandoned. It
 * counts towards the limit once. The limit also applies to the writes ahead alone, so the history
 * takes at most twice the limit until the snapshot ends.
 */
public final class History {

  /** A longer run of skipped versions restarts the history instead. */
  private static final int MAX_SKIPPED = 1 << 17;

  /** However short memory is, the history keeps its limit divided by this. */
  private static final int MIN_SIZE_DIVISOR = 8;

  /** Versions above {@code base} are of this epoch, until the next span begins. */
  private record Span(long epoch, long base) {}

  private final Backlog backlog;
  private final long limitBytes;

  /** Oldest first. The first begins at or before the oldest version held, the others after it. */
  private final List<Span> spans = new ArrayList<>(List.of(new Span(0, 0)));

  private final WritesAhead ahead = new WritesAhead();

  /** The argument of the latest {@link #shrinkTo}. */
  private long heapLimitBytes = Long.MAX_VALUE;

  /** Some writes through this version were missed, so the history begins there or later. */
  private long gapThrough;

  /** The epoch of the latest {@link #advance}. No write after the applied version is older. */
  private long enteredEpoch;

  /** How often the history was restarted. */
  private long restarts;

  public History(long limitBytes) {
    this.limitBytes = limitBytes;
    this.backlog = new Backlog(limitBytes, 0);
  }

  public Backlog backlog() {
    return backlog;
  }

  /** About how many bytes of writes the history holds at most now. */
  public long limitBytes() {
    return Math.max(Math.min(limitBytes, heapLimitBytes), limitBytes / MIN_SIZE_DIVISOR);
  }

  /** The heap that the retained writes take. */
  public long heapBytes() {
    return backlog.heapBytes() + ahead.heapBytes();
  }

  /** Drops the oldest writes until the rest fits into this much heap. The newest write stays. */
  public void shrinkTo(long maxHeapBytes) {
    heapLimitBytes = maxHeapBytes;
    while (heapBytes() > maxHeapBytes
        && ahead.hasSeveralWrites()
        && ahead.endOfOldestWrite() <= backlog.last()) {
      loseOldestAhead(); // the arriving snapshot has delivered it too
    }
    while (heapBytes() > maxHeapBytes && sizeBytes() > limitBytes / MIN_SIZE_DIVISOR) {
      backlog.shrinkRings();
      long before = backlog.sizeBytes();
      backlog.trimTo(before - 1);
      if (backlog.sizeBytes() == before) {
        if (!ahead.hasSeveralWrites()) {
          return;
        }
        loseOldestAhead();
      }
    }
  }

  /**
   * The size of the retained writes, each counted once, also those ahead of a gap. At most the
   * limit, except that the newest write of the backlog and the newest write ahead are kept however
   * large they are.
   */
  long sizeBytes() {
    return backlog.sizeBytes() + bytesOnlyAhead();
  }

  private long bytesOnlyAhead() {
    return ahead.bytesAfter(backlog.last());
  }

  public long restarts() {
    return restarts;
  }

  /** Adds the next write, which the leader appended or a snapshot of every write contained. */
  public void append(Mutation mutation, int required) {
    if (mutation.version() <= backlog.last()) {
      return;
    }
    skip(newest().epoch(), mutation.version() - 1);
    if (mutation.epoch() > newest().epoch()) {
      spans.add(new Span(mutation.epoch(), mutation.version() - 1));
    }
    backlog.append(mutation, required);
    if (!ahead.isEmpty()) {
      backlog.trimTo(limitBytes - bytesOnlyAhead());
    }
    while (spans.size() > 1 && spans.get(1).base() < backlog.first() - 1) {
      spans.remove(0);
    }
  }

  private Span newest() {
    return spans.get(spans.size() - 1);
  }

  /**
   * Adds a write that was applied, in any order.
   *
   * @param epoch the epoch that the node has entered
   * @param through all versions through this one are applied now
   */
  void applied(List<Mutation> write, long epoch, long through) {
    long first = write.get(0).version();
    boolean next = first == backlog.last() + 1 && first <= through;
    if (next && ahead.isEmpty() && gapThrough <= backlog.last()) {
      for (Mutation mutation : write) {
        append(mutation, 0);
      }
      return;
    }
    for (Mutation mutation : write) {
      ahead.add(mutation);
    }
    trimToLimit();
    advance(epoch, through);
  }

  private void trimToLimit() {
    backlog.trimTo(limitBytes - bytesOnlyAhead());
    while (Math.max(sizeBytes(), ahead.sizeBytes()) > limitBytes && ahead.hasSeveralWrites()) {
      loseOldestAhead();
    }
  }

  private void loseOldestAhead() {
    long end = ahead.endOfOldestWrite();
    ahead.removeThrough(end);
    markGap(end);
  }

  /** Records that this node will miss some writes through this version. */
  void markGap(long through) {
    gapThrough = Math.max(gapThrough, through);
  }

  /**
   * The node enters another epoch at this version. Higher versions are assigned anew in that epoch,
   * so the writes that it missed under those numbers leave no gap.
   */
  void forgetGapAfter(long version) {
    gapThrough = Math.min(gapThrough, version);
  }

  /** All versions through this one are applied, in this epoch. */
  void advance(long epoch, long through) {
    // A snapshot that is beyond the applied version continues where it is, and may close the gap.
    if (gapThrough > backlog.last() && through >= backlog.last()) {
      restart(newest().epoch(), Math.min(gapThrough, through));
    }
    while (ahead.hasAnyThrough(through)) {
      append(ahead.removeOldest(), 0);
    }
    skip(epoch, through);
    enteredEpoch = epoch;
    beginEnteredEpoch(through);
  }

  private void beginEnteredEpoch(long base) {
    if (enteredEpoch > newest().epoch()) {
      spans.add(new Span(enteredEpoch, base));
    }
  }

  private void skip(long epoch, long version) {
    if (version - backlog.last() > MAX_SKIPPED) {
      restartBacklog(epoch, version); // the writes ahead stay, in case a snapshot is abandoned
    } else {
      backlog.skipTo(version);
    }
  }

  /** Removes the writes above this version, which came from an abandoned snapshot. */
  void truncateAfter(long version) {
    if (version < backlog.first() - 1) {
      // The span of this version may be gone, and the oldest one left be of the snapshot's epoch.
      restart(Math.min(revisionAt(version).epoch(), enteredEpoch), version);
      beginEnteredEpoch(version);
    } else if (version < backlog.last()) {
      backlog.truncateAfter(version);
      while (spans.size() > 1 && newest().base() >= version) {
        spans.remove(spans.size() - 1);
      }
      beginEnteredEpoch(version);
      trimToLimit(); // the writes ahead count again
    }
  }

  /** Drops the writes that are ahead, because they no longer belong to the state. */
  void dropAllAhead() {
    ahead.clear();
  }

  /** Drops everything through this version, and continues after it. */
  public void restart(long epoch, long version) {
    restartBacklog(epoch, version);
    ahead.removeThrough(version);
  }

  private void restartBacklog(long epoch, long version) {
    restarts++;
    backlog.restart(version);
    spans.clear();
    spans.add(new Span(epoch, version));
  }

  /** Whether every write above this version is retained. */
  public boolean holdsAllAfter(long version) {
    return version >= backlog.first() - 1 && version <= backlog.last();
  }

  /** Whether every applied write above this version is retained, also those that are ahead. */
  boolean holdsAllAppliedAfter(long version) {
    return version >= backlog.first() - 1 && gapThrough <= version;
  }

  /** A copy of the writes above this version that are ahead, in version order. */
  List<Mutation> aheadAfter(long version) {
    return ahead.after(version);
  }

  /** Whether every write newer than this revision is retained, including future ones. */
  public boolean reachesBackTo(Revision after) {
    return beginning().compareTo(after) <= 0;
  }

  /** The revision after which every write is retained. */
  public Revision beginning() {
    return revisionAt(backlog.first() - 1);
  }

  /** The revision that the write with this version has, or would have. */
  public Revision revisionAt(long version) {
    int span = spans.size() - 1;
    while (span > 0 && spans.get(span).base() >= version) {
      span--;
    }
    return new Revision(spans.get(span).epoch(), version);
  }

  /**
   * The version just before the first write newer than this revision; beyond all versions if the
   * revision's epoch is later than any here.
   */
  public long positionOf(Revision after) {
    for (int i = 0; i < spans.size(); i++) {
      Span span = spans.get(i);
      if (span.epoch() > after.epoch()) {
        return span.base();
      }
      if (span.epoch() == after.epoch()) {
        long end = i + 1 < spans.size() ? spans.get(i + 1).base() : Long.MAX_VALUE - 1;
        return Math.min(Math.max(after.version(), span.base()), end);
      }
    }
    return Long.MAX_VALUE - 1;
  }
}
