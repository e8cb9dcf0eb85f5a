package io.quorate.core.health;

import io.quorate.core.data.Disk;
import io.quorate.core.handle.DiskHandle;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.PersistenceWaits;

/**
 * Judges the speed of this node's disk by its <em>waits</em>: the periods in which records are
 * unpersisted and the log makes no progress. A wait is usually one fsync. Waits are measured in
 * ticks, so they cost a write nothing.
 *
 * <p>Load alone makes waits long, and not equally on all nodes: a leader persists a burst at once,
 * while its followers get it in pieces. So only the time that the written bytes do not explain
 * counts towards {@link #staysSlow}. Not thread-safe.
 */
public final class DiskMonitor implements DiskHandle {

  /** Slow waits that are at most this many link timeouts apart belong to one series. */
  private static final int SERIES_GAP_TIMEOUTS = 15;

  /** A disk has recovered once the next slow wait of its series is this many link timeouts late. */
  private static final int RECOVERY_TIMEOUTS = 5;

  /** A series lasts once it has two slow waits in a row, or this many in all. */
  private static final int LASTING_WAITS = 3;

  /**
   * The log persists at most about this much at a time. A disk that does so within a link timeout
   * is only busy.
   */
  private static final long STEP_BYTES = 8 << 20;

  /**
   * A snapshot explains at most this many link timeouts of a pause. Beyond that, default writes
   * time out and locks are lost, unless another node leads.
   */
  private static final int SNAPSHOT_TIMEOUTS = 2;

  private final NodeState state;
  private final PersistenceWaits persistence;
  private final long linkTimeoutNanos;
  private final LogPause pause = new LogPause();
  private long slowNanos;

  private long tickedNanos;

  /** The persisted position at the last tick, and whether records were waiting then. */
  private long persisted;

  private boolean waiting;

  private long currentWaitNanos;

  /** The unpersisted bytes, and the disk's count of background bytes, when that wait began. */
  private long waitBytes;

  private long backgroundBytesBefore;

  /** Whether the last wait was slow for its size. */
  private boolean lastWaitWasSlow;

  private long lastWaitNanos;
  private long lastWaitEndedNanos;

  /** The number and the total length of the slow waits that have ended in the current series. */
  private int seriesWaits;

  private long seriesNanos;

  private long lastSlowWaitNanos;
  private long lastSlowWaitEndedNanos;

  /** A length that two waits of the series have reached; 0 once the disk has recovered. */
  private long repeatedWaitNanos;

  private long recoveryNanos;

  public DiskMonitor(
      NodeState state, PersistenceWaits persistence, long linkTimeoutNanos, long nowNanos) {
    this.state = state;
    this.persistence = persistence;
    this.linkTimeoutNanos = linkTimeoutNanos;
    this.slowNanos = linkTimeoutNanos / 4;
    this.tickedNanos = nowNanos;
    this.persisted = persistence.persisted();
  }

  /** Above which length a wait is slow. Unless it is set, that is a quarter of the link timeout. */
  @Override
  public long slowNanos() {
    return slowNanos;
  }

  @Override
  public void setSlowNanos(long nanos) {
    slowNanos = nanos;
  }

  /**
   * Call this every few milliseconds while the disk {@link #isWaiting}.
   *
   * @param writeWaits whether a write waits for capacity in the log
   */
  public void tick(boolean writeWaits, long nowNanos) {
    // A longer gap between two ticks is a pause of the process, and says nothing about the disk.
    long elapsedNanos = Math.min(nowNanos - tickedNanos, slowNanos / 2);
    tickedNanos = nowNanos;
    pause.tick(state, writeWaits, isWaiting() ? 0 : elapsedNanos);
    if (state.disk().isFull()) {
      // Records wait for space, which is a problem of its own.
      currentWaitNanos = 0;
      lastWaitNanos = 0;
      lastWaitWasSlow = false;
      repeatedWaitNanos = 0;
    } else if (persistence.persisted() > persisted) {
      endWait(nowNanos);
    } else if (waiting) {
      currentWaitNanos += elapsedNanos;
    }
    if (currentWaitNanos == 0) {
      waitBytes = state.disk().unpersistedBytes();
      backgroundBytesBefore = state.disk().backgroundBytesWritten();
    }
    if (!isCurrentWaitSlow()
        && nowNanos - lastSlowWaitEndedNanos > SERIES_GAP_TIMEOUTS * linkTimeoutNanos) {
      seriesWaits = 0;
      seriesNanos = 0;
    }
    persisted = persistence.persisted();
    waiting = isWaiting();
  }

