package io.quorate.core;

import io.quorate.core.data.Revision;
import io.quorate.core.feed.Feed;
import io.quorate.core.follower.Follower;
import io.quorate.core.leader.Leader;
import io.quorate.core.quorum.QuorumContact;
import io.quorate.core.response.Evidence;
import io.quorate.core.response.PendingRead;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.role.RoleManager;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.NodeState;
import io.quorate.core.view.VersionWaitOutcome;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports this node's progress to watches and to reads that wait for a version or the read lease.
 * Owned by {@link Node}.
 */
final class CommitNotifier {

  private final NodeState state;
  private final Follower follower;
  private final RoleManager roles;
  private final PendingResponses responses;
  private final Feed feed;

  CommitNotifier(
      NodeState state, Follower follower, RoleManager roles, PendingResponses responses) {
    this.state = state;
    this.follower = follower;
    this.roles = roles;
    this.responses = responses;
    this.feed = new Feed(state.history(), state.store());
  }

  /** The confirmed writes, for watches. */
  Feed feed() {
    return feed;
  }

  /** As {@link Node#newWritesAfter}. */
  @Nullable Revision newWritesAfter(long nowNanos) {
    if (roles.isCutOff(nowNanos)) {
      return null;
    }
    if (roles.current().isLeader()) {
      return roles.current() instanceof LeaderRole leading && leading.isServing()
          ? feed.latest()
          : null;
    }
    // A leader announces 0 until it serves, however many writes it has inherited.
    long confirmed = follower.confirmedVersion();
    if (!follower.hasEnteredEpoch() || (confirmed == 0 && state.epochState().startVersion() > 0)) {
      return null;
    }
    return confirmed > state.applied().through()
        ? new Revision(state.epochState().leadership().epoch(), confirmed)
        : feed.latest();
  }

  /** As {@link ClientRequests#awaitVersion}. */
  Runnable await(
      Revision revision,
      long deadlineNanos,
      long requestBytes,
      Consumer<VersionWaitOutcome> callback,
      long nowNanos) {
    if (isLost(revision)) {
      callback.accept(VersionWaitOutcome.LOST);
    } else if (has(revision)) {
      callback.accept(VersionWaitOutcome.REACHED);
    } else if (roles.isStopped() || deadlineNanos <= nowNanos) {
      callback.accept(VersionWaitOutcome.TIMED_OUT);
    } else if (responses.isFullOfReads()) {
      callback.accept(VersionWaitOutcome.TOO_MANY_WAITERS);
    } else {
      var read =
          new PendingRead(
              new Evidence.Reached(revision),
              deadlineNanos,
              requestBytes,
              reached -> callback.accept(outcomeOfWait(revision, reached)));
      responses.add(read);
      return () -> responses.remove(read);
    }
    return () -> {};
  }

  /** A node learns what a restore has lost only from its first leader. */
  private VersionWaitOutcome outcomeOfWait(Revision revision, boolean reached) {
    if (isLost(revision)) {
      return VersionWaitOutcome.LOST;
    }
    return reached ? VersionWaitOutcome.REACHED : VersionWaitOutcome.TIMED_OUT;
  }

  /** As {@link ClientRequests#awaitReadLease}. */
  void awaitReadLease(
      long deadlineNanos, long requestBytes, Consumer<Boolean> callback, long nowNanos) {
    if (!(roles.current() instanceof LeaderRole leading) || !leading.isServing()) {
      callback.accept(false);
      return;
    }
    QuorumContact contact = leading.leader().contact();
    if (contact.holdsReadLease(nowNanos)) {
      callback.accept(true);
      return;
    }
    // A read lease that has been due for its own length is unlikely to come.
    long hopeNanos = contact.readLeaseDueNanos() + leading.leader().settings().readLeaseNanos();
    long endNanos = Math.min(deadlineNanos, hopeNanos);
    if (endNanos <= nowNanos || responses.isFullOfReads()) {
      callback.accept(false);
    } else {
      responses.add(new PendingRead(Evidence.Basic.READ_LEASE, endNanos, requestBytes, callback));
    }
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
    if (responses.awaitsRevisions()) {
      if (!(roles.current() instanceof LeaderRole leading)) {
        responses.signalReached(
            new Revision(state.epochState().leadership().epoch(), state.applied().through()));
      } else if (leading.isServing()) {
        Leader leader = leading.leader();
        responses.signalReached(
            new Revision(leader.leadership().epoch(), leader.confirmedVersion()));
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
}
