package io.quorate.core.quorum;

import io.quorate.core.replicate.Followers;
import io.quorate.core.state.NodeState;
import io.quorate.core.view.WriteReadiness;

/** The followers and zones that it takes to confirm a write that specifies neither. */
public final class DefaultQuorum {

  private final NodeState state;
  private final Followers followers;
  private final MinimumQuorum minimum;

  public DefaultQuorum(NodeState state, Followers followers, MinimumQuorum minimum) {
    this.state = state;
    this.followers = followers;
    this.minimum = minimum;
  }

  int followersNeeded() {
    return Math.min(followers.size(), minimum.followersNeededFor(minimum.defaultQuorum()));
  }

  /** Whether these followers suffice: bit f is follower f. */
  public boolean isMetBy(long mask) {
    return Long.bitCount(mask) >= followersNeeded()
        && followers.zones().spannedBy(mask) >= state.zoneSettings().writeZones();
  }

  /** Whether a write with this quorum and these zones waits for more than a default write. */
  public boolean isLessThan(int writeQuorum, int zones) {
    return writeQuorum > followersNeeded() || zones > state.zoneSettings().writeZones();
  }

  /** Whether a write with this quorum and these zones can be confirmed before a default write. */
  public boolean isMoreThan(int writeQuorum, int zones) {
    return writeQuorum < followersNeeded()
        || (zones < state.zoneSettings().writeZones() && writeQuorum < followers.size());
  }

  /** Whether a default write can be confirmed soon. Outages and readiness both follow from this. */
  public WriteReadiness readiness(long nowNanos) {
    long keepingUp = followers.keepingUpMask(nowNanos);
    return new WriteReadiness(
        followers.connected(nowNanos),
        Long.bitCount(keepingUp),
        followersNeeded(),
        followers.zones().spannedBy(keepingUp),
        state.zoneSettings().writeZones());
  }
}
