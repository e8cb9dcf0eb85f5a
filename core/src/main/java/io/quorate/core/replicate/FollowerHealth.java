package io.quorate.core.replicate;

import io.quorate.core.view.FollowerState;

/**
 * Whether a follower counts. Admission, back pressure, zones, outages, handovers and the status all
 * use this verdict, so that a degraded follower is never worse than a dead one; see
 * docs/internals/degraded.md.
 */
enum FollowerHealth {
  /** The follower would acknowledge a new write soon. Only such a follower is streaming. */
  COUNTS,

  /**
   * The follower does not count, but no write is overdue at it. Only writes that need the follower
   * wait for it. Without them, a follower that is receiving a snapshot could not show that it keeps
   * up, and a cluster whose disks are all very slow would confirm nothing.
   */
  ON_TRIAL,

  /** The follower is dead, or no better than that. Writes that need it are refused. */
  LOST;

  static FollowerHealth of(FollowerProgress follower) {
    if (follower.state == FollowerState.PROBING || follower.overdue) {
      return LOST;
    }
    return follower.entered && !follower.lagging ? COUNTS : ON_TRIAL;
  }
}
