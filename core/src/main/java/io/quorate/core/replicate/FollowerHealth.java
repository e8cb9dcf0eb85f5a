package io.quorate.core.replicate;

import io.quorate.core.view.FollowerState;

/**
 * The leader's verdict on a follower. Admission, back pressure, zones, outages, handovers and the
 * status all use it; see docs/internals/degraded.md.
 */
enum FollowerHealth {
  /** The follower would acknowledge a new write soon. Only such a follower is streaming. */
  KEEPS_UP,

  /**
   * The follower lags or has yet to enter the epoch, but makes progress. Load alone can cause that,
   * so a write that needs the follower waits for it, as far as its timeout allows.
   */
  BEHIND,

  /** The follower is dead, or makes no progress. Writes that need it are refused. */
  LOST;

  static FollowerHealth of(FollowerProgress follower) {
    if (follower.state == FollowerState.PROBING || follower.stalled) {
      return LOST;
    }
    return follower.entered && !follower.lagging ? KEEPS_UP : BEHIND;
  }
}
