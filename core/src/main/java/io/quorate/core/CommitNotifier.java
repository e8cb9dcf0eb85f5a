package io.quorate.core;

import io.quorate.core.data.Revision;
import io.quorate.core.feed.Feed;
import io.quorate.core.feed.VersionWaitOutcome;
import io.quorate.core.feed.VersionWaits;
import io.quorate.core.follower.Follower;
import io.quorate.core.leader.Leader;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.NodeState;
import java.util.function.Consumer;

/**
 * Reports this node's progress to watches and to readers that wait for a version. Owned by {@link
 * Node}.
 */
final class CommitNotifier {

  private final NodeState state;
  private final Follower follower;
  private final RoleManager roles;
  private final VersionWaits waits;
  private final Feed feed;

  CommitNotifier(NodeState state, Follower follower, RoleManager roles, VersionWaits waits) {
    this.state = state;
    this.follower = follower;
    this.roles = roles;
    this.waits = waits;
    this.feed = new Feed(state.history(), state.store());
  }

  /** The confirmed writes, for watches. */
  Feed feed() {
    return feed;
  }

  /** As {@link Node#awaitVersion}. */
  Runnable await(
      Revision revision, long deadlineNanos, Consumer<VersionWaitOutcome> callback, long nowNanos) {
    if (isLost(revision)) {
      callback.accept(VersionWaitOutcome.LOST);
    } else if (has(revision)) {
      callback.accept(VersionWaitOutcome.REACHED);
    } else if (roles.isStopped() || deadlineNanos <= nowNanos) {
      callback.accept(VersionWaitOutcome.TIMED_OUT);
    } else if (waits.isFull()) {
      callback.accept(VersionWaitOutcome.TOO_MANY_WAITERS);
    } else {
      // A node learns what a restore has lost only from its first leader.
      Consumer<VersionWaitOutcome> unlessLost =
          outcome -> callback.accept(isLost(revision) ? VersionWaitOutcome.LOST : outcome);
      return waits.add(revision, deadlineNanos, unlessLost)::cancel;
    }
    return () -> {};
  }

  private boolean isLost(Revision revision) {
    return state.clusterIdentity().get().hasLost(revision);
  }

  private boolean has(Revision revision) {
    return roles.current() instanceof LeaderRole leading
        ? leading.isServing() && leading.leader().hasConfirmed(revision)
        : state.has(revision);
  }

  /** Runs after each step. */
  void notifyWaiters() {
    publishConfirmed();
    if (!waits.isEmpty()) {
      if (!(roles.current() instanceof LeaderRole leading)) {
        waits.reached(
            new Revision(state.epochState().leadership().epoch(), state.applied().through()));
      } else if (leading.isServing()) {
        Leader leader = leading.leader();
        waits.reached(new Revision(leader.leadership().epoch(), leader.confirmedVersion()));
      }
    }
  }

  /**
   * Publishes newly confirmed writes to watches. Writes that a leader inherited are confirmed only
   * once it serves.
   */
  private void publishConfirmed() {
    if (roles.current() instanceof LeaderRole leading && leading.isServing()) {
      Leader leader = leading.leader();
      feed.publish(leader.confirmedVersion());
    } else if (!roles.current().isLeader() && follower.hasEnteredEpoch()) {
      feed.publish(Math.min(follower.confirmedVersion(), state.applied().through()));
    }
  }

  /** Times out the waits whose deadline has passed. */
  void expire(long nowNanos) {
    waits.expire(nowNanos);
  }
}