  /** How long a busy disk may take for these bytes, but at most this many link timeouts. */
  private long nanosToWrite(long bytes, int maxTimeouts) {
    return (long) (Math.min((double) bytes / STEP_BYTES, maxTimeouts) * linkTimeoutNanos);
  }

  /** Records also wait for the preallocation and the snapshots that the load has made necessary. */
  private boolean isCurrentWaitSlow() {
    long backgroundBytes = state.disk().backgroundBytesWritten() - backgroundBytesBefore;
    long explainedNanos = nanosToWrite(waitBytes + backgroundBytes, 1);
    return currentWaitNanos - explainedNanos > slowNanos;
  }

  private void endWait(long nowNanos) {
    if (nowNanos > recoveryNanos) {
      repeatedWaitNanos = 0;
    }
    lastWaitWasSlow = isCurrentWaitSlow();
    if (lastWaitWasSlow) {
      if (seriesWaits > 0) {
        recordRepetition(nowNanos);
      }
      seriesWaits++;
      seriesNanos += currentWaitNanos;
      lastSlowWaitNanos = currentWaitNanos;
      lastSlowWaitEndedNanos = nowNanos;
    }
    lastWaitNanos = currentWaitNanos;
    lastWaitEndedNanos = nowNanos;
    currentWaitNanos = 0;
  }

  /** A disk that is slow again and again also counts as slow in between. */
  private void recordRepetition(long nowNanos) {
    long gapNanos = Math.max(0, nowNanos - currentWaitNanos - lastSlowWaitEndedNanos);
    repeatedWaitNanos = Math.min(currentWaitNanos, lastSlowWaitNanos);
    recoveryNanos = nowNanos + gapNanos + RECOVERY_TIMEOUTS * linkTimeoutNanos;
  }

  /**
   * Gives an idle disk that was not fast something to persist, once in a link timeout. Otherwise a
   * node with few writes would learn neither that its disk stays slow, nor that it has recovered.
   * The record repeats the latest vote: that changes nothing, and is fsynced under every policy.
   */
  public void probeIfDue(long nowNanos) {
    if (speed() != DiskSpeed.NORMAL
        && !isWaiting()
        && nowNanos - lastWaitEndedNanos >= linkTimeoutNanos) {
      state.disk().voted(state.votedFor());
    }
  }

  /** Whether records are unpersisted for another reason than a lack of space. */
  public boolean isWaiting() {
    Disk disk = state.disk();
    return persistence.persisted() < disk.position() && !disk.isFull();
  }

  /** Whether the log has been {@linkplain LogPause paused} for more than a link timeout. */
  @Override
  public boolean isLogPaused() {
    return pause.nanos() > linkTimeoutNanos;
  }

  /** How long a record must expect to wait. A single slow wait counts until the next has ended. */
  @Override
  public long waitNanos() {
    return Math.max(latestWaitNanos(), repeatedWaitNanos);
  }

  /** As {@link #waitNanos}, without the slow waits of a disk that is fast at the moment. */
  @Override
  public long latestWaitNanos() {
    return Math.max(currentWaitNanos, lastWaitNanos);
  }

  /** Between its stalls, a disk is only slow: its node confirms writes, and must count for them. */
  @Override
  public DiskSpeed speed() {
    long nanos = waitNanos();
    if (isLogPaused() || latestWaitNanos() > Math.max(linkTimeoutNanos, 2 * slowNanos)) {
      return DiskSpeed.STALLING;
    }
    if (nanos > slowNanos) {
      return DiskSpeed.SLOW;
    }
    return nanos > slowNanos / 2 ? DiskSpeed.REDUCED : DiskSpeed.NORMAL;
  }

  /**
   * Whether the disk is slow and not just busy, and a pause or several waits have lost a link
   * timeout.
   */
  public boolean staysSlow() {
    if (isLogPaused()) {
      long snapshotNanos = nanosToWrite(pause.backgroundBytes(state.disk()), SNAPSHOT_TIMEOUTS);
      if (pause.nanos() - snapshotNanos > linkTimeoutNanos) {
        return true;
      }
    }
    boolean slowNow = isCurrentWaitSlow();
    boolean inARow = slowNow && lastWaitWasSlow;
    int waits = seriesWaits + (slowNow ? 1 : 0);
    return speed().isSlow()
        && (inARow || waits >= LASTING_WAITS)
        && seriesNanos + currentWaitNanos >= linkTimeoutNanos;
  }
}
