package io.quorate.core;
import io.quorate.core.role.RoleManager;
import io.quorate.core.follower.Follower;

import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.data.Revision;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.Feed;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Reached;
import io.quorate.core.state.VersionWaits;
import java.util.function.Consumer;

/** Tells watches, and readers that wait for a version, how far this node is. Owned by it. */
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

  /** What is confirmed, for watches. */
  Feed feed() {
    return feed;
  }

  /** As {@link Node#awaitVersion}. */
  Runnable await(Revision token, long deadlineNanos, Consumer<Reached> callback, long nowNanos) {
    if (state.cluster().get().hasLost(token)) {
      callback.accept(Reached.LOST);
    } else if (has(token)) {
      callback.accept(Reached.YES);
    } else if (roles.isStopped() || deadlineNanos <= nowNanos) {
      callback.accept(Reached.NOT_IN_TIME);
    } else if (waits.isFull()) {
      callback.accept(Reached.TOO_MANY_WAIT);
    } else {
      return waits.add(token, deadlineNanos, callback)::cancel;
    }
    return () -> {};
  }

  private boolean has(Revision token) {
    return roles.current() instanceof LeaderRole leading
        ? leading.isServing() && leading.leader().hasConfirmed(token)
        : state.has(token);
  }

  /** Call this after each step. */
  void notifyWaiters() {
    showConfirmed();
    if (!waits.isEmpty()) {
      if (!(roles.current() instanceof LeaderRole leading)) {
        waits.reached(
            new Revision(state.epochState().leadership().epoch(), state.applied().through()));
      } else if (leading.isServing()) {
        Leader serving = leading.leader();
        waits.reached(new Revision(serving.leadership().epoch(), serving.confirmedVersion()));
      }
    }
  }

  /**
   * Shows watches what is newly confirmed. What a leader has taken over counts only once it serves.
   */
  private void showConfirmed() {
    if (roles.current() instanceof LeaderRole leading && leading.isServing()) {
      Leader serving = leading.leader();
      feed.show(serving.confirmedVersion());
    } else if (!roles.current().isLeader() && follower.hasEntered()) {
      feed.show(Math.min(follower.confirmedVersion(), state.applied().through()));
    }
  }

  /** Ends the waits that are over. */
  void expire(long nowNanos) {
    waits.expire(nowNanos);
  }
}
