package io.quorate.core.election;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.election.ElectionSettings.Cause;
import io.quorate.core.state.LeaderLimits;
import org.jspecify.annotations.Nullable;

/** Remembers, across elections, when and why this node starts its next one without an operator. */
public final class ElectionSchedule {

  /** With manual failover, a leader that stepped down runs again after this many link timeouts. */
  private static final int RETURN_TIMEOUTS = 12;

  /**
   * Link timeouts between elections at new addresses: time for a pause and a pre-vote at the stored
   * ones.
   */
  private static final int MOVE_PAUSE_TIMEOUTS = 4;

  private final LeaderLimits limits;

  /** Whether the node led last, and so runs again without waiting for an election timeout. */
  private boolean ledLast;

  /** No election starts by itself before this time. */
  private long notBeforeNanos;

  private long lastDefeatNanos;

  /**
   * The epoch that this node gave up for a membership change. Voters need not wait for its lease.
   */
  private Leadership released = Leadership.NONE;

  /**
   * The configured nodes, if they may be the stored ones at new addresses; null once there is a
   * leader.
   */
  private @Nullable Membership moved;

  private long nextMoveNanos;

  public ElectionSchedule(LeaderLimits limits) {
    this.limits = limits;
  }

  public void start(@Nullable Membership movedMembers, long nowNanos) {
    moved = movedMembers;
    nextMoveNanos = nowNanos;
    lastDefeatNanos = nowNanos - limits.linkTimeoutNanos();
  }

  /** The node led before it restarted, and starts an election at once if it is still a voter. */
  public void resume(boolean voter, long nowNanos) {
    ledLast = voter;
    notBeforeNanos = nowNanos;
  }

  public boolean ledLast() {
    return ledLast;
  }

  public Leadership released() {
    return released;
  }

  public boolean isDue(long nowNanos) {
    return nowNanos >= notBeforeNanos;
  }

  public boolean hasJustLost(long nowNanos) {
    return nowNanos - lastDefeatNanos < limits.linkTimeoutNanos();
  }

  /** The nodes at their new addresses, if an election among them is due; else null. */
  public @Nullable Membership dueMove(long nowNanos) {
    return nowNanos >= nextMoveNanos ? moved : null;
  }

  public void onWon() {
    released = Leadership.NONE;
    ledLast = true;
    moved = null;
  }

  public void onLost(Election election, long nowNanos) {
    Cause cause = election.cause();
    lastDefeatNanos = nowNanos;
    if (cause == Cause.MOVED) {
      nextMoveNanos = nowNanos + MOVE_PAUSE_TIMEOUTS * limits.linkTimeoutNanos();
    }
    ledLast = (cause == Cause.LED_LAST || ledLast) && !election.isReplaced();
    long pauseNanos =
        cause == Cause.TIMEOUT || cause == Cause.MEMBERSHIP_CHANGE
            ? limits.heartbeatNanos()
            : limits.linkTimeoutNanos();
    // Jitter keeps two candidates from splitting the vote again (Raft, section 5.2).
    long jitterNanos = cause == Cause.LED_LAST ? election.jitter(pauseNanos) : 0;
    notBeforeNanos = Math.max(notBeforeNanos, nowNanos + pauseNanos + jitterNanos);
  }

  public void onSteppedDown(boolean automaticFailover, long nowNanos) {
    ledLast = !automaticFailover;
    notBeforeNanos = ledLast ? nowNanos + RETURN_TIMEOUTS * limits.linkTimeoutNanos() : nowNanos;
  }

  /** The node gave up this epoch for a membership change, and runs again if the change fails. */
  public void onReleased(Leadership ended, long nowNanos) {
    released = ended;
    ledLast = true;
    notBeforeNanos = nowNanos;
  }

  /** The node no longer runs just because it led last. */
  public void cancelReturn() {
    ledLast = false;
  }

  public void onFollowing() {
    moved = null;
    ledLast = false;
    released = Leadership.NONE;
  }
}
