package io.quorate.core.membership;

import io.quorate.core.data.Leadership;
import io.quorate.core.leader.Leader;
import io.quorate.core.replicate.Followers;
import io.quorate.core.role.ClusterChangeSlot;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.NodeState;
import org.jspecify.annotations.Nullable;

/**
 * Keeps clients from a leader that knows that its data differs, while a sound node can lead
 * instead. Until its {@link Handover}, such a leader would return wrong values to confirmed reads,
 * and decide conditions and increments by them.
 *
 * <p>The fence covers all keys. A verdict names only a few, and may come before the comparison has
 * seen the rest. Owned by {@code Node}.
 */
public final class DivergenceFence {

  /**
   * Link timeouts for three hand-overs and their pauses. A sound node that has not taken over by
   * then cannot lead, and a few wrong keys must not become a lasting outage.
   */
  private static final int MAX_TIMEOUTS = 12;

  private final RoleManager roles;
  private final NodeState state;
  private final ClusterChangeSlot slot;
  private final long linkTimeoutNanos;

  /** Since when this leader has expected a sound node to take over; null while it does not. */
  private @Nullable Long expectedSinceNanos;

  /** The leadership that the slot's fence is about. */
  private Leadership judged = Leadership.NONE;

  public DivergenceFence(
      RoleManager roles, NodeState state, ClusterChangeSlot slot, long linkTimeoutNanos) {
    this.roles = roles;
    this.state = state;
    this.slot = slot;
    this.linkTimeoutNanos = linkTimeoutNanos;
  }

  /** Runs after each step, before the queue: a leader may have begun to serve in that step. */
  public void advance(long nowNanos) {
    if (!state.isDiverged() || !(roles.current() instanceof LeaderRole leading)) {
      open();
      return;
    }
    judged = leading.leader().leadership();
    if (!expectsSuccessor(leading, nowNanos)) {
      open();
      return;
    }
    if (expectedSinceNanos == null) {
      expectedSinceNanos = nowNanos;
    }
    boolean inTime = nowNanos - expectedSinceNanos < MAX_TIMEOUTS * linkTimeoutNanos;
    slot.setFenced(inTime || slot.isOccupied());
  }

  private void open() {
    expectedSinceNanos = null;
    slot.setFenced(false);
  }

  /**
   * Whether confirmed reads are refused. A callback may call this in the middle of the step in
   * which a leader is elected and begins to serve.
   */
  public boolean isClosed() {
    return state.isDiverged()
        && roles.current() instanceof LeaderRole leading
        && (slot.isFenced() || !judged.equals(leading.leader().leadership()));
  }

  /** A follower that is behind counts, because the fence holds the writes that keep it behind. */
  private boolean expectsSuccessor(LeaderRole leading, long nowNanos) {
    Leader leader = leading.leader();
    if (!leader.isServing() || nowNanos - leading.sinceNanos() < linkTimeoutNanos) {
      return true; // the followers may still be connecting
    }
    Followers followers = leader.followers();
    int sound =
        followers.ableToVote(
            follower -> !leader.targets().isDiverged(follower) && !followers.isDiskFull(follower),
            nowNanos);
    return sound > 0 && followers.spareVoters(nowNanos) >= 0;
  }
}
