package io.quorate.core.health;

import io.quorate.core.data.Invariants;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.message.HeartbeatReply;

/** What a leader knows about one follower's lag, disk and data. */
public final class FollowerHealth {

  /**
   * The leader's verdict on a follower. Admission, back pressure, zones, outages, handovers and the
   * status all use it; see docs/internals/degraded.md.
   */
  public enum Verdict {
    /** The follower would acknowledge a new write soon. Only such a follower is streaming. */
    KEEPS_UP,

    /**
     * The follower lags or has yet to enter the epoch, but makes progress. Load alone can cause
     * that, so a write that needs the follower waits for it, as far as its timeout allows.
     */
    BEHIND,

    /** The follower is dead, or makes no progress. Writes that need it are refused. */
    LOST
  }

  /** A rate can change, so a follower is too late only if it needs this many times the timeout. */
  private static final int CATCH_UP_MARGIN = 2;

  private final ProgressMeter meter = new ProgressMeter();

  /** As judged by the {@link LagDetector}. */
  boolean lagging;

  /**
   * Whether the follower lacks an old write and makes no progress. Invariant: implies {@link
   * #lagging}.
   */
  boolean stalled;

  /** How long a follower that lags needs for the writes that it lacks; 0 if that is not known. */
  long catchUpNanos;

  /** As in the follower's latest reply to a heartbeat. */
  private boolean diskFull;

  private DiskSpeed diskSpeed = DiskSpeed.NORMAL;

  /** As in the follower's latest reply to a heartbeat. An earlier leader may have found that. */
  private boolean reportsDiverged;

  /** Whether this leader has found that the follower differs from a majority. */
  private boolean foundDiverged;

  public ProgressMeter meter() {
    return meter;
  }

  /** Records what the follower has reported in its reply to a heartbeat. */
  public void onReported(HeartbeatReply.Machine machine) {
    diskFull = machine.diskFull();
    diskSpeed = machine.diskSpeed();
    reportsDiverged = machine.diverged();
  }

  /**
   * Judges the follower by its latest measurement.
   *
   * @param probing whether the leader has no working link to the follower
   * @param entered whether the follower has entered the leader's epoch
   */
  public Verdict verdict(boolean probing, boolean entered) {
    if (probing || stalled) {
      return Verdict.LOST;
    }
    return entered && !lagging ? Verdict.KEEPS_UP : Verdict.BEHIND;
  }

  public boolean isLagging() {
    return lagging;
  }

  /** False if the follower is known to be too far behind for a new write with this timeout. */
  public boolean mayCatchUpWithin(long timeoutNanos) {
    return !lagging || catchUpNanos / CATCH_UP_MARGIN <= timeoutNanos;
  }

  public boolean isDiskFull() {
    return diskFull;
  }

  public DiskSpeed diskSpeed() {
    return diskSpeed;
  }

  /** Whether the follower has reported that its disk is full or stalls. */
  public boolean hasFailingDisk() {
    return diskFull || diskSpeed == DiskSpeed.STALLING;
  }

  /** Whether the follower's data differs from that of a majority. */
  public boolean isDiverged() {
    return foundDiverged || reportsDiverged;
  }

  /** Records the result of a comparison. It outlasts a restart of the follower. */
  public void setDiverged(boolean diverged) {
    foundDiverged = diverged;
    reportsDiverged = diverged;
  }

  public void checkInvariants() {
    Invariants.check(lagging || !stalled, "a follower that has stalled lags");
  }
}
