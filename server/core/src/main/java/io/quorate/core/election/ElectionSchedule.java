package io.quorate.core.election;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.view.ElectionCause;
import org.jspecify.annotations.Nullable;

/** Remembers, across elections, when and why this node starts its next one without an operator. */
public final class ElectionSchedule {

  /** With manual failover, a leader that stepped down runs again after this many link timeouts. */
  private static final int REELECTION_DELAY_TIMEOUTS = 12;

  /**
   * Link timeouts between elections at new addresses: time for a pause and a pre-vote at the stored
   * ones.
   */
  private static final int ADDRESS_CHANGE_PAUSE_TIMEOUTS = 4;

  private final LeaderLimits limits;
  private final ElectionBackoff backoff;

  /** When the pause of the backoff begins. */
  private long backoffFromNanos = Long.MIN_VALUE;

  /** The last epoch that this node ran for without winning. */
  private Leadership abandoned = Leadership.NONE;

  /** Whether this former leader runs again without waiting for an election timeout. */
  private boolean seeksReelection;

  /** No election starts by itself before this time. */
  private long notBeforeNanos;

  private long lastDefeatNanos;

  /**
   * The epoch that this node gave up for a membership change. Voters need not wait for its read
   * lease.
   */
  private Leadership resigned = Leadership.NONE;

  /**
   * The configured nodes, if they may be the stored ones at new addresses; null once there is a
   * leader.
   */
  private @Nullable Membership readdressedMembers;

  private long nextAddressChangeNanos;

  public ElectionSchedule(LeaderLimits limits) {
    this.limits = limits;
    this.backoff = new ElectionBackoff(limits);
  }

  public void start(@Nullable Membership movedMembers, long nowNanos) {
    readdressedMembers = movedMembers;
    nextAddressChangeNanos = nowNanos;
    lastDefeatNanos = nowNanos - limits.linkTimeoutNanos();
  }

  /** The node led before it restarted, and starts an election at once if it is still a voter. */
  public void resume(boolean voter, long nowNanos) {
    seeksReelection = voter;
    notBeforeNanos = nowNanos;
  }

  public boolean seeksReelection() {
    return seeksReelection;
  }

  public Leadership resigned() {
    return resigned;
  }

  public boolean isDue(long nowNanos) {
    return nowNanos >= Math.max(notBeforeNanos, backoffFromNanos + backoff.pauseNanos());
  }

  public Leadership abandoned() {
    return abandoned;
  }

  /** The cluster has a working leader. */
  public void resetBackoff() {
    backoff.reset();
    backoffFromNanos = Long.MIN_VALUE;
  }

  public boolean hasJustLost(long nowNanos) {
    return nowNanos - lastDefeatNanos < limits.linkTimeoutNanos();
  }

  /** The nodes at their new addresses, if an election among them is due; else null. */
  public @Nullable Membership dueAddressChange(long nowNanos) {
    return nowNanos >= nextAddressChangeNanos ? readdressedMembers : null;
  }

  private void countEpoch(Election election) {
    if (election.cause().isSuspicion() || election.cause() == ElectionCause.REELECTION) {
      backoff.onEpochUsed(election.maxRoundTripNanos(), election.leadership().id());
    }
  }

  public void onWon(Election election) {
    countEpoch(election); // in case this node is deposed before it serves
    resigned = Leadership.NONE;
    seeksReelection = true;
    readdressedMembers = null;
  }

  public void onLost(Election election, long nowNanos) {
    ElectionCause cause = election.cause();
    lastDefeatNanos = nowNanos;
    if (cause == ElectionCause.ADDRESS_CHANGE) {
      nextAddressChangeNanos = nowNanos + ADDRESS_CHANGE_PAUSE_TIMEOUTS * limits.linkTimeoutNanos();
    }
    seeksReelection =
        (cause == ElectionCause.REELECTION || seeksReelection) && !election.isReplaced();
    long pauseNanos = cause.isUrgent() ? limits.heartbeatNanos() : limits.linkTimeoutNanos();
    // Jitter keeps two candidates from splitting the vote again (Raft, section 5.2).
    long jitterNanos = cause == ElectionCause.REELECTION ? election.jitter(pauseNanos) : 0;
    notBeforeNanos = Math.max(notBeforeNanos, nowNanos + pauseNanos + jitterNanos);
    if (election.leadership().epoch() > 0) {
      abandoned = election.leadership();
      countEpoch(election);
      backoffFromNanos = notBeforeNanos;
    }
  }

  public void onSteppedDown(boolean automaticFailover, long nowNanos) {
    seeksReelection = !automaticFailover;
    notBeforeNanos =
        seeksReelection
            ? nowNanos + REELECTION_DELAY_TIMEOUTS * limits.linkTimeoutNanos()
            : nowNanos;
    backoffFromNanos = nowNanos;
  }

  /** The node gave up this epoch for a membership change, and runs again if the change fails. */
  public void onResigned(Leadership ended, long nowNanos) {
    resigned = ended;
    seeksReelection = true;
    notBeforeNanos = nowNanos;
  }

  /** The node no longer runs just because it led last. */
  public void cancelReelection() {
    seeksReelection = false;
  }

  public void onFollowing() {
    readdressedMembers = null;
    seeksReelection = false;
    resigned = Leadership.NONE;
  }
}
